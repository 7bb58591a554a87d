// Tests the npm module in Node.js. A stand-in replaces the built program, so no build is needed.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath, pathToFileURL } from "node:url";
import { buildSync } from "../../editor/node_modules/esbuild/lib/main.js";
import { run } from "../../package/run.mjs";

const PROJECT = fileURLToPath(new URL("../../", import.meta.url));
const root = mkdtempSync(join(tmpdir(), "watercooler-"));
after(() => rmSync(root, { recursive: true }));

/**
 * Makes a site whose program holds one order, as the real one does. It answers with its folder, and with the commands if there are any.
 * @param {string} folder
 */
function makeSite(folder) {
  const write = (name, content) => writeFileSync(join(root, folder, name), content);
  mkdirSync(join(root, folder));
  copyFileSync(join(PROJECT, "static/worker.js"), join(root, folder, "worker.js"));
  write("index.html", '<script data-worker="worker.js" data-js="program.js" data-wasm="empty.wasm"></script>');
  write("empty.wasm", "\0asm\x01\0\0\0");
  write(
    "program.js",
    `let commands;
    export default async () => {};
    export const order = (text) => void (commands = text.slice("run\\n".length) || undefined);
    export const make = () => JSON.stringify({ folder: "${folder}", commands });`,
  );
}

writeFileSync(join(root, "package.json"), '{ "type": "module" }');
for (const folder of ["dist", "dist/1.3.0", "dist/gossip.js"]) makeSite(folder);

const runAt = (path, commands = "") => run(commands, { site: new URL(path, pathToFileURL(`${root}/`)) });

test("simultaneous calls each return their own run", async () => {
  const given = ["new 3", "new 5", "new 8"];
  const summaries = await Promise.all(given.map((commands) => runAt("dist", commands)));
  const answered = summaries.map(({ commands }) => commands);
  assert.deepEqual(answered, given);
});

test("a wrong site spoils no later call, not even one for the same folder", async () => {
  await assert.rejects(runAt("later"), /later/);
  assert.deepEqual(await runAt("dist"), { folder: "dist" });
  makeSite("later");
  assert.deepEqual(await runAt("later"), { folder: "later" });
});

test("a folder with another page is named", async () => {
  mkdirSync(join(root, "app"));
  writeFileSync(join(root, "app/index.html"), "<title>An app</title>");
  await assert.rejects(runAt("app"), /app\/ has another page/);
});

test("a bundle builds for browsers and for Node.js, and runs", () => {
  const runBundle = (platform, format, options) => {
    const contents = `import { run } from "watercooler";
      run("new 3", ${JSON.stringify(options)}).then(({ commands }) => commands, ({ message }) => message).then(console.log);`;
    const outfile = join(root, format === "esm" ? "bundle.mjs" : "bundle.cjs");
    const stdin = { contents, resolveDir: PROJECT };
    buildSync({ stdin, outfile, platform, format, bundle: true, minify: true, logLevel: "error" });
    return execFileSync(process.execPath, [outfile], { cwd: root, encoding: "utf8" });
  };
  for (const platform of ["browser", "node"]) {
    for (const format of ["esm", "iife", "cjs"]) assert.equal(runBundle(platform, format, { site: "dist" }), "new 3\n");
  }
  assert.match(runBundle("browser", "iife", {}), /A bundle does not know where the site is/);
});

test("each entry declares what it exports, and only the element needs the DOM", () => {
  const read = (path) => readFileSync(join(PROJECT, path), "utf8");
  const functions = (path) => [...read(path).matchAll(/^export (?:async )?function (\w+)/gm)].map(([, name]) => name);
  const { exports } = JSON.parse(read("package.json"));
  for (const entry of [exports["."], exports["./element"]]) {
    assert.deepEqual(functions(entry.types), functions(entry.default));
  }
  assert.doesNotMatch(read(exports["."].types).replaceAll(/\/\*.*?\*\//gs, ""), /HTML|URL/);
});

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
