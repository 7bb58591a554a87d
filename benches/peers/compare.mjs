// Compares Watercooler with other simulators: `node benches/peers/compare.mjs [ROUNDS]` prints a table with nanoseconds of CPU time per
// delivered message. `make bench BENCH=peers` builds the programs and runs it.
//
// Every round runs each program once, and the least time counts, so that other work on the machine matters little.

import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const here = fileURLToPath(new URL(".", import.meta.url));
const examples = join(process.env.CARGO_TARGET_DIR ?? join(here, "../../target"), "release/examples");
const programs = {
  Watercooler: (load) => [join(examples, "throughput"), ...load, "rumors"],
  "with its log": (load) => [join(examples, "throughput"), ...load, "logged"],
  krABMaga: (load) => [join(examples, "krabmaga"), ...load],
  JavaScript: (load) => [process.execPath, join(here, "rumors.mjs"), ...load],
};
const rounds = Number(process.argv[2] ?? 5);
const DELIVERIES = "1000000";
// With a log, a room holds at most this many.
const LOGGED_MAX = 5000;

console.log(`| nodes | ${Object.keys(programs).join(" | ")} | krABMaga / Watercooler | bytes per node |`);
console.log(`|${"---|".repeat(Object.keys(programs).length + 3)}`);
for (const nodes of ["1000", "10000", "100000"]) {
  const least = Object.values(programs).map(() => Infinity);
  let bytes;
  for (let round = 0; round < rounds; round += 1) {
    Object.values(programs).forEach((line, place) => {
      const [program, ...rest] = line([nodes, DELIVERIES]);
      if (rest.includes("logged") && nodes > LOGGED_MAX) return;
      const output = execFileSync(program, rest, { encoding: "utf8" });
      bytes ??= /(\d+) and \d+ bytes/.exec(output)[1];
      least[place] = Math.min(least[place], parseFloat(output));
    });
  }
  const cells = least.map((nanos) => (nanos < Infinity ? `${Math.round(nanos)} ns` : "-"));
  console.log(`| ${nodes} | ${cells.join(" | ")} | ${(least[2] / least[0]).toFixed(2)} | ${bytes} |`);
}
