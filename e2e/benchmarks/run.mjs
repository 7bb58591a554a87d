// The benchmarks of `make bench`: the same rumors in other simulators (benches/peers); series of runs, grader and puzzles in the terminal;
// events per second, native and in wasm; the time to go back in a run; the wait of a first visitor
// (arrival.mjs); the work per frame (frames.mjs); a crowd in the picture compared with the same scene in
// SVG; the tasks of every view on a slow machine (views.mjs); the longest task during heavy work (longest-task.mjs); repeated runs with and
// without workers (workers.mjs); the answers of What if (what-if.mjs); the search for planted bugs; and the lines that it names in
// mutants (mutants.mjs).
// The times depend on the machine and its load, so quote only the ratios.

import { execFileSync, spawnSync } from "node:child_process";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { arrival } from "./arrival.mjs";
import { frames, viewFrames } from "./frames.mjs";
import { grader } from "./grader.mjs";
import { launch, serve } from "../support/harness.mjs";
import { longest } from "./longest-task.mjs";
import { mutants } from "./mutants.mjs";
import { fastEmptyRoom, view } from "../support/page.mjs";
import { marking, puzzleCheck } from "./puzzles.mjs";
import { seating } from "./seating.mjs";
import { quantile, views } from "./views.mjs";
import { whatIf } from "./what-if.mjs";
import { workers } from "./workers.mjs";

const out = resolve(process.argv[2]);
const require = createRequire(import.meta.url);
const median = (values) => quantile(values, 0.5);

// ---- The simulation ----

/** Returns nanoseconds per delivered message. Native and wasm take turns, so that both run under the same conditions. */
function throughput() {
  const wasm = require(join(out, "throughput.js"));
  const native = join(out, "../release/examples/throughput");
  console.log("\nnanoseconds for each delivered message, logs on (median of 7)");
  console.log("  nodes     native       wasm   wasm/native");
  for (const [nodes, deliveries] of [
    [10, 400_000],
    [100, 400_000],
    [1000, 400_000],
  ]) {
    const times = { native: [], wasm: [], ratio: [] };
    for (let round = 0; round < 7; round += 1) {
      const ofNative = Number(execFileSync(native, [nodes, deliveries], { encoding: "utf8" }));
      wasm.prepare(nodes);
      const began = performance.now();
      wasm.run(deliveries);
      const ofWasm = ((performance.now() - began) * 1e6) / deliveries;
      times.native.push(ofNative);
      times.wasm.push(ofWasm);
      times.ratio.push(ofWasm / ofNative);
    }
    const [n, w, r] = [times.native, times.wasm, times.ratio].map(median);
    console.log(
      `${String(nodes).padStart(7)} ${n.toFixed(0).padStart(10)} ${w.toFixed(0).padStart(10)} ${r.toFixed(2).padStart(13)}`,
    );
  }
}

/** Returns the milliseconds needed to go to an instant of a long run, native and in wasm. */
function seeking() {
  const [nodes, events, seeks] = [200, 1_000_000, 300];
  console.log(
    `\nmilliseconds to go to an instant of a run of ${nodes} nodes and ${events.toLocaleString("en")} events (${seeks} seeks)`,
  );
  console.log("                p50        p99        max");
  const line = (name, times) =>
    console.log(`${name.padStart(7)} ${times.map((ms) => ms.toFixed(2).padStart(10)).join(" ")}`);
  const native = execFileSync(join(out, "../release/examples/seek"), [nodes, events, seeks], { encoding: "utf8" });
  line("native", native.trim().split(" ").map(Number));
  const wasm = require(join(out, "seek.js"));
  wasm.prepare(nodes, events);
  const times = Array.from({ length: seeks }, (_, i) => {
    // Instants from the whole run in scattered order, the same as in the native benchmark.
    const place = (i * 618_034) % 1_000_000;
    const began = performance.now();
    wasm.seek(place);
    return performance.now() - began;
  });
  line(
    "wasm",
    [0.5, 0.99, 1].map((q) => quantile(times, q)),
  );
}

/** Prints the seconds that series of runs take in the terminal, in turn with the command of another commit if OTHER_COMMAND names it. */
function series() {
  const commands = [join(out, "../release/watercooler"), process.env.OTHER_COMMAND].filter(Boolean);
  console.log("\nseconds for a series of runs (medians)");
  for (const [line, rounds] of [
    ["lab demers-table-1 --k 2 --runs 200", 21],
    ["sweep benches/sweep.txt", 5],
  ]) {
    const seconds = (command) => {
      const began = performance.now();
      execFileSync(command, line.split(" "), { stdio: "pipe" });
      return (performance.now() - began) / 1000;
    };
    const times = Array.from({ length: rounds }, () => commands.map(seconds));
    const at = (share, of) => quantile(times.map(of), share).toFixed(2);
    const ratio = ([ours, other]) => ours / other;
    const beside = () =>
      `, the other ${at(0.5, (both) => both[1])}, ratio ${at(0.5, ratio)} (quartiles ${at(0.25, ratio)} and ${at(0.75, ratio)})`;
    console.log(`  ${line}: ${at(0.5, ([ours]) => ours)}${commands.length > 1 ? beside() : ""}`);
  }
}

/** Prints the seconds of checks of settings on one thread, in turn with the command of another commit if OTHER_COMMAND names it. */
function check() {
  const commands = [join(out, "../release/watercooler"), process.env.OTHER_COMMAND].filter(Boolean);
  console.log("\nseconds on one thread for a check of the defaults (median of 3)");
  for (const [system, nodes] of [
    ["consul", 20],
    ["consul", 200],
    ["consul", 1000],
    ["consul", 5000],
    ["redis", 1000],
    ["cassandra", 5000],
    ["lotus", 1000],
  ]) {
    const seconds = (command) => {
      const began = performance.now();
      const options = { input: "", env: { ...process.env, RAYON_NUM_THREADS: "1" } };
      const { status } = spawnSync(command, ["check", "-", "--system", system, "--nodes", nodes], options);
      // Without a verdict, a time means nothing.
      return [0, 1].includes(status) ? (performance.now() - began) / 1000 : NaN;
    };
    const times = Array.from({ length: 3 }, () => commands.map(seconds));
    const [ours, other, ratio] = [([first]) => first, ([, second]) => second, ([first, second]) => first / second].map(
      (of) => median(times.map(of)),
    );
    console.log(
      `  ${system}, ${nodes} nodes: ${ours.toFixed(2)}` +
        `${Number.isFinite(other) ? `, the other ${other.toFixed(2)}, ratio ${ratio.toFixed(3)}` : ""}`,
    );
  }
}

// ---- The page ----

/**
 * Measures the full cost of each animation frame, from its first script to the first task after drawing (script, style, layout,
 * paint), and the time between frames.
 */
function noteDrawing() {
  const ask = window.requestAnimationFrame.bind(window);
  const { port1, port2 } = new MessageChannel();
  const drawing = { work: [], apart: [], last: undefined };
  window.drawing = drawing;
  let began;
  port2.onmessage = () => drawing.work.push(performance.now() - began);
  // Measure from the first callback of each frame.
  window.requestAnimationFrame = (callback) =>
    ask((now) => {
      if (now !== drawing.last) {
        began = performance.now();
        if (drawing.last !== undefined) drawing.apart.push(now - drawing.last);
        drawing.last = now;
        port1.postMessage(0);
      }
      callback(now);
    });
}

/** Draws the same scene with SVG elements: 500 groups, 500 links and 2,000 moving circles. */
function sceneInSvg([nodes, links, messages]) {
  const space = "http://www.w3.org/2000/svg";
  const add = (to, name, attributes) => {
    const one = document.createElementNS(space, name);
    for (const [key, value] of Object.entries(attributes)) one.setAttribute(key, value);
    return to.appendChild(one);
  };
  const svg = add(document.body, "svg", { width: 1252, height: 412 });
  // The golden ratio spreads the nodes evenly over the picture.
  const place = (i) => [20 + ((i * 0.618034) % 1) * 1210, 15 + ((i * 0.754878) % 1) * 380];
  const end = (i, step) => place((i * step + 7) % nodes);
  for (let i = 0; i < links; i += 1) {
    const [[x1, y1], [x2, y2]] = [place(i % nodes), end(i, 13)];
    add(svg, "line", { x1, y1, x2, y2, stroke: "#7a8592", "stroke-opacity": 0.4 });
  }
  for (let i = 0; i < nodes; i += 1) {
    const [x, y] = place(i);
    const group = add(svg, "g", { transform: `translate(${x} ${y})` });
    add(group, "circle", { r: 6, fill: "#fff", stroke: "#7a8592" });
    add(group, "path", { d: "M0 -8A8 8 0 0 1 8 0", fill: "none", stroke: "#005fb8", "stroke-width": 2 });
  }
  const dots = Array.from({ length: messages }, (_, i) => [
    add(svg, "circle", { r: 2.2, fill: "#7a3e9d", stroke: "#fff", "stroke-width": 0.6 }),
    place(i % nodes),
    end(i, 29),
    (i * 0.618034) % 1,
  ]);
  const move = (now) => {
    if (!window.moves) return;
    for (const [dot, [x1, y1], [x2, y2], phase] of dots) {
      const share = (now / 2000 + phase) % 1;
      dot.setAttribute("cx", x1 + (x2 - x1) * share);
      dot.setAttribute("cy", y1 + (y2 - y1) * share);
    }
    requestAnimationFrame(move);
  };
  window.toggle = () => {
    window.moves = !window.moves;
    requestAnimationFrame(move);
  };
}

// Nodes neither pass rumors on nor learn of peers, so the number of messages in flight stays about the same.
const SCENE = [
  "set topology random 2",
  "set ttl 1",
  "set peers 0",
  "set gossip 4400ms",
  "latency uniform 2s..4s",
  "new 500",
];

/** Measures a room of 500 nodes with about 2,000 messages in flight, and the same scene in SVG, in turn. */
async function crowd(browser) {
  const site = await serve();
  const open = async (path) => {
    const page = await (await browser.newContext({ viewport: { width: 1280, height: 720 } })).newPage();
    await page.addInitScript(noteDrawing);
    await page.goto(path);
    return page;
  };
  const ours = await open(`${site.url}?explore`);
  await ours.waitForSelector("#app > .app");
  await fastEmptyRoom(ours);
  const give = async (line) => {
    await ours.fill("#command-input", line);
    await ours.press("#command-input", "Enter");
  };
  for (const line of [...SCENE, "run 14s"]) await give(line);
  await view(ours, "Picture");
  await ours.waitForSelector(".picture-room > .picture:not(.settling)");
  const inFlight = async () => Number.parseInt(await ours.locator(".sent-so-far").getAttribute("title"), 10);
  const svg = await open("about:blank");
  const links = 1_500;
  await svg.evaluate(sceneInSvg, [500, links, 2_000]);
  const measured = { ours: { work: [], apart: [] }, svg: { work: [], apart: [] } };
  const flying = [];
  for (let round = 0; round < 3; round += 1) {
    for (const [name, page] of [
      ["ours", ours],
      ["svg", svg],
    ]) {
      // Pause the page that is not measured. It would continue in the background.
      const toggle = () => (name === "ours" ? page.click(".play") : page.evaluate(() => window.toggle()));
      await page.bringToFront();
      await toggle();
      await page.waitForTimeout(500);
      await page.evaluate(() => Object.assign(window.drawing, { work: [], apart: [], last: undefined }));
      await page.waitForTimeout(3_000);
      const { work, apart } = await page.evaluate(() => window.drawing);
      await toggle();
      measured[name].work.push(...work);
      measured[name].apart.push(...apart);
      if (name === "ours") flying.push(await inFlight());
    }
  }
  console.log(
    `\nmilliseconds of a frame (script, style, layout, paint), 500 nodes and ${flying.join(", ")} messages in flight`,
  );
  const line = (name, { work, apart }) => {
    const [p50, p99] = [0.5, 0.99].map((q) => quantile(work, q).toFixed(1).padStart(6));
    const late = (100 * apart.filter((ms) => ms > 25).length) / apart.length;
    console.log(
      `  ${name.padEnd(8)} ${String(work.length).padStart(4)} frames: median ${p50}, p99 ${p99}; ${late.toFixed(1)}% of them late`,
    );
  };
  line("ours", measured.ours);
  line("SVG", measured.svg);
  const ratio = (q) => (quantile(measured.ours.work, q) / quantile(measured.svg.work, q)).toFixed(2);
  console.log(`  ours against SVG: median ${ratio(0.5)}, p99 ${ratio(0.99)}`);
  await ours.context().close();
  await svg.context().close();
  site.close();
}

const script = (file) => () => execFileSync(process.execPath, [file], { stdio: "inherit" });
const inBrowser = (measure) => async () => {
  const [browser, site] = [await launch(), await serve()];
  await measure(browser, site);
  site.close();
  await browser.close();
};
const PARTS = {
  peers: script("benches/peers/compare.mjs"),
  series,
  check,
  grader: () => grader(join(out, "../release/watercooler")),
  marking: () => marking(join(out, "../release/watercooler")),
  puzzles: () => puzzleCheck(join(out, "../release/watercooler")),
  // Or the program of another commit, if OTHER_BINARY names it.
  mutants: () => mutants(process.env.OTHER_BINARY ?? join(out, "../release/watercooler")),
  seating,
  wasm: throughput,
  seeking,
  bugs: () => execFileSync(join(out, "../release/examples/planted_bugs"), ["3"], { stdio: "inherit" }),
  arrival: inBrowser(arrival),
  // In turn with the built site of another commit, if OTHER_SITE names its folder.
  frames: inBrowser(async (browser, site) => {
    const others = process.env.OTHER_SITE ? [await serve([], resolve(process.env.OTHER_SITE))] : [];
    await frames(browser, [site, ...others]);
    await viewFrames(browser, [site, ...others]);
    for (const other of others) other.close();
  }),
  crowd: inBrowser(crowd),
  views: inBrowser((browser, site) => views(browser, [site])),
  longest: inBrowser((browser, site) => longest(browser, [site])),
  workers: inBrowser(workers),
  "what-if": inBrowser(whatIf),
};
const chosen = process.argv.length > 3 ? process.argv.slice(3) : Object.keys(PARTS);
const unknown = chosen.find((name) => !Object.hasOwn(PARTS, name));
if (unknown) {
  console.error(`There is no benchmark ${unknown}; choose among ${Object.keys(PARTS).join(", ")}.`);
  process.exit(2);
}
for (const name of chosen) await PARTS[name]();
