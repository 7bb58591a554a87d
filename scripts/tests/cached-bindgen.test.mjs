// Tests of scripts/cached/wasm-bindgen. A small script replaces the real program.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

test("wasm-bindgen runs again only if its input, its output or its arguments differ", (t) => {
  const cwd = mkdtempSync(join(tmpdir(), "bindgen-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  mkdirSync(join(cwd, "out"));
  writeFileSync(join(cwd, "wasm-bindgen"), "#!/bin/sh\ncp in.wasm out/a.wasm; touch out/a.js; echo ran\n", {
    mode: 0o755,
  });
  const PATH = [fileURLToPath(new URL("../cached", import.meta.url)), cwd, process.env.PATH].join(":");
  const runs = (...more) =>
    execFileSync("wasm-bindgen", ["--out-dir=out", "in.wasm", ...more], { cwd, env: { PATH } }).length > 0;

  for (const [file, text] of [
    ["in.wasm", "one"],
    ["in.wasm", "two"],
    ["out/a.wasm", "of another build"],
  ]) {
    writeFileSync(join(cwd, file), text);
    assert.deepEqual([runs(), runs()], [true, false], text);
  }
  assert.ok(runs("--keep-debug"));
});
