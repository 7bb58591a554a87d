// The large constants of the page's program that a first visit does not need: split.mjs moves them to the second part.
//
// A constant is found by its whole content, so no address is guessed. Until the second part has come, its place in the memory is zeros.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../", import.meta.url));

/** The folders with texts that only Learn, Write, Check and Experiments read. Links are compared with all other scenarios. */
const FOLDERS = ["lessons", "protocols", "scenarios/incidents", "src"];

/** A shorter text could be part of something else by chance, and would save little. */
const BYTES_MIN = 200;

/** Returns the files in a folder that the program may include. */
function texts(folder) {
  const names = readdirSync(join(ROOT, folder), { recursive: true }).filter((name) => /\.(txt|rhai)$/.test(name));
  return names.map((name) => ({ path: `${folder}/${name}`, data: readFileSync(join(ROOT, folder, name)) }));
}

/** The bytes of the types in the Unicode tables. */
const WIDTHS = { u16: 2, u32: 4, char: 4 };

/** Returns the tables that normalise a name, as they lie in the memory. Only names that are not ASCII need them. */
function unicodeTables() {
  const cargo = ["metadata", "--format-version=1", "--locked", "--filter-platform=wasm32-unknown-unknown"];
  const { packages } = JSON.parse(execFileSync("cargo", cargo, { cwd: ROOT, maxBuffer: 2 ** 26 }));
  const { manifest_path: manifest } = packages.find(({ name }) => name === "unicode-normalization");
  const source = readFileSync(join(dirname(manifest), "src/tables.rs"), "utf8");
  const tables = source.matchAll(/const (?:CANONICAL|COMPATIBILITY|COMPOSITION)_\w+: &\[(.*)\] = &\[([^\]]*)\]/g);
  return Array.from(tables, ([, type, rows]) => {
    const widths = type.match(/\w+/g).map((name) => WIDTHS[name]);
    const numbers = Array.from(rows.matchAll(/(?:0x|\\u\{)(\w+)/g), ([, digits], at) => {
      const bytes = Buffer.alloc(widths[at % widths.length]);
      bytes.writeUIntLE(Number.parseInt(digits, 16), 0, bytes.length);
      return bytes;
    });
    return Buffer.concat(numbers);
  });
}

/** Returns a program's data segments, each as an `offset` and its `data`. */
export const segments = (module) =>
  Array.from({ length: module.getNumDataSegments() }, (_, at) => {
    const { offset, data } = module.getDataSegmentInfo(module.getDataSegmentByIndex(at));
    return { offset, data: Buffer.from(data) };
  });

/** Returns the constants that can come later, in the same form. A text also has its `path`. */
export function laterConstants(module) {
  const all = segments(module);
  const memory = Buffer.alloc(Math.max(...all.map(({ offset, data }) => offset + data.length)));
  for (const { offset, data } of all) data.copy(memory, offset);
  const candidates = [...FOLDERS.flatMap(texts), ...unicodeTables().map((data) => ({ data }))];
  return candidates
    .filter(({ data }) => data.length >= BYTES_MIN)
    .map((it) => ({ ...it, offset: memory.indexOf(it.data) }))
    .filter(({ offset }) => offset >= 0);
}

/** Returns segments with zeros in place of some constants. */
export function without(all, constants) {
  return all.map(({ offset, data }) => {
    const rest = Buffer.from(data);
    const inside = (address) => Math.min(Math.max(address - offset, 0), rest.length);
    for (const constant of constants)
      rest.fill(0, inside(constant.offset), inside(constant.offset + constant.data.length));
    return { offset, data: rest };
  });
}
