// `make tools`: compares the numbers in the tables of docs/limits.md with the constants in src/. limits.txt names those of each row.
// Most of the constants are private, so the test reads their definitions from the source files.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { test } from "node:test";

const ROOT = new URL("../../", import.meta.url);
const DOCUMENT = "docs/limits.md";
const LIST = "scripts/tests/limits.txt";

const WORDS = { one: 1, four: 4, ten: 10 };
/** The document's units, in microseconds, bytes and parts per million. */
const UNITS = { million: 1e6, kB: 1e3, MB: 1e6, GB: 1e9, ms: 1e3, s: 1e6, h: 3_600e6, day: 86_400e6, "%": 1e4 };
const NUMBER = new RegExp(
  String.raw`(-?\d+(?:[,.]\d+)*|\b(?:one(?= day)|four|ten)\b)(?: ?(${Object.keys(UNITS).join("|")})(?!\w))?`,
  "g",
);

/** The operators, in groups from the lowest precedence to the highest. rustfmt puts spaces around them. */
const OPERATORS = [
  { "<<": (a, b) => a * 2 ** b },
  { "+": (a, b) => a + b, "-": (a, b) => a - b },
  { "*": (a, b) => a * b, "/": (a, b) => Math.trunc(a / b) },
];
/** The functions, by the text before the opening bracket. */
const FUNCTIONS = new Map([
  ["", (value) => value],
  ["Self", (value) => value],
  ["Span::from_millis", (value) => value * UNITS.ms],
  ["Span::from_secs", (value) => value * UNITS.s],
  ["sqrt", Math.sqrt],
]);
/** The place of the value in a constant's definition, by the text after the constant's name. */
const PARTS = new Map([
  ["", /= ([^]+);/],
  [".len()", /; (\d+)\] =/],
  [".start()", /= (.+)\.\.=/],
  [".end()", /\.\.=(.+);/],
  [".bytes_max", /bytes_max: (.+),/],
]);

/** @param {string} path */
const read = (path) => readFileSync(new URL(path, ROOT), "utf8");

/**
 * Returns the numbers that a table row states, without those in code, in the targets of links and in examples.
 * @param {string} row
 * @returns {{ text: string, value: number }[]}
 */
function numbersOf(row) {
  const prose = row.replace(/`.*?`|\]\(.*?\)|such as [^|]*/g, "");
  return [...prose.matchAll(NUMBER)].map(([text, number, unit]) => {
    const value = (WORDS[number] ?? Number(number.replaceAll(",", ""))) * (UNITS[unit] ?? 1);
    // Rounding removes the error of a float such as 4.1 * 1e6.
    return { text, value: unit ? Math.round(value) : value };
  });
}

/**
 * Returns the definition of a constant, from the first of the files that has one.
 * @param {string} name
 * @param {string[]} paths
 * @returns {string}
 */
function definitionOf(name, paths) {
  const pattern = new RegExp(`^ *(pub\\S* )?const ${name}: [^]*?;$`, "gm");
  const sources = paths.filter((path) => existsSync(new URL(path, ROOT))).map(read);
  const found = sources.map((source) => source.match(pattern)).find(Boolean) ?? [];
  assert.ok(found.length === 1, `${paths.join(", ")}: ${found.length} constants are called ${name}. Correct ${LIST}.`);
  return found[0];
}

/**
 * Returns the value of a Rust expression. It replaces constants and then brackets with their values, until only arithmetic is left.
 * @param {string} expression
 * @param {string[]} paths the files that define its constants
 * @returns {number}
 */
function evaluate(expression, paths) {
  const unknown = () => assert.fail(`Cannot evaluate "${expression}". Add its syntax to limits.test.mjs.`);
  const text = expression
    .replace(/ as \w+/g, "")
    .replace(/\bu(\d+)::MAX\b/g, (_, bits) => 2 ** bits - 1)
    .replace(/\b([A-Z][A-Z\d_]+)\b(\.\w+(?:\(\))?)?/g, (_, name, part = "") =>
      evaluate(PARTS.get(part)?.exec(definitionOf(name, paths))?.[1] ?? unknown(), paths),
    );

  const [call, name, argument] = /([\w:]*)\(([^()]*)\)/.exec(text) ?? [];
  if (call) return evaluate(text.replace(call, (FUNCTIONS.get(name) ?? unknown())(evaluate(argument, paths))), paths);

  const words = text.split(" ");
  for (const group of OPERATORS) {
    const at = words.findLastIndex((word) => Object.hasOwn(group, word));
    if (at < 0) continue;
    const [left, right] = [words.slice(0, at), words.slice(at + 1)].map((side) => evaluate(side.join(" "), paths));
    return group[words[at]](left, right);
  }
  return /^-?\d[\d_]*(\.\d+)?$/.test(text) ? Number(text.replaceAll("_", "")) : unknown();
}

// A table's heading is the line above the dashes.
const rows = read(DOCUMENT)
  .split("\n")
  .filter((line, index, lines) => line.startsWith("|") && !/^\|[ :]*---/m.test(`${line}\n${lines[index + 1]}`));
const limits = read(LIST)
  .split("\n")
  .filter((line) => line && !line.startsWith("#"))
  .map((line) => line.split(" | "))
  .map(([beginning, files, expressions]) => ({
    beginning,
    paths: files.split(" ").map((file) => `src/${file}`),
    expressions: expressions.split(", "),
    rows: rows.filter((row) => row.startsWith(`| ${beginning}`)),
  }));

/** @param {string[]} problems */
const assertNone = (problems) => assert.ok(problems.length === 0, problems.join("\n"));

test("every row of the limits has its constants", () => {
  const unknown = rows.filter((row) => !limits.some((limit) => limit.rows.includes(row)));
  assertNone(unknown.map((row) => `${DOCUMENT} has a new row. Name its constants in ${LIST}: ${row}`));
});

test("every known limit has one row", () => {
  const lost = limits.filter(({ rows }) => rows.length !== 1);
  assertNone(
    lost.map(({ beginning, rows }) => `${rows.length} rows of ${DOCUMENT} begin with "${beginning}". Correct ${LIST}.`),
  );
});

test("every row states the values of its constants", () => {
  const problems = [];
  for (const { beginning, paths, expressions, rows } of limits.filter(({ rows }) => rows.length === 1)) {
    const numbers = numbersOf(rows[0]);
    if (numbers.length !== expressions.length) {
      const stated = numbers.map(({ text }) => text).join("; ");
      problems.push(`The row "${beginning}" states [${stated}]. Give each number one expression in ${LIST}.`);
      continue;
    }
    expressions.forEach((expression, index) => {
      if (expression === "?") return;
      const { text, value } = numbers[index];
      const actual = evaluate(expression, paths);
      if (actual === value) return;
      problems.push(
        `The row "${beginning}" says ${text} (${value}), but ${expression} in ${paths[0]} is ${actual}. Correct ${DOCUMENT}.`,
      );
    });
  }
  assertNone(problems);
});
