// Help and the manual on the site: its pages, its search, released addresses, and reading it without a connection.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, cases, test } from "../support/harness.mjs";
import { becomes, helpMenu, must, open } from "../support/page.mjs";

const RELEASED = "manual-43e500a515d53624.html";

const title = (page) => page.locator("main h1").innerText();
const places = (page) =>
  page.locator(".places a").evaluateAll((all) => all.map(({ textContent, href }) => [textContent, href]));
const isShown = (image) => image.evaluate(({ complete, naturalWidth }) => complete && naturalWidth > 0);

/** Types into the search, and waits for its first result. */
async function find(page, words, first) {
  await page.getByRole("searchbox").fill(words);
  await becomes(async () => (await page.locator(".found strong").allInnerTexts())[0], first);
}

test("manual: Help has the first steps and the keys, and leads to pages with the app's header", async ({ newPage }) => {
  const page = await open(newPage);
  const ofApp = await places(page);
  await must(page, "help loss");
  assert.match(await page.locator("dialog").innerText(), /WHERE\s+the links that the setting is for/);
  await page.keyboard.press("Escape");
  await helpMenu(page);

  await page.goto(await page.getByRole("link", { name: "Take the tour" }).evaluate(({ href }) => href));
  assert.equal(await title(page), "A tour in ten minutes");
  assert.deepEqual((await places(page)).slice(0, -1), ofApp);
  await becomes(() => page.evaluate(() => [...document.fonts].map(({ status }) => status)), ["loaded"]);
});

test("manual: the search finds sections, and released addresses lead to theirs", async ({ newPage, site }) => {
  const page = await newPage({ path: null });
  for (const [then, now] of [
    ["manual-homework.html", "manual-teachers.html#homework"],
    ["manual-settings.html#consul", "manual-known-settings.html#consul"],
    ["manual-lessons.html#fixes", "manual-authors.html#fixes"],
    ["manual-check.html#json", "manual-output.html#the-json-of-check"],
  ]) {
    await page.goto(site.url + then, { waitUntil: "commit" });
    await page.waitForURL(site.url + now);
  }

  await page.goto(`${site.url}${RELEASED}#semantics-kill-and-restart`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}manual-semantics.html#kill-and-restart`);

  await find(page, "fingerpr", "Glossary › Fingerprint");
  assert.deepEqual((await axe(page)).violations, []);
  await page.getByRole("searchbox").fill("zebra(");
  await becomes(() => page.getByRole("status").innerText(), /^Nothing found/);
  await find(page, "favorite", "Glossary › Favourite");
  await find(page, "partiton", "Glossary › Partition");
  await find(page, "how do I share a run?", "The page › Share a run");
  await find(page, "privacy", "Hosting › Privacy");
  await find(page, "share a room", "The page › Share a run");
  await find(page, "--shard slurm", "Experiments › On many machines");
  await find(page, "SLURM", "Experiments › On many machines");
  await page.keyboard.press("Enter");
  await page.waitForURL(`${site.url}manual-experiments.html#on-many-machines*`);
});

test("manual: its pages are accessible, also dark and on a phone", async ({ newPage, site }) => {
  const all = ["manual", "manual-tour", "manual-commands", "manual-scripts", "manual-file-protocols-swim-rhai"];
  for (const [options, few] of [
    [{}, ["manual-tour"]],
    [{ colorScheme: "dark", viewport: { width: 360, height: 740 } }, ["manual", "manual-commands"]],
  ]) {
    const page = await newPage({ path: null, ...options });
    for (const name of cases(few, all)) {
      await page.goto(`${site.url}${name}.html`);
      assert.deepEqual((await axe(page)).violations, [], name);
      assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), name);
      if (name === "manual") continue;
      const text = await page.locator("main").boundingBox();
      const contents = await page.locator("nav.contents").boundingBox();
      const isBesideText = contents.x + contents.width <= text.x && text.y < 200;
      assert.ok(isBesideText || contents.y >= text.y + text.height - 1, `the contents are in the way of ${name}`);
    }
  }
});

test("manual: without a connection it opens and is searched, with its examples and the pictures that were seen", async ({
  newPage,
  serve,
}) => {
  const site = await serve();
  const page = await open(newPage, { site, isKept: true, allow: [/ERR_CONNECTION_REFUSED|ERR_FAILED/] });
  const stored = () =>
    page.evaluate(async () => {
      const requests = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
      return requests.flat().map(({ url }) => url);
    });
  const hasPicture = async () => (await stored()).some((url) => url.includes("picture-"));
  await becomes(async () => (await stored()).includes(site.url), true);
  await page.waitForFunction(() => navigator.serviceWorker.controller);
  assert.equal(await hasPicture(), false);

  await page.goto(`${site.url}manual-tour.html`);
  await becomes(hasPicture, true);
  site.close();
  await page.reload();
  await becomes(() => isShown(page.locator("main img").first()), true);
  await page.goto(`${site.url}manual-gossip.html`);
  await page.locator(".figure-headline", { hasText: "of 60 heard" }).waitFor();
  await page.goto(`${site.url}${RELEASED}#teachers`, { waitUntil: "commit" });
  await becomes(() => title(page), "For teachers");
  await find(page, "fingerprint", "Glossary › Fingerprint");
  await page.keyboard.press("Escape");

  await page.getByRole("link", { name: "This example lecture" }).click();
  await becomes(() => title(page), "examples/lecture.txt");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    page.getByRole("link", { name: "Download lecture.txt" }).click(),
  ]);
  assert.equal(download.suggestedFilename(), "lecture.txt");
  const example = new URL("../../examples/lecture.txt", import.meta.url);
  assert.equal(readFileSync(await download.path(), "utf8"), readFileSync(example, "utf8"));
});

/** The habits of two hosts, by their documentation. Both answer for a page without its ".html". */
const SHORT = { match: /\/manual[\w-]*$/, file: (path) => `${path}.html` };
const HOSTS = {
  "Cloudflare Pages": [SHORT, { match: /manual.*\.html$/, redirect: (path) => path.replace(".html", "") }],
  Netlify: [
    SHORT,
    {
      match: /\/(manual[\w-]*(\.html)?)?$/,
      rewrite: (html) => html.replace(/<a href="\.\/([\w-]+)\.html([^"]*)"/g, "<a href='$1$2'"),
    },
  ],
};

for (const host of cases(["Cloudflare Pages"], Object.keys(HOSTS))) {
  test(`manual: all of it opens without a connection on a host like ${host}`, async ({ newPage, serve }) => {
    const site = await serve(HOSTS[host]);
    const page = await open(newPage, { site, isKept: true, allow: [/ERR_CONNECTION_REFUSED|ERR_FAILED/] });
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    await page.goto(`${site.url}manual.html`);
    await page.getByRole("link", { name: "Glossary" }).click();
    await becomes(() => title(page), "Glossary");

    site.close();
    await page.reload();
    await becomes(() => title(page), "Glossary");
    await page.locator(".contents").getByRole("link", { name: "References" }).click();
    await becomes(() => title(page), "References");
  });
}
