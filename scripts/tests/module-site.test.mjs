// Tests where the npm module looks for the site. A stand-in replaces the built site, so no build is needed.

import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { pathToFileURL } from "node:url";

const root = mkdtempSync(join(tmpdir(), "watercooler-"));
after(() => rmSync(root, { recursive: true }));

writeFileSync(join(root, "package.json"), '{ "type": "module" }');
for (const folder of ["dist", "dist/1.3.0", "dist/gossip.js"]) {
  const write = (name, content) => writeFileSync(join(root, folder, name), content);
  mkdirSync(join(root, folder));
  write("index.html", '<script data-worker="worker.js" data-wasm="empty.wasm"></script>');
  write("worker.js", `export const start = () => () => '{ "folder": "${folder}" }';`);
  write("empty.wasm", "\0asm\x01\0\0\0");
}

async function runAt(path) {
  // The module keeps its first site, so each path needs its own copy.
  const { run } = await import(`../../package/run.mjs?${encodeURIComponent(path)}`);
  return run("", { site: new URL(path, pathToFileURL(`${root}/`)) });
}

test("a file of the site stands for its folder", async () => {
  for (const file of ["index.html", "worker.js", "worker.js?v=2", "empty.wasm"]) {
    assert.deepEqual(await runAt(`dist/${file}`), { folder: "dist" });
  }
});

test("a folder needs no last slash, even if it is named like a file", async () => {
  for (const folder of ["dist", "dist/1.3.0", "dist/gossip.js"]) {
    assert.deepEqual(await runAt(folder), { folder });
    assert.deepEqual(await runAt(`${folder}/`), { folder });
  }
});

test("a missing folder is an error, even inside another site", async () => {
  await assert.rejects(runAt("dist/missing"), /missing/);
  await assert.rejects(runAt("dist/1.4.0"), /1\.4\.0/);
});
