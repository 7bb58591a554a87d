// How often `watercooler find-bug` names the faulty line of a right script in which one operator or constant was changed.
// It reads only the command's JSON, so it can measure any release.
// Release 0.7.0 names the line for 54 of 55 mutants in the first group, and for 44 of 62 in the second.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Right scripts, with the faults that they survive if those are not the default. Do not tune explanations on the second group. */
export const GROUPS = {
  "used for tuning": [
    ["protocols/anti-entropy.rhai"],
    ["protocols/heartbeat.rhai", "loss,duplicate,reorder,crash"],
    ["protocols/plumtree.rhai", "duplicate,reorder,freeze"],
    ["tests/protocols/alive/heartbeats.rhai"],
    ["tests/protocols/broadcast/batches.rhai"],
    ["tests/protocols/counter/counts.rhai"],
    ["tests/protocols/counter/log.rhai"],
  ],
  "held back": [
    ["protocols/scuttlebutt.rhai"],
    ["protocols/swim.rhai", "loss,duplicate,reorder,crash"],
    ["tests/protocols/alive/all-to-all.rhai"],
    ["tests/protocols/broadcast/cursors.rhai"],
    ["tests/protocols/broadcast/repair.rhai"],
    ["tests/protocols/counter/pull.rhai"],
  ],
};
const SEARCH = ["--runs", "12", "--nodes", "4", "--json"];
const SEARCH_MS_MAX = 60_000;
// prettier-ignore
const REPLACEMENTS = new Map(Object.entries({
  "==": ["!="], "!=": ["=="], "<": ["<=", ">"], "<=": ["<", ">"], ">": [">=", "<"], ">=": [">", "<"], "&&": ["||"], "||": ["&&"],
  "+": ["-"], "-": ["+"], "+=": ["-=", "="], "-=": ["+="], "*": ["/"], "/": ["*"], "!": [""], in: ["!in"], "!in": ["in"],
  true: ["false"], false: ["true"], max: ["min"], min: ["max"],
}));
const TOKEN = /\/\/.*|"[^"]*"|`[^`]*`|for \w+ in\b|!in\b|\w+|=>|[-+=!<>]=|&&|\|\||\S/g;

/** Yields each script that differs from `code` in one operator or constant, with the number of that line. */
export function* mutantsOf(code) {
  for (const { 0: token, index } of code.matchAll(TOKEN)) {
    const before = code.slice(0, index);
    const replacements = /^\d+$/.test(token) ? [token === "0" ? "1" : "0"] : (REPLACEMENTS.get(token) ?? []);
    for (const replacement of replacements) {
      yield { line: before.split("\n").length, code: before + replacement + code.slice(index + token.length) };
    }
  }
}

/** Returns the report of a search; none if the script does not compile, or the search takes too long. */
export function search(binary, code, faults) {
  const folder = mkdtempSync(join(tmpdir(), "mutant-"));
  const file = join(folder, "mutant.rhai");
  writeFileSync(file, code);
  const options = faults ? [...SEARCH, "--faults", faults] : SEARCH;
  const { stdout } = spawnSync(binary, ["find-bug", file, ...options], { encoding: "utf8", timeout: SEARCH_MS_MAX });
  rmSync(folder, { recursive: true });
  return stdout ? JSON.parse(stdout) : undefined;
}

/**
 * Returns the numbers in "line 3", "lines 3 and 4" and "lines 3 to 5".
 * @param {string} text
 */
function namedLines(text) {
  return [...text.matchAll(/\blines? (\d+)(?: (and|to) (\d+))?/gi)].flatMap(([, first, word, last = first]) =>
    word === "to" ? Array.from({ length: last - first + 1 }, (_, index) => +first + index) : [+first, +last],
  );
}

/** Prints, for the mutants that fail without a run-time error, which lines their explanations name. */
export function mutants(binary) {
  console.log("\nexplanations of failing mutants");
  for (const [group, scripts] of Object.entries(GROUPS)) {
    const counts = { failing: 0, named: 0, "as `line`": 0, "only other lines": 0, "no line": 0, "without a report": 0 };
    for (const [file, faults] of scripts) {
      const right = readFileSync(file, "utf8");
      if (search(binary, right, faults)?.found !== false) throw new Error(`${file} does not pass as it is`);

      for (const { line, code } of mutantsOf(right)) {
        const report = search(binary, code, faults);
        if (!report) counts["without a report"] += 1;
        if (!report?.found || report.kind === "mistake") continue;

        const named = namedLines(report.explanation.join(" "));
        counts.failing += 1;
        if (report.line === line) counts["as `line`"] += 1;
        if (named.includes(line)) counts.named += 1;
        else counts[named.length > 0 ? "only other lines" : "no line"] += 1;
      }
    }
    const figures = Object.entries(counts).map(([name, count]) => `${count} ${name}`);
    console.log(`  ${group}: ${figures.join(", ")}`);
  }
}
