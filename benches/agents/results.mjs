// Runs a measurement of real agents apart from everything else, and writes its figures.

import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { setPriority } from "node:os";
import { fileURLToPath } from "node:url";

const rounded = (value) => Math.round(value * 1000) / 1000;

/** Runs one measurement in namespaces of its own. All its agents end with it. */
export function run(file, options) {
  const script = fileURLToPath(new URL(file, import.meta.url));
  const child = spawn(
    "unshare",
    ["--net", "--pid", "--fork", "--kill-child", "--mount-proc", process.execPath, script, JSON.stringify(options)],
    // In a session of its own a run can get a higher priority. It ends when its standard input does.
    { stdio: ["pipe", "pipe", "inherit"], detached: true },
  );
  let text = "";
  child.stdout.setEncoding("utf8").on("data", (part) => (text += part));
  return new Promise((done) => child.on("close", (code) => done({ valid: code === 0, text: text.trim() })));
}

/** The other side of `run`: takes the measurement, prints its result as JSON, and ends. */
export async function report(measure) {
  process.stdin.on("end", () => process.exit(1)).resume();
  try {
    setPriority(-10);
    // Linux compares priorities only within a session, unless the session has one, too.
    writeFileSync("/proc/self/autogroup", "-10");
  } catch {
    // With normal priority more runs have to be repeated.
  }

  try {
    console.log(JSON.stringify(await measure(JSON.parse(process.argv[2]))));
    process.exit(0);
  } catch (error) {
    console.log(error.message);
    process.exit(1);
  }
}

/** Returns the median and range of each value over all runs that have it. */
export function summary(runs) {
  const all = {};
  for (const [name, value] of runs.flatMap(Object.entries))
    if (value !== undefined) (all[name] ??= []).push(rounded(value));
  const range = (values) => {
    values.sort((a, b) => a - b);
    const [low, high] = [Math.floor, Math.ceil].map((side) => values[side((values.length - 1) / 2)]);
    return { median: rounded((low + high) / 2), min: values[0], max: values.at(-1) };
  };
  return Object.fromEntries(Object.entries(all).map(([name, values]) => [name, range(values)]));
}

/** Writes a result with one line for each run and each value. */
export function write(file, result) {
  const short = (value) => JSON.stringify(value).replace(/([:,])(?=\S)/g, "$1 ");
  const line = (key, value) =>
    key === "runs"
      ? value.map(short)
      : key === "summary"
        ? Object.fromEntries(Object.entries(value).map(([name, range]) => [name, short(range)]))
        : value;
  const text = JSON.stringify(result, line, 2);
  const lines = text.replace(/"\{.*\}"(?=,?$)/gm, JSON.parse);
  writeFileSync(file, `${lines}\n`);
}
