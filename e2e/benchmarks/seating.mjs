// Compares the pictures of 30 rooms that grow with those that Graphviz's `neato` draws of the same links.
// The test in src/page/model/tests/seating.rs prints our pictures.

import { execFileSync } from "node:child_process";

/** @typedef {[number, number]} Pair A position, or the two ends of a link. */

/** @type {(spots: Pair[], links: Pair[]) => number} */
function crossings(spots, links) {
  const side = (a, b, c) => (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0]);
  const parts = ([a, b], [c, d]) => side(a, b, c) * side(a, b, d) < 0;
  const lines = links.map((ends) => ends.map((end) => spots[end]));
  return lines.flatMap((line, index) =>
    lines.slice(0, index).filter((other) => parts(line, other) && parts(other, line)),
  ).length;
}

/** Returns the mean distance that the earlier people move. @type {(before: Pair[], after: Pair[]) => number} */
function movement(before, after) {
  return (
    before.reduce((sum, [x, y], person) => sum + Math.hypot(after[person][0] - x, after[person][1] - y), 0) /
    before.length
  );
}

/** Returns neato's positions, stretched to the bounds of ours. @type {(ours: Pair[], links: Pair[]) => Pair[]} */
function neato(ours, links) {
  const input = `graph { ${[...ours.keys(), ...links.map((ends) => ends.join(" -- "))].join("; ")} }`;
  const nodes = JSON.parse(execFileSync("neato", ["-Tjson0"], { input })).objects;
  const theirs = nodes.map((node) => node.pos.split(",").map(Number));

  const range = (spots, axis) => [Math.min, Math.max].map((end) => end(...spots.map((spot) => spot[axis])));
  const stretched = (value, axis) => {
    const [from, to] = range(theirs, axis);
    const [start, end] = range(ours, axis);
    return start + ((value - from) / (to - from)) * (end - start);
  };
  return theirs.map((spot) => spot.map(stretched));
}

export function seating() {
  const test = ["test", "--lib", "a_room_that_grows_stays_tidy", "--", "--nocapture"];
  const printed = execFileSync("cargo", test, {
    env: { ...process.env, CASES: "all" },
    encoding: "utf8",
    maxBuffer: 2 ** 26,
  });
  const pictures = printed.match(/\{.*\}/g).map((line) => JSON.parse(line));
  for (const picture of pictures) picture.theirs = neato(picture.spots, picture.links);

  const rows = {};
  for (const [least, most] of [
    [6, 16],
    [17, 30],
  ]) {
    const chosen = pictures.filter(({ spots }) => spots.length >= least && spots.length <= most);
    const steps = chosen
      .slice(1)
      .map((after, index) => [chosen[index], after])
      .filter(([before, after]) => before.seed === after.seed);
    const sum = (items, value) => items.reduce((total, item) => total + value(item), 0);
    const moved = (whose) =>
      Math.round(sum(steps, ([before, after]) => movement(before[whose], after[whose])) / steps.length);
    rows[`${least} to ${most} nodes`] = {
      pictures: chosen.length,
      crossings: sum(chosen, ({ spots, links }) => crossings(spots, links)),
      "neato's crossings": sum(chosen, ({ theirs, links }) => crossings(theirs, links)),
      "px a step": moved("spots"),
      "neato's px": moved("theirs"),
      "links that touch a person": sum(chosen, ({ touched }) => touched),
    };
  }
  console.table(rows);
}
