// `make test-packages`: tests the packages in a folder outside the clone, as their users have them: the npm package, the
// command with the page in it, the command and the library from a git URL, and `trunk serve` in a clone. Needs the built site in dist/. An
// argument picks tests by name.

import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const TARGET = process.env.CARGO_TARGET_DIR ?? join(ROOT, "target");
/** A repository with the files as they are now. */
const SOURCE = join(TARGET, "packages");
const GIT = `file://${SOURCE}`;

/** The profile `dev` of Cargo.toml, which a crate elsewhere does not read. With it, the dependencies are those that the tests compiled. */
const DEV_PROFILE = ["debug=false", 'lto="off"', "package.rhai.opt-level=3"].flatMap((setting) => [
  "--config",
  `profile.dev.${setting}`,
]);

const folder = mkdtempSync(join(tmpdir(), "watercooler-packages-"));
/** Runs a program in a folder and returns what it prints. All builds share the compiled dependencies. */
const run = (cwd, program, ...given) => {
  // The seed is that of .cargo/config.toml, which folders elsewhere do not read: with another one, dependencies are compiled again.
  const env = { ...process.env, CARGO_TARGET_DIR: TARGET, CONST_RANDOM_SEED: "watercooler" };
  // The same files then give the same commit, which is not compiled again.
  env.GIT_AUTHOR_DATE = env.GIT_COMMITTER_DATE = "2026-01-01T00:00Z";
  return execFileSync(program, given, { cwd, env, encoding: "utf8", stdio: ["ignore", "pipe", "inherit"] });
};

function makeRepository() {
  const isLeftOut = /^(target|dist|e2e\/out|\.git|(.*\/)?node_modules)$/;
  rmSync(SOURCE, { recursive: true, force: true });
  for (const name of readdirSync(ROOT).filter((name) => !isLeftOut.test(name))) {
    cpSync(join(ROOT, name), join(SOURCE, name), {
      recursive: true,
      // Cargo then takes the page as it was compiled from the originals.
      preserveTimestamps: true,
      filter: (path) => !isLeftOut.test(relative(ROOT, path)),
    });
  }
  const git = (...given) =>
    run(
      SOURCE,
      "git",
      "-c",
      "user.name=test",
      "-c",
      "user.email=test@localhost",
      "-c",
      "commit.gpgsign=false",
      ...given,
    );
  git("init", "--quiet");
  git("add", "--all");
  git("commit", "--quiet", "--message", "Files");
}

/** Returns a port on which nothing listens. */
async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Waits until a server answers. Trunk prints its address before it listens there. */
async function untilListening(server, address) {
  const ASK_AGAIN_MS = 50;
  for (;;) {
    try {
      return await fetch(address, { method: "HEAD" });
    } catch (error) {
      const hasEnded = server.exitCode !== null || server.signalCode !== null;
      if (hasEnded || error.cause?.code !== "ECONNREFUSED") throw error;
      await sleep(ASK_AGAIN_MS);
    }
  }
}

/** Starts a server in a folder, calls `use` with the address that it prints, and ends it. */
async function whileServing(cwd, program, given, use) {
  const env = { ...process.env, CARGO_TARGET_DIR: TARGET };
  const server = spawn(program, given, { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  try {
    const address = await new Promise((found, fail) => {
      let text = "";
      const read = (part) => {
        text += part;
        const url = text.match(/http:\/\/127\.0\.0\.1:\d+\//);
        if (url) found(url[0]);
      };
      server.stdout.on("data", read);
      server.stderr.on("data", read);
      server.on("exit", () => fail(new Error(`It ended: ${text}`)));
    });
    await untilListening(server, address);
    await use(address);
  } finally {
    server.kill();
  }
}

const tests = {
  "the npm package runs scenarios"() {
    const name = run(ROOT, "npm", "pack", "--silent", "--pack-destination", folder).trim();
    const project = join(folder, "project");
    mkdirSync(project);
    writeFileSync(join(project, "package.json"), '{ "private": true, "type": "module" }');
    run(project, "npm", "install", "--silent", "--offline", "--no-audit", "--no-fund", join(folder, name));
    writeFileSync(
      join(project, "index.js"),
      'import { run } from "watercooler"; console.log(JSON.stringify(await run("new 12; run until converged")));',
    );
    const summary = JSON.parse(run(project, process.execPath, "index.js"));
    assert.equal(summary.nodes, 12, JSON.stringify(summary));

    const packed = (file) => readFileSync(join(project, "node_modules/watercooler/package", file), "utf8");
    for (const stem of ["element", "run"]) assert.equal(packed(`${stem}.js`), packed(`${stem}.mjs`));
  },

  async "the command can be installed from a git URL, and serves the page that was packed into it"() {
    const site = join(TARGET, "packages.tar");
    run(ROOT, "tar", "--format=ustar", "-cf", site, "-C", "dist", ".");
    // The same site is not compiled in again.
    const { mtime } = statSync(join(ROOT, "dist/index.html"));
    utimesSync(site, mtime, mtime);
    process.env.WATERCOOLER_SITE = site;
    run(
      folder,
      "cargo",
      "install",
      "--quiet",
      ...DEV_PROFILE,
      "--git",
      GIT,
      "--root",
      folder,
      "--debug",
      "--locked",
      "--features",
      "site",
    );
    delete process.env.WATERCOOLER_SITE;
    const command = join(folder, "bin/watercooler");
    assert.match(run(folder, command, "run", "first-rumor"), /nodes +5/);
    await whileServing(folder, command, ["serve", "--port", "0"], async (address) => {
      const page = await fetch(address);
      assert.ok((await page.text()).includes(" data-rest="), "the released page");
    });
  },

  async "trunk serve in a fresh clone of the git repository gives the page with its editor and its manual"() {
    await whileServing(SOURCE, "trunk", ["serve", "--port", `${await freePort()}`], async (address) => {
      // Trunk answers a path that it does not know with the page.
      const parts = { "": 'rel="help"', "editor.js": "customElements.define", "manual-tour.html": "A tour in ten" };
      for (const [path, part] of Object.entries(parts)) {
        assert.ok((await (await fetch(address + path)).text()).includes(part), `${path} has ${part}`);
      }
    });
  },

  "a crate elsewhere gets the library from a git URL, and runs a protocol of its own"() {
    const crate = join(folder, "crate");
    mkdirSync(join(crate, "src"), { recursive: true });
    const manifest = `[package]\nname = "mine"\nedition = "2024"\n\n[dependencies]\nwatercooler = { git = "${GIT}" }\n`;
    writeFileSync(join(crate, "Cargo.toml"), manifest);
    copyFileSync(join(ROOT, "examples/own_protocol.rs"), join(crate, "src/main.rs"));
    // The same versions, so that nothing is compiled again.
    copyFileSync(join(ROOT, "Cargo.lock"), join(crate, "Cargo.lock"));
    assert.ok(run(crate, "cargo", "run", "--quiet", ...DEV_PROFILE).length > 0);
  },
};

try {
  makeRepository();
  for (const [name, test] of Object.entries(tests).filter(([name]) => name.includes(process.argv[2] ?? ""))) {
    const began = Date.now();
    await test();
    console.log(`ok  ${name} (${((Date.now() - began) / 1000).toFixed(0)} s)`);
  }
} finally {
  for (const made of [folder, SOURCE]) rmSync(made, { recursive: true, force: true });
}
