// Tests of cached-target.sh, with a small package in several clones.

import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";

const SCRIPT = fileURLToPath(new URL("../cached-target.sh", import.meta.url));
const root = mkdtempSync(join(tmpdir(), "cached-target-"));
after(() => rmSync(root, { recursive: true }));

function writePackage(folder, manifest, file, code) {
  const path = join(root, folder);
  mkdirSync(join(path, "src"), { recursive: true });
  writeFileSync(join(path, "Cargo.toml"), `[package]\n${manifest}`);
  writeFileSync(join(path, "src", file), code);
  // Older than any build.
  utimesSync(join(path, "src", file), 1, 1);
  return path;
}
writePackage("dependency", 'name = "dependency"', "lib.rs", "");

function clone(word) {
  const manifest = 'name = "ours"\n[dependencies]\ndependency = { path = "../dependency" }';
  const cwd = writePackage(word, manifest, "main.rs", `fn main() { print!("${word}"); }`);
  execFileSync("sh", ["-c", "git init -q && git add ."], { cwd });
  return cwd;
}

const env = {
  ...process.env,
  WATERCOOLER_CACHE: join(root, "cache"),
  CARGO_TARGET_DIR: "target",
  CARGO_TERM_COLOR: "never",
};
const run = (cwd, ...command) => spawnSync(SCRIPT, command, { cwd, env, encoding: "utf8" });

test("a second clone builds its own code, and no dependency", () => {
  const [first, second] = ["first", "second"].map((word) => run(clone(word), "cargo", "run", "--offline"));

  assert.deepEqual([first.stdout, second.stdout], ["first", "second"]);
  assert.match(first.stderr, /Compiling dependency/);
  assert.doesNotMatch(second.stderr, /Compiling dependency/);
});

test("a failure keeps its status, and leaves no link", () => {
  const cwd = clone("failing");

  assert.equal(run(cwd, "sh", "-c", "test -L target && exit 3").status, 3);
  assert.ok(!existsSync(join(cwd, "target")));
});

test("a run builds in its clone while another has the cache", () => {
  const inner = ["sh", "-c", 'cd "$1" && "$2" test ! -L target', "sh", clone("inner"), SCRIPT];

  assert.equal(run(clone("outer"), ...inner).status, 0);
});
