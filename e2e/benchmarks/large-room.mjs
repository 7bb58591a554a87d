// Compares built sites in a large room: a frame of the room and of each side view, and a long `run`, also with the terminal command.
//
//   scripts/with.sh chromium e2e -- node e2e/benchmarks/large-room.mjs DIST...
//     [--command PATH] [--rounds 5] [--nodes 200] [--only Room,run]
//
// The sites take turns within each round, so that a busy machine slows them down alike. Ratios are to the first line of a case.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { launch, serve } from "../support/harness.mjs";
import { VIEW_KEYS, play, seek } from "./frames.mjs";
import { quantile } from "./views.mjs";

const RUN_ROOM = "new 240";
const RUN = "run 60s";

const { values: options, positionals: folders } = parseArgs({
  allowPositionals: true,
  options: {
    command: { type: "string" },
    rounds: { type: "string", default: "5" },
    nodes: { type: "string", default: "200" },
    only: { type: "string", default: "Room,Knowledge,Messages,Spread,run" },
  },
});

/** Returns the CPU seconds of the long run in the terminal. */
function runInTerminal() {
  const folder = mkdtempSync(join(tmpdir(), "watercooler-"));
  const file = join(folder, "run.txt");
  writeFileSync(file, `${RUN_ROOM}\n${RUN}\n`);
  const timed = 'TIMEFORMAT="%U %S"; { time "$0" run "$1" >/dev/null; } 2>&1';
  const env = { ...process.env, LC_ALL: "C" };
  const [user, system] = execFileSync("bash", ["-c", timed, options.command, file], { encoding: "utf8", env }).split(
    " ",
  );
  rmSync(folder, { recursive: true });
  return Number(user) + Number(system);
}

/** Takes the measures in turn. Prints the median of each, and the median and the range of its ratios to the first. */
async function compare(title, measures) {
  const rounds = [];
  for (let round = 0; round < Number(options.rounds); round += 1) {
    const times = [];
    for (const { measure } of measures) times.push(await measure());
    rounds.push(times);
  }

  console.log(title);
  for (const [index, { name }] of measures.entries()) {
    const times = rounds.map((round) => round[index]);
    const ratios = rounds.map((round) => round[index] / round[0]);
    const [least, median, most] = [0, 0.5, 1].map((share) => quantile(ratios, share).toFixed(2));
    console.log(`${quantile(times, 0.5).toFixed(2).padStart(8)}  ratio ${median} (${least} to ${most})  ${name}`);
  }
}

const browser = await launch();
const sites = await Promise.all(folders.map((folder) => serve([], resolve(folder))));
const onEachSite = (measure) => sites.map((site) => ({ name: site.dist, measure: () => measure(site) }));

for (const name of options.only.split(",")) {
  if (name === "run") {
    const measures = onEachSite((site) => seek(browser, site, RUN_ROOM, RUN));
    if (options.command) measures.unshift({ name: options.command, measure: runInTerminal });
    await compare(`CPU seconds of "${RUN}" after "${RUN_ROOM}"`, measures);
  } else if (name === "Room" || Object.hasOwn(VIEW_KEYS, name)) {
    const frameMs = async (site) => (await play(browser, site, `new ${options.nodes}`, VIEW_KEYS[name])).ms;
    await compare(`CPU milliseconds of a frame of ${name} among ${options.nodes} nodes`, onEachSite(frameMs));
  } else {
    throw new Error(`There is no case ${name}; choose among Room, ${Object.keys(VIEW_KEYS).join(", ")} and run.`);
  }
}

for (const site of sites) site.close();
await browser.close();
