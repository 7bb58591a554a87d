// Tests of pages-address.mjs. A server on 127.0.0.1 replaces GitHub's API.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { test } from "node:test";
import { fileURLToPath } from "node:url";

const SCRIPT = fileURLToPath(new URL("../site/pages-address.mjs", import.meta.url));
const ADDRESS = "https://example.org/course/";
const ON = [200, { build_type: "workflow", html_url: ADDRESS }];
const OFF = [404, { message: "Not Found" }];

/** Runs the step for the commit "tested". `pages` is the API's status and body for the site. */
async function step({ pages, isAfterTests = false, newest = "tested", attempt = 1 }) {
  const answers = {
    "/repos/school/course/pages": pages,
    "/repos/school/course/git/ref/heads/main": [200, { object: { sha: newest } }],
  };
  const server = createServer((request, response) => {
    const [status, body] = request.headers.authorization === "Bearer token" ? answers[request.url] : [401, {}];
    response.writeHead(status).end(JSON.stringify(body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const folder = mkdtempSync(join(tmpdir(), "pages-address-"));
  const env = {
    GITHUB_API_URL: `http://127.0.0.1:${server.address().port}`,
    GITHUB_REPOSITORY: "school/course",
    GITHUB_REF: "refs/heads/main",
    GITHUB_SHA: "tested",
    GITHUB_OUTPUT: join(folder, "output"),
    GITHUB_RUN_ATTEMPT: `${attempt}`,
    GITHUB_TOKEN: "token",
    IS_AFTER_TESTS: isAfterTests ? "true" : "",
  };
  writeFileSync(env.GITHUB_OUTPUT, "");

  const child = spawn(process.execPath, [SCRIPT], { env });
  const [said, [status]] = await Promise.all([text(child.stdout), once(child, "close")]);
  const output = readFileSync(env.GITHUB_OUTPUT, "utf8");

  server.close();
  rmSync(folder, { recursive: true });
  return { status, said, output };
}

test("with Pages on, the step gives the site's address", async () => {
  for (const isAfterTests of [false, true]) {
    assert.deepEqual(await step({ pages: ON, isAfterTests }), { status: 0, said: "", output: `url=${ADDRESS}\n` });
  }
});

test("a teacher is told what to switch on", async () => {
  for (const [pages, problem] of [
    [OFF, /Pages is off/],
    [[200, { build_type: "legacy", html_url: ADDRESS }], /publishes a branch/],
  ]) {
    const { status, said, output } = await step({ pages });
    assert.deepEqual([status, output], [1, ""]);
    assert.match(said, problem);
    assert.match(said, /^::error::.*choose GitHub Actions as the source/);
  }
});

test("a push to a repository without Pages passes, and publishes nothing", async () => {
  const { status, said, output } = await step({ pages: OFF, isAfterTests: true });
  assert.deepEqual([status, output], [0, ""]);
  assert.match(said, /^::notice::.*Pages is off/);
});

test("a failure of the API is not taken for Pages being off", async () => {
  const { status, said } = await step({ pages: [503, {}], isAfterTests: true });
  assert.equal(status, 1);
  assert.match(said, /^::error::.*status 503/);
});

test("after the tests, an outdated commit is not published; by hand it is", async () => {
  const { status, said, output } = await step({ pages: ON, isAfterTests: true, newest: "newer" });
  assert.deepEqual([status, output], [0, ""]);
  assert.match(said, /has a newer one/);
  assert.equal((await step({ pages: ON, newest: "newer" })).output, `url=${ADDRESS}\n`);
});

test("a repeated run publishes only the newest commit", async () => {
  assert.equal((await step({ pages: ON, attempt: 2 })).output, `url=${ADDRESS}\n`);
  const { status, output } = await step({ pages: ON, attempt: 2, newest: "newer" });
  assert.deepEqual([status, output], [1, ""]);
});
