// The benchmarks of puzzles: the CPU seconds of `watercooler run FILE` for each built-in one, and of marking a class's homework.

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { timed } from "./grader.mjs";

const FOLDER = fileURLToPath(new URL("../../lessons/puzzles/", import.meta.url));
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

/**
 * Prints the time to mark 300 files of eight puzzles. They are one student's, so that all moves fit and are played to the end.
 * @param {string} command
 */
export function marking(command) {
  const FILES = 300;
  const text = readFileSync(new URL("../../tests/released/output/c3e9dc5/homework.txt", import.meta.url), "utf8");
  const link = `?lesson=${text.match(/^\w+(?=: \d)/gm).join()}&homework=week-3`;
  const folder = mkdtempSync(join(tmpdir(), "homework-"));
  for (let number = 0; number < FILES; number += 1) writeFileSync(join(folder, `${number}.txt`), text);

  const runs = Array.from({ length: ROUNDS }, () => timed([command, "grade", folder, "--homework", link]));
  rmSync(folder, { recursive: true });
  if (runs.some((run) => run.status > 1)) throw new Error("the homework was not marked");
  console.log(
    `\nCPU seconds to mark ${FILES} files (least of ${ROUNDS}): ${Math.min(...runs.map((run) => run.seconds)).toFixed(2)}`,
  );
}
