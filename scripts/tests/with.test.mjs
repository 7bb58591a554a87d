// Tests of scripts/with.sh and scripts/serve.sh: tools are downloaded where release archives can be reached, and compiled elsewhere. A
// server on 127.0.0.1 replaces that of the releases, and a small script replaces cargo.

import assert from "node:assert/strict";
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const WITH = fileURLToPath(new URL("../with.sh", import.meta.url));
const SERVE = fileURLToPath(new URL("../serve.sh", import.meta.url));
const TABLE = readFileSync(new URL("../tools.sha256", import.meta.url), "utf8");
const trunk = /^trunk=(\S+)$/m.exec(readFileSync(WITH, "utf8"))[1];
const bindgen = /name = "wasm-bindgen"\nversion = "(.+)"/.exec(
  readFileSync(new URL("../../Cargo.lock", import.meta.url), "utf8"),
)[1];

const script = (path, text) => {
  writeFileSync(path, `#!/bin/sh\n${text}\n`);
  chmodSync(path, 0o755);
};
const sha256 = (bytes) => createHash("sha256").update(bytes).digest("hex");

/** Returns an archive with commands that print their version, in the directory `folder`. */
function archive(home, folder, commands) {
  const root = join(home, "archive");
  mkdirSync(join(root, folder), { recursive: true });
  for (const [name, says] of commands) script(join(root, folder, name), `echo ${says}`);
  return execFileSync("tar", ["-czf", "-", "-C", root, ...commands.map(([name]) => join(folder, name))]);
}

/** The programs that the scripts may use on every system, and those that only Linux or only macOS has. */
const PORTABLE = "awk basename bash cat chmod curl cut dirname env gzip id mkdir mv rm sed sh sleep tar uname".split(
  " ",
);
const SYSTEMS = { Linux: ["flock", "sha256sum"], macOS: ["perl", "shasum"] };

/** Returns the path of a program of this computer; empty if it is missing. */
const pathOf = (name) => spawnSync("sh", ["-c", 'command -v "$1"', "sh", name], { encoding: "utf8" }).stdout.trim();

/** Sets up an environment with only these programs and the portable ones: a home directory, a mock of the release server and of cargo. */
async function machine(programs) {
  const home = mkdtempSync(join(tmpdir(), "with-"));
  const bin = join(home, "bin");
  mkdirSync(bin);
  for (const name of [...PORTABLE, ...programs]) script(join(bin, name), `exec ${pathOf(name)} "$@"`);
  // Logs its arguments and writes the requested command instead of compiling it.
  script(
    join(bin, "cargo"),
    `echo "cargo $*" >>${home}/log
[ "$1" = install ] || exit 0
echo "$CFLAGS" >${home}/cflags
crate=$2 root=
while [ $# -gt 0 ]; do case $1 in --root) root=$2 ;; esac; shift; done
mkdir -p "$root/bin"
case $crate in
  trunk) names=trunk says=${trunk} ;;
  *) names="wasm-bindgen wasm-bindgen-test-runner" says=${bindgen} ;;
esac
for name in $names; do printf '#!/bin/sh\\necho "%s %s"\\n' "$name" "$says" >"$root/bin/$name"; chmod +x "$root/bin/$name"; done`,
  );
  for (const name of ["rustc", "cc"]) script(join(bin, name), "exit 0");
  const files = new Map();
  const asked = [];
  const faults = { stalls: 0 };
  const server = createServer((request, response) => {
    asked.push(request.url.slice(1));
    if (asked.length <= faults.stalls) return response.writeHead(200).write("half");
    const file = request.url === "/" ? "" : files.get(request.url.slice(1));
    response.writeHead(file === undefined ? 404 : 200).end(file);
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const checksums = join(home, "checksums");
  writeFileSync(checksums, "");
  const publish = (path, bytes, sum = sha256(bytes)) => {
    files.set(path, bytes);
    writeFileSync(checksums, `${readFileSync(checksums, "utf8")}${sum}  ${path}\n`);
  };
  const start = async (program, given, more = {}, heard = () => {}) => {
    const env = {
      HOME: home,
      PATH: bin,
      WATERCOOLER_CACHE: join(home, "cache"),
      WATERCOOLER_RELEASES: `http://127.0.0.1:${server.address().port}`,
      WATERCOOLER_CHECKSUMS: checksums,
      ...more,
    };
    const child = spawn(program, given, { env });
    let [out, said] = ["", ""];
    child.stdout.on("data", (text) => (out += text));
    child.stderr.on("data", (text) => heard((said += text)));
    const code = await new Promise((done) => child.on("close", done));
    return { code, out, said, compiled: existsSync(join(home, "log")) ? readFileSync(join(home, "log"), "utf8") : "" };
  };
  const run = (tools, more, heard) =>
    start(WITH, [...tools, "--", "sh", "-c", "trunk --version; wasm-bindgen --version; true"], more, heard);
  const close = () => {
    server.close();
    rmSync(home, { recursive: true });
  };
  return { home, bin, asked, faults, publish, start, run, close };
}

const kind = (libc) =>
  `${process.arch === "arm64" ? "aarch64" : "x86_64"}-${process.platform === "darwin" ? "apple-darwin" : `unknown-linux-${libc}`}`;
const TRUNK = `trunk-rs/trunk/releases/download/v${trunk}/trunk-${kind("gnu")}.tar.gz`;
const folder = `wasm-bindgen-${bindgen}-${kind("musl")}`;
const BINDGEN = `wasm-bindgen/wasm-bindgen/releases/download/${bindgen}/${folder}.tar.gz`;
const trunks = ({ home }) => archive(home, "", [["trunk", `trunk ${trunk}`]]);

/** Replaces Rust with one that lacks its target and its checkers, and a rustup that fails if another is running, like the real one. */
function bareRust({ home, bin }, meanwhile = "true") {
  script(join(bin, "rustc"), `echo ${home}/target`);
  script(
    join(bin, "rustup"),
    `mkdir ${home}/rustup || { echo "could not rename downloaded file" >&2; mkdir ${home}/came; exit 1; }
echo "rustup $*" >>${home}/log
${meanwhile}
mkdir "${home}/$1"
rm -r ${home}/rustup`,
  );
}

const TESTS = {
  "a tool with checksums has them for every supported target, at the required version": async () => {
    const paths = TABLE.trimEnd()
      .split("\n")
      .map((line) => /^[0-9a-f]{64} {2}(\S+)$/.exec(line)[1]);
    const kinds = ["x86_64-unknown-linux", "aarch64-unknown-linux", "x86_64-apple-darwin", "aarch64-apple-darwin"];
    assert.deepEqual(paths, [
      ...kinds.map(
        (kind) => `trunk-rs/trunk/releases/download/v${trunk}/trunk-${kind.replace(/linux$/, "linux-gnu")}.tar.gz`,
      ),
      ...(TABLE.includes("wasm-bindgen") ? kinds : []).map(
        (kind) =>
          `wasm-bindgen/wasm-bindgen/releases/download/${bindgen}/wasm-bindgen-${bindgen}-${kind.replace(/linux$/, "linux-musl")}.tar.gz`,
      ),
    ]);
  },
  "a download that stalls is tried again": async (one) => {
    one.publish(TRUNK, trunks(one));
    one.faults.stalls = 1;
    const { code, compiled } = await one.run(["trunk"]);
    assert.deepEqual([code, compiled, one.asked], [0, "", [TRUNK, TRUNK]]);
  },
  "only GCC 16 and later get the macro that libdeflate needs": async (one) => {
    for (const [version, flags] of [
      [15, ""],
      [16, "-D__EVEX512__"],
    ]) {
      script(join(one.bin, "cc"), `echo "#define __GNUC__ ${version}"`);
      await one.run(["trunk"], { WATERCOOLER_CACHE: join(one.home, `cache-${version}`) });
      assert.equal(readFileSync(join(one.home, "cflags"), "utf8").trim(), flags);
    }
  },
  "an available archive is downloaded, used and cached; nothing is compiled": async (one) => {
    one.publish(TRUNK, trunks(one));
    one.publish(
      BINDGEN,
      archive(one.home, folder, [
        ["wasm-bindgen", `wasm-bindgen ${bindgen}`],
        ["wasm-bindgen-test-runner", `runner ${bindgen}`],
      ]),
    );
    const first = await one.run(["trunk", "wasm_bindgen"]);
    assert.deepEqual(
      [first.code, first.out, first.compiled],
      [0, `trunk ${trunk}\nwasm-bindgen ${bindgen}\n`, ""],
      first.said,
    );
    assert.match(first.said, /fetching trunk-.* from http:/);
    assert.deepEqual(one.asked, [TRUNK, BINDGEN]);
    const again = await one.run(["trunk", "wasm_bindgen"]);
    assert.deepEqual([again.out, again.said, one.asked.length], [first.out, "", 2]);
  },
  "a tool that cannot be downloaded is compiled, with a message": async (one) => {
    one.publish(TRUNK, trunks(one));
    const { code, out, said, compiled } = await one.run(["trunk", "wasm_bindgen"], {
      WATERCOOLER_RELEASES: "http://127.0.0.1:9",
    });
    assert.deepEqual([code, out], [0, `trunk ${trunk}\nwasm-bindgen ${bindgen}\n`], said);
    assert.match(said, /trunk-.* could not be downloaded\n.*compiling trunk .*\n.*compiled trunk in \d+ s/);
    assert.match(compiled, /^cargo install trunk --version .*\ncargo install wasm-bindgen-cli /);
  },
  "an archive with a wrong checksum is never unpacked": async (one) => {
    one.publish(TRUNK, archive(one.home, "", [["trunk", "trunk 9.9.9"]]), sha256("the original archive"));
    const { out, said, compiled } = await one.run(["trunk"]);
    assert.ok(out.startsWith(`trunk ${trunk}\n`), out);
    assert.match(said, /trunk-.* does not match its checksum in .*discarded/);
    assert.match(compiled, /^cargo install trunk /);
  },
  "a downloaded tool that does not run is not used": async (one) => {
    one.publish(TRUNK, archive(one.home, "", [["trunk", "; exit 1"]]));
    const { said, compiled } = await one.run(["trunk"]);
    assert.match(said, /trunk-.* does not run here/);
    assert.match(compiled, /^cargo install trunk /);
  },
  "micromamba is used if it is installed; if its tool does not run, the tool is compiled": async (one) => {
    const micromamba = (says) =>
      script(
        join(one.bin, "micromamba"),
        `while [ $# -gt 0 ]; do case $1 in --prefix) root=$2 ;; esac; shift; done
mkdir -p "$root/bin"; printf '#!/bin/sh\\necho "${says}"\\n' >"$root/bin/trunk"; chmod +x "$root/bin/trunk"`,
      );
    micromamba("trunk 0.0.1");
    const other = await one.run(["trunk"]);
    assert.match(other.compiled, /^cargo install trunk /, other.said);
    rmSync(join(one.home, "cache"), { recursive: true });
    rmSync(join(one.home, "log"));
    micromamba(`trunk ${trunk}`);
    const { out, said, compiled } = await one.run(["trunk"]);
    assert.deepEqual([out.split("\n")[0], compiled], [`trunk ${trunk}`, ""], said);
  },
  "cargo-binstall is used for a tool without a checksum; if it fails, the tool is compiled": async (one) => {
    script(join(one.bin, "cargo-binstall"), `echo "binstall $*" >>${one.home}/log; exit 1`);
    const { code, compiled } = await one.run(["trunk"]);
    assert.equal(code, 0);
    assert.match(compiled, new RegExp(`^binstall trunk@${trunk} --no-confirm .*\\ncargo install trunk `));
    script(
      join(one.bin, "cargo-binstall"),
      `while [ $# -gt 0 ]; do case $1 in --root) root=$2 ;; esac; shift; done
mkdir -p "$root/bin"
for name in wasm-bindgen wasm-bindgen-test-runner; do
  printf '#!/bin/sh\\necho "x ${bindgen}"\\n' >"$root/bin/$name"; chmod +x "$root/bin/$name"
done`,
    );
    const other = await one.run(["wasm_bindgen"]);
    assert.match(other.out, new RegExp(`x ${bindgen}`), other.said);
    assert.doesNotMatch(other.compiled, /wasm-bindgen-cli/);
  },
  "installations of Debian's packages take turns": async (one) => {
    // Like the real one, it fails if another is running. The first goes on only when the second has come.
    script(
      join(one.bin, "apt-get"),
      `mkdir ${one.home}/apt || { echo "Could not get lock" >&2; mkdir ${one.home}/came; exit 100; }
until [ -d ${one.home}/came ]; do sleep 0.05; done
for name in "$@"; do
  case $name in shellcheck | firefox-esr) printf '#!/bin/sh\\necho 1.0' >${one.bin}/$name; chmod +x ${one.bin}/$name ;; esac
done
rm -r ${one.home}/apt`,
    );
    for (const name of ["sudo", "setsid"]) script(join(one.bin, name), '[ "$1" != --wait ] || shift; exec "$@"');
    const heard = (text) => /waiting for apt/.test(text) && mkdirSync(join(one.home, "came"), { recursive: true });
    const both = await Promise.all(["shellcheck", "firefox"].map((tool) => one.run([tool], {}, heard)));
    for (const { code, said } of both) assert.equal(code, 0, said);
  },
  "additions to Rust take turns": async (one) => {
    bareRust(one, `until [ -d ${one.home}/came ]; do sleep 0.05; done`);
    script(join(one.bin, "cargo"), `[ -d ${one.home}/component ]`);
    const heard = (text) => /waiting for rustup/.test(text) && mkdirSync(join(one.home, "came"), { recursive: true });
    const both = await Promise.all(["wasm32", "checkers"].map((tool) => one.run([tool], {}, heard)));
    for (const { code, said } of both) assert.equal(code, 0, said);
  },
  "the first make serve adds the target before it compiles, and names its steps": async (one) => {
    bareRust(one);
    // It must not need a lock.
    for (const name of ["flock", "perl"]) rmSync(join(one.bin, name), { force: true });
    // Nothing can listen on port 0, and the mock of Trunk ends at once.
    const { code, out, said, compiled } = await one.start(SERVE, ["0"]);
    assert.equal(code, 0, said);
    assert.deepEqual(compiled.match(/^rustup .*/gm), ["rustup target add wasm32-unknown-unknown"]);
    assert.match(compiled, /^rustup [^]*cargo build /);
    assert.match(out, /step 1 of 3[^]*step 2 of 3[^]*step 3 of 3[^]*trunk \d/);
  },
  "make serve stops at once if the page does not compile, and ends the compilers of its tools": async (one) => {
    bareRust(one);
    // The compiler of a tool would never end by itself, and keeps the output open.
    script(
      join(one.bin, "cargo"),
      `if [ "$1" = install ]; then mkdir ${one.home}/compiling; sh -c 'while sleep 0.05; do :; done'; fi
until [ -d ${one.home}/compiling ]; do sleep 0.05; done
exit 101`,
    );
    const { code, said } = await one.start(SERVE, ["0"]);
    assert.equal(code, 1);
    assert.match(said, /Node.js is missing[^]*the page could not be compiled/);
  },
  "a second make serve is refused a port that the first is about to use": async (one) => {
    bareRust(one, `until [ -d ${one.home}/came ]; do sleep 0.05; done`);
    let second;
    const startSecond = () => one.start(SERVE, ["0"]).finally(() => mkdirSync(join(one.home, "came")));
    const first = await one.start(SERVE, ["0"], {}, () => (second ??= startSecond()));
    const { code, said } = await second;
    assert.deepEqual([first.code, code], [0, 1]);
    assert.match(said, /another 'make serve' is about to use port 0/);
  },
  "without Debian's package of Firefox, the message says what to install on Ubuntu": async (one) => {
    script(join(one.bin, "apt-get"), "exit 100");
    for (const name of ["sudo", "setsid"]) script(join(one.bin, name), '[ "$1" != --wait ] || shift; exec "$@"');
    const { code, said } = await one.run(["firefox"]);
    assert.equal(code, 1);
    assert.match(said, /Ubuntu has no package firefox-esr: install /);
  },
  "cargo-binstall is not used if the server cannot be reached": async (one) => {
    script(join(one.bin, "cargo-binstall"), `echo "binstall $*" >>${one.home}/log; exit 1`);
    const { compiled } = await one.run(["trunk"], { WATERCOOLER_RELEASES: "http://127.0.0.1:9" });
    assert.match(compiled, /^cargo install trunk /);
  },
};

const counts = { passed: 0, failed: 0 };
for (const [system, programs] of Object.entries(SYSTEMS)) {
  const missing = programs.filter((name) => !pathOf(name));
  if (missing.length > 0) {
    console.log(`skipped tools as on ${system}: this computer lacks ${missing.join(" and ")}`);
    continue;
  }
  for (const [name, test] of Object.entries(TESTS)) {
    const one = await machine(programs);
    try {
      await test(one);
      counts.passed += 1;
      console.log(`ok      tools as on ${system}: ${name}`);
    } catch (error) {
      counts.failed += 1;
      console.log(
        `not ok  tools as on ${system}: ${name}\n${(error.stack ?? String(error)).replace(/^/gm, "        ")}`,
      );
    }
    one.close();
  }
}
console.log(`tools: ${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed > 0 || counts.passed === 0 ? 1 : 0;
