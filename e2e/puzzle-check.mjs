// The benchmark of the puzzles' check: the CPU seconds of `watercooler run FILE` for each built-in puzzle.

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { timed } from "./grader.mjs";

const FOLDER = fileURLToPath(new URL("../lessons/puzzles/", import.meta.url));
const ROUNDS = 3;

/** Prints the times of the command at that path. */
export function puzzleCheck(command) {
  console.log(`\nCPU seconds to try all ways of a puzzle (least of ${ROUNDS}; the aim is 2)`);
  for (const file of readdirSync(FOLDER)) {
    const runs = Array.from({ length: ROUNDS }, () => timed([command, "run", join(FOLDER, file)]));
    if (runs.some((run) => run.status !== 0)) throw new Error(`${file} did not run`);
    console.log(`  ${file}: ${Math.min(...runs.map((run) => run.seconds)).toFixed(2)}`);
  }
}
