// The visits by which split.mjs learns what code is needed early. Each generator yields the program's exports after every visit.

import { readdirSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { buttons, click, cross, html, key, pass, point, press, resize, scroll, start, tap } from "./visit.mjs";

/** The sizes of the measured parts in windows of several sizes. The last one is used for the simulated clicks. */
const WINDOWS = [
  [
    [600, 100],
    [350, 300],
    [300, 40],
  ],
  // A telephone, held upright.
  [
    [370, 480],
    [371, 481],
    [371, 40],
  ],
  [
    [860, 531],
    [384, 393],
    [600, 32],
  ],
  [
    [1800, 1100],
    [1400, 1000],
    [900, 40],
  ],
  [
    [1200, 240],
    [630, 400],
    [900, 40],
  ],
  [
    [1200, 800],
    [900, 600],
    [900, 40],
  ],
  // Unchanged, so that the code for an unchanged size runs too.
  [
    [1200, 800],
    [900, 600],
    [900, 40],
  ],
].map(([cards, picture, others]) => ({ "cards-room": cards, "picture-room": picture, "figure-room": picture, others }));

/** The simulated first visitors: one as usual, and one with a slow machine and reduced motion. */
const VISITORS = [{}, { isSlow: true, so: ["(prefers-reduced-motion: reduce)"] }];

/**
 * Typical shared links: runs of “First rumor” and “Fifty people” with several seeds, complete or with a dead node, of every kind that Share
 * offers. Links to these scenarios are opened as soon as the first part has loaded.
 */
export const SENT = readFileSync(new URL("sent.txt", import.meta.url), "utf8")
  .trim()
  .split("\n");

/** Moves the mouse over the picture. */
const look = (frame) => point("picture", (frame * 37) % 900, (frame * 11) % 600);

/** Simulates first visits, in which First rumor plays and the toolbar is used, and visits by link. */
export async function* firstVisits(program) {
  for (const visitor of VISITORS) {
    const exports = await start(visitor, program);
    for (const sizes of WINDOWS) await resize(sizes);
    await cross("picture", WINDOWS.at(-1)["picture-room"]);
    await cross("card", [10, 10]);
    // With reduced motion the page waits for the visitor.
    await (visitor.isSlow ? press("Start", 2000, look) : pass(4000, look));
    await press("Pause", 5, look);
    await press("Play", 60, look);
    // static/boot.js does not hold Add node back, so it is pressed in different states of the room.
    for (const name of ["Add node", "Freeze all", "Thaw all", "Add node"]) await press(name, 900, look);
    // No card, some cards and all cards are in sight.
    for (const top of [2000, 810, 0]) {
      await scroll(top);
      await press("Add node", 60);
    }
    // The initial size for the next visitor.
    await resize(WINDOWS[0]);
    yield exports;
  }
  for (const [at, link] of SENT.entries()) {
    const exports = await start({ hash: `#${link}`, isSlow: at % 2 === 1 }, program);
    for (const sizes of WINDOWS) await resize(sizes);
    if (at < 2) {
      await cross("card", [10, 10]);
      await cross("picture", WINDOWS.at(-1)["picture-room"]);
      await press(["Start", "Play"], 1200, look);
      await press("Pause", 5, look);
      await press(["Start", "Play"], 60, look);
    }
    yield exports;
  }
}

/** Returns the names of the files in a folder that have a line with such a beginning. */
function named(folder, line) {
  const path = new URL(`../${folder}/`, import.meta.url);
  const hasLine = (file) => readFileSync(new URL(file, path), "utf8").includes(`\n${line}`);
  return readdirSync(path, { recursive: true })
    .filter((file) => file.endsWith(".txt") && hasLine(file))
    .map((file) => basename(file, ".txt"))
    .sort();
}

/** The scenarios of the protocols. */
export const PROTOCOLS = named("scenarios", "# exchange:");
export const PUZZLES = named("lessons/puzzles", "#");
export const LESSONS = [...named("lessons", "# question:"), ...named("scenarios/incidents", "#")].filter(
  (name) => !PUZZLES.includes(name),
);

/** Students take turns in these ways to visit. */
const STUDENTS = [
  { sizes: WINDOWS[1], options: "" },
  { sizes: WINDOWS[2], options: "&present=1", isSlow: true },
  { sizes: WINDOWS[1], options: "&embed=1&theme=dark", so: ["(prefers-reduced-motion: reduce)"] },
];

/** The most frames of one step. They are long, as on a slow phone, so that the visits are quick. */
const FRAMES = 150;

/** Chooses answers, and goes on to the end and one step back. */
async function followLesson(nth) {
  for (let step = 0; step < 12; step += 1) {
    const choices = [...buttons("fixes"), ...buttons("lesson-choices")];
    await click(choices[(nth + step) % choices.length], FRAMES);
    await key("PageDown", FRAMES);
  }
  await key("PageUp", FRAMES);
}

/** Taps another spot of the picture at each step, and chooses an action if a menu opens. */
async function tapAround(nth, step, [width, height]) {
  await tap("picture", (step * 0.618 * width) % width, (step * 0.755 * height) % height, nth % 2 ? "mouse" : "touch");
  // A browser draws the open menu again, such as when the caption changes the picture's size.
  await resize({ "picture-room": [width, height - (step % 2)] });
  const actions = buttons("thing-actions");
  await click(actions[step % actions.length], 5);
}

/** Loses with moves all over the picture, takes the hints, and watches the solution. */
async function playPuzzle(nth, size) {
  for (let step = 0; step < 60; step += 1) {
    await tapAround(nth, step, size);
    if (step % 10 === 9) await click(buttons("lesson-steps")[0], FRAMES);
    if (step % 20 === 19) await click(buttons("lesson-choices")[Number(step < 40)], 5);
  }

  for (let hint = 0; hint < 3; hint += 1) await click(buttons("lesson-choices").at(-1), FRAMES);
  for (let turn = 0; turn < 6 && !html().includes("puzzle-caption won"); turn += 1)
    await key("PageDown", FRAMES, "node");
}

/** Plays the exchange, presses what the caption offers, and acts on things in the picture. */
async function watchProtocol(nth, size) {
  await cross("picture", size);
  for (let step = 0; step < 4; step += 1) {
    await key(" ", 5);
    await click(buttons("narration").at(step % 2 ? -1 : 0), 3 * FRAMES);
  }
  for (let step = 0; step < 12; step += 1) await tapAround(nth, step, size);
}

/** Opens each name as the value of a parameter in the address, and uses the page. */
async function* classVisits(program, parameter, names, use) {
  for (const [nth, name] of names.entries()) {
    const { sizes, options, ...student } = STUDENTS[nth % STUDENTS.length];
    const exports = await start({ ...student, search: `?${parameter}=${name}${options}`, frameMs: 100 }, program);
    for (const other of [...WINDOWS, sizes]) await resize(other);
    await pass(FRAMES);
    await use(nth, sizes["picture-room"]);
    yield exports;
  }
}

/** Simulates a visit to every lesson, real failure and puzzle, and to a plan. */
export async function* lessonVisits(program) {
  yield* classVisits(program, "lesson", LESSONS, followLesson);
  yield* classVisits(program, "lesson", PUZZLES, playPuzzle);
  yield* classVisits(program, "lesson", ["gossip,bridge,the-blast-amplifier"], followLesson);
}

/** Simulates a visit to every protocol's scenario. */
export const protocolVisits = (program) => classVisits(program, "scenario", PROTOCOLS, watchProtocol);
