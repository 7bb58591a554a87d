// Inputs that need little text and much work: the runs of tests/data/hostile/storms.json, as links and as files.

import { readFileSync } from "node:fs";
import { linkOf } from "./links.mjs";

const read = JSON.parse(readFileSync(new URL("../../tests/data/hostile/storms.json", import.meta.url), "utf8"));

const linesOf = ({ first, again, times }) => [...first, ...Array.from({ length: times }, () => again).flat()];

/** Converts a line to the format of links, with books between quotation marks and messages without spaces. */
const canonical = (line) => line.replace(/\{.*\}/, (json) => JSON.stringify(JSON.parse(json)));

/** The runs, each with its name, its lines, its link and an equivalent file. */
export const storms = read.map((storm) => {
  const lines = linesOf(storm);
  return {
    name: storm.name,
    first: storm.first,
    /** Whether the page asks before this much work. */
    isLong: storm.is_long,
    link: linkOf(["-", "1", "0s", "-", ...lines.map((line) => `0s ${canonical(line)}`)].join("\n")),
    file: lines.map((line) => `at 0s ${line}\n`).join(""),
  };
});

/** Returns a file for a file chooser. */
export const fileOf = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
