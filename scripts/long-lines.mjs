// Lists the lines of code that do not fit the screen, and fails if there are any. `make check-format` runs it, because the formatters leave
// long strings, comments and macros as they are.
//
// Tables of data may be wider: items under `#[rustfmt::skip]`, and the rows of a table in a comment.

import { readdirSync, readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";

const CHARACTERS_MAX = 140;
const CODE = /\.(rs|m?js|mts|css|sh)$/;
/** Folders of generated files, and of released ones, which are never edited. */
const LEFT_OUT = /^(\..*|target|dist|out|node_modules|released)$/;
const ROW_IN_A_COMMENT = /^\s*\/\/[/!]? \|/;

/** Returns the numbers of the lines that are too long. */
export function longLines(text) {
  const numbers = [];
  /** The indentation of the table that is being read. Its last line has the same, and ends with `;` or is a lone `}`. */
  let table;
  text.split("\n").forEach((line, index) => {
    const indentation = line.search(/\S/);
    if (table === undefined && line.trim() === "#[rustfmt::skip]") table = indentation;
    if (table === undefined && [...line].length > CHARACTERS_MAX && !ROW_IN_A_COMMENT.test(line))
      numbers.push(index + 1);
    if (indentation === table && /;$|^\s*}$/.test(line)) table = undefined;
  });
  return numbers;
}

function* filesOfCode(folder) {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory() && !LEFT_OUT.test(entry.name)) yield* filesOfCode(path);
    else if (CODE.test(entry.name)) yield path;
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  for (const path of filesOfCode(".")) {
    for (const number of longLines(readFileSync(path, "utf8"))) {
      console.error(`${path}:${number} has more than ${CHARACTERS_MAX} characters: break the line, or name its parts.`);
      process.exitCode = 1;
    }
  }
}
