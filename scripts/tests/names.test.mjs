// `make tools`: tests the names of the released files (names.mjs) on a small site.

import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { nameByContent } from "../site/names.mjs";

const folder = mkdtempSync(join(tmpdir(), "watercooler-names-"));
try {
  // Trunk leaves out zeros at the beginning of a checksum: here it has 15 digits.
  const files = {
    "index.html": '<script src="./app-6cceecf77f1cd6a.js"></script>',
    "app-6cceecf77f1cd6a.js": 'load("./app-6cceecf77f1cd6a_bg.wasm")',
    "app-6cceecf77f1cd6a_bg.wasm": "",
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  nameByContent(pathToFileURL(`${folder}/`));
  const [program, script, page] = readdirSync(folder).sort(
    (a, b) => a.endsWith("html") - b.endsWith("html") || a.endsWith("js") - b.endsWith("js"),
  );
  assert.match(program, /^app-[0-9a-f]{16}_bg\.wasm$/);
  assert.match(script, /^app-[0-9a-f]{16}\.js$/);
  assert.ok(readFileSync(join(folder, page), "utf8").includes(`./${script}`));
  assert.ok(readFileSync(join(folder, script), "utf8").includes(`./${program}`));
  console.log("ok  names of released files");
} finally {
  rmSync(folder, { recursive: true });
}
