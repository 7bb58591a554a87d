// Updates of the site: cached pages of the previous version, and pages that are open meanwhile.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { nameByContent } from "../../scripts/site/names.mjs";
import { test } from "../support/harness.mjs";
import { becomes, open } from "../support/page.mjs";

const DIST = new URL("../../dist/", import.meta.url);

const RELEASED_WORKER = readFileSync(
  new URL("../../tests/released/service-workers/d166828/offline.js", import.meta.url),
);

/** The caching headers of GitHub Pages. */
const KEPT = { "last-modified": new Date("2020-02-02").toUTCString(), etag: '"5e36"', "cache-control": "max-age=600" };

/** Changes to each kind of file in the next version. The scripts of different versions do not work together. */
const CHANGES = {
  ".css": (file) => Buffer.concat([file, Buffer.from("/* */")]),
  ".js": (file) => Buffer.from(file.toString().replace(/\bwatercooler\.stopped\b/g, "watercooler.hasStopped")),
  // An empty custom section named "a".
  ".wasm": (file) => Buffer.concat([file, Buffer.from([0, 2, 1, 97])]),
};

function nextVersion() {
  const folder = mkdtempSync(join(tmpdir(), "watercooler-next-"));
  const site = pathToFileURL(`${folder}/`);
  const isUnnamed = (path) => /[/\\](boot|stopped|offline)\.js$|\.bin$/.test(path);
  cpSync(DIST, site, { recursive: true, filter: (path) => !isUnnamed(path) });
  for (const file of readdirSync(site)) {
    const path = new URL(file, site);
    const change = CHANGES[extname(file)];
    if (change) writeFileSync(path, change(readFileSync(path)));
  }
  nameByContent(site);
  cpSync(new URL("offline.js", DIST), new URL("offline.js", site));
  return { dist: `${folder}/`, remove: () => rmSync(folder, { recursive: true }) };
}

/** Adds a test on a site that can be updated; the rules are those of `serve`. */
function testUpdate(name, rules, act) {
  test(`update: ${name}`, async ({ newPage, serve }) => {
    const next = nextVersion();
    try {
      const site = await serve(rules);
      await act({ newPage, site, rules, update: () => (site.dist = next.dist) });
    } finally {
      next.remove();
    }
  });
}

/** Waits for the app; returns an address that differs between versions. */
async function version(page) {
  await page.locator("#app > .app").waitFor();
  await page.locator("#loading").waitFor({ state: "detached" });
  return page.evaluate(() => document.getElementById("boot").src);
}

/** Leaves the site and returns. */
async function comeBack(page, site) {
  await page.goto("about:blank");
  await page.goto(site.url, { waitUntil: "commit" });
}

/** Returns the number of versions that the service worker has stored whole. */
const storedVersions = (page, site) =>
  page.evaluate(async (url) => {
    const versions = (await caches.keys()).map(async (name) => (await caches.open(name)).match(url));
    return (await Promise.all(versions)).filter(Boolean).length;
  }, site.url);

const isReloaded = (page) => page.evaluate(() => performance.getEntriesByType("navigation")[0].type === "reload");

testUpdate(
  "a returning visitor gets a page that works",
  [
    { match: /./, headers: KEPT },
    // Chromium's cache in memory, which these tests use, keeps no response of more than 6.25 MiB.
    { match: /\.wasm$/, gzip: true },
  ],
  async ({ newPage, site, update }) => {
    const page = await newPage({ site, path: null });
    const asked = [];
    // The update removes the files, so the answers must have arrived, too.
    page.on("requestfinished", (request) => asked.push(request.url().replace(site.url, "")));
    await page.goto(site.url);
    const before = await version(page);
    await becomes(() => asked.some((name) => name.startsWith("worker-")), true, "the last answer");
    assert.deepEqual(
      asked.filter((name) => !/-[0-9a-f]{16}[^/]*$/.test(name)),
      [""],
      "every other name changes with its content",
    );
    update();
    await comeBack(page, site);
    await version(page);
    await page.reload();
    assert.notEqual(await version(page), before);
  },
);

for (const [what, match] of [
  ["its scripts", /\.js$/],
  ["its program", /\.wasm$/],
]) {
  const rules = [
    { match: /./, headers: KEPT },
    { match, headers: { "cache-control": "no-store" } },
  ];
  testUpdate(`a cached page without ${what} reloads itself`, rules, async ({ newPage, site, update }) => {
    const page = await open(newPage, { site, path: "", allow: [/404|MIME|Failed to fetch/] });
    const before = await version(page);
    update();
    await comeBack(page, site);
    await becomes(() => isReloaded(page), true);
    assert.notEqual(await version(page), before);
  });
}

test("update: where the host sends its page for a missing loader, the page reloads once, and says so", async ({
  newPage,
  serve,
}) => {
  const site = await serve([{ match: /boot-\w+\.js$/, file: (path) => path.replace(/boot.*/, "") }]);
  const page = await newPage({ site, allow: [/^$|SyntaxError/] });
  await page.getByText("A part of Watercooler is missing.").waitFor();
  assert.ok(await isReloaded(page));
  assert.equal(await page.getByRole("alertdialog").count(), 0);
});

testUpdate(
  "two workers that store a release at once keep the one before",
  [],
  async ({ newPage, site, update, rules }) => {
    rules.push({ match: /offline\.js$/, body: RELEASED_WORKER });
    const page = await newPage({ site, isKept: true });
    const first = await version(page);
    await page.waitForFunction(() => navigator.serviceWorker.controller);

    // Both workers wait halfway for a page of the manual.
    const waiting = [];
    rules[0] = {
      match: /manual-glossary/,
      get hold() {
        return new Promise((resolve) => waiting.push(resolve));
      },
      headers: { "cache-control": "no-store" },
    };
    update();
    await page.reload();
    await version(page);
    await page.evaluate(async () => void (await navigator.serviceWorker.getRegistration()).update());
    await becomes(() => waiting.length, 2);
    rules.pop();
    for (const release of waiting) release();

    await becomes(
      () => page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration()).waiting)),
      true,
    );
    await becomes(() => page.evaluate(async () => (await caches.keys()).length), 2);
    await becomes(() => storedVersions(page, site), 2);
    assert.ok(await page.evaluate(async (url) => Boolean(await caches.match(url)), first));
  },
);

test("update: a page without its files says so, and reloads only once", async ({ newPage, serve }) => {
  let release;
  const site = await serve([
    { match: /stopped-\w+\.js$/, status: 404 },
    { match: /\.wasm$/, hold: new Promise((resolve) => (release = resolve)) },
  ]);
  // The reload can interrupt the first download.
  const page = await newPage({ site, allow: [/404/, /Failed to fetch/] });
  const sentence = page.getByText(/^A part of Watercooler is missing\. The host answers with status 404 for \S+\.js/);
  await sentence.waitFor();
  // The program arrives after the sentence has replaced its progress bar.
  release();
  await page.waitForFunction(() => performance.getEntriesByType("resource").some(({ name }) => name.endsWith(".wasm")));
  assert.ok(await sentence.isVisible());
});

test("update: the service worker of 0.6.0 stores the new page in one visit", async ({ newPage, serve }) => {
  const worker = readFileSync(new URL("../../tests/released/service-workers/772b2d2/offline.js", import.meta.url));
  const oldPage = `<link rel="icon" href="data:,"><script data-rest="x">navigator.serviceWorker.register("offline.js")</script>`;
  // The old worker stays, as it does until the browser looks for a new one.
  const rules = [
    { match: /offline\.js$/, body: worker },
    { match: /\/$/, body: oldPage },
  ];
  const site = await serve(rules);
  const page = await newPage({ site, isKept: true, allow: [/ERR_CONNECTION_REFUSED/] });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.equal(await storedVersions(page, site), 1);

  rules.pop();
  await page.reload();
  const deployed = await version(page);
  await becomes(() => storedVersions(page, site), 2);

  site.close();
  await comeBack(page, site);
  assert.equal(await version(page), deployed);
});

testUpdate(
  "without a connection, the last version opens, and an open page keeps its files",
  [],
  async ({ newPage, site, update }) => {
    const page = await newPage({ site, isKept: true, allow: [/ERR_CONNECTION_REFUSED/] });
    const first = await version(page);
    const stored = () => storedVersions(page, site);
    await becomes(stored, 1);
    update();
    const late = () => page.evaluate(async () => (await fetch(document.getElementById("boot").dataset.worker)).ok);
    assert.ok(await late(), "the server no longer has this file");
    await page.reload();
    const second = await version(page);
    assert.notEqual(second, first);
    await becomes(stored, 2);
    site.close();
    await page.reload();
    assert.equal(await version(page), second);
    assert.ok(await late());
  },
);

testUpdate("the live figures store a new version too", [], async ({ newPage, site, update }) => {
  const page = await newPage({ site, path: "manual-gossip.html", isKept: true });
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  update();
  await page.reload();
  await becomes(() => storedVersions(page, site), 2);
});

test("update: where the code editor cannot be loaded, the page says so above a plain field", async ({
  newPage,
  serve,
}) => {
  const site = await serve([{ match: /editor.*\.js$/, status: 404 }]);
  const page = await newPage({ site, path: "?write", allow: [/404/] });
  await page.getByText("The code editor could not be loaded").waitFor();
  assert.ok(await page.locator("code-editor > textarea").isEditable());
});

test("update: a page in place of a script is not kept, and a server that fails is replaced by the kept page", async ({
  newPage,
  serve,
}) => {
  const editor = readdirSync(DIST).find((name) => /^editor.*\.js$/.test(name));
  const standIn = {
    body: "<!doctype html><title>Not found</title>",
    headers: { ...KEPT, "content-type": "text/html" },
  };
  const rules = [{ match: new RegExp(editor), ...standIn }];
  const site = await serve(rules);
  const page = await newPage({ site, path: "?explore", isKept: true, allow: [/503/] });
  const first = await version(page);
  // The worker has then tried to keep this version.
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.equal(await storedVersions(page, site), 0);

  rules.pop();
  await page.goto(`${site.url}?write`);
  await page.locator("code-editor .cm-content").waitFor();
  await becomes(() => storedVersions(page, site), 1);

  for (const fault of [{ status: 503 }, { hold: new Promise(() => {}) }]) {
    rules[0] = { match: /./, ...fault };
    await page.reload({ waitUntil: "commit" });
    assert.equal(await version(page), first);
    await page.locator("code-editor .cm-content").waitFor();
  }
});
