// Prints the `values.txt` of a release, which tests/native/released/values.rs compares with today's command.
//   cd tests/released/output/RELEASE && node ../../../../scripts/release/pin-values.mjs path/to/its/watercooler <LIST >values.txt
// Each line of the list has arguments that make the command print JSON, or CSV with --csv. Other lines are copied.

import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";

/** Longer texts are sentences, scenarios or links, whose words may improve. Verdicts, names and fingerprints are shorter. */
const TEXT_LENGTH_MAX = 24;

/**
 * Returns the lines for the values in some JSON.
 * @param {unknown} value
 * @param {string} pointer its JSON pointer
 * @returns {string[]}
 */
function linesOf(value, pointer) {
  // The version of the command is the one value that has to change.
  if (value === null || /^\/\d+\/version$/.test(pointer)) return [];
  if (typeof value === "object") {
    const escaped = (key) => key.replaceAll("~", "~0").replaceAll("/", "~1");
    return Object.entries(value).flatMap(([key, inner]) => linesOf(inner, `${pointer}/${escaped(key)}`));
  }
  const isProse = typeof value === "string" && (value === "" || value.length > TEXT_LENGTH_MAX);
  return isProse ? [] : [`    ${pointer}: ${JSON.stringify(value)}`];
}

/** Returns the cells of a row of CSV, up to the first in quotes, which is a sentence. */
const cellsOf = (row) => row.trimEnd().split('"')[0].split(",");

for (const line of readFileSync(0, "utf8").trimEnd().split("\n")) {
  console.log(line);
  if (!/^[a-z]/.test(line)) continue;

  const { status, stdout, error } = spawnSync(process.argv[2], line.split(" "), { encoding: "utf8" });
  if (error) throw error;
  const printed = stdout.split("\n").filter((text) => text !== "");
  console.log(`    /status: ${status}\n    /lines: ${printed.length}`);
  const parse = line.includes(" --csv") ? cellsOf : JSON.parse;
  printed.flatMap((text, index) => linesOf(parse(text), `/${index}`)).forEach((it) => console.log(it));
}
