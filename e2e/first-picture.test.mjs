// The playground as written in index.html, before the module is loaded.

import assert from "node:assert/strict";
import { axe, test } from "./harness.mjs";
import { becomes, button, cards, focused, isPlaying, rest } from "./page.mjs";

/** Starts a server that holds back the module until `release` is called. */
async function held(serve) {
  let release;
  const hold = new Promise((resolve) => (release = resolve));
  return { site: await serve([{ match: /\.wasm$/, hold }]), release };
}

const shown = (page) => page.locator("#first.shown .room-tools").waitFor();
const mounted = (page) => page.locator("#app > .app").waitFor();

/** Returns the position of each text and button of the frame. */
const places = (page, root) =>
  page
    .locator(
      `${root} :is(.header a, .header button, .room-tools button, summary:not(.picture-tools *), .play, .narration, .picture-room)`,
    )
    .evaluateAll((all) =>
      all.map((one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [one.className, ...[x, y, width, height].map(Math.round)].join(" ");
      }),
    );

for (const [width, height] of [
  [360, 640],
  [1280, 720],
  [820, 1180],
]) {
  test(`first picture: at ${width} x ${height} nothing moves when the app takes its place`, async ({
    newPage,
    serve,
  }) => {
    const { site, release } = await held(serve);
    const page = await newPage({ site, viewport: { width, height } });
    await shown(page);
    await page.evaluate(() => document.fonts.ready);
    const before = await places(page, "#first");
    release();
    await mounted(page);
    await page.locator("#first").waitFor({ state: "detached" });
    await rest(page);
    assert.deepEqual(await places(page, "#app"), before);
  });
}

test("first picture: it is accessible, and a button is replayed once the app is ready", async ({ newPage, serve }) => {
  const { site, release } = await held(serve);
  const page = await newPage({ site });
  await shown(page);
  assert.deepEqual((await axe(page)).violations, []);
  await button(page, "Add node").focus();
  await button(page, "Add node").click();
  assert.match(await page.locator("#first [role=status]").innerText(), /^In a moment/);
  assert.ok(await page.locator("#loading progress").isVisible(), "the progress is visible");
  release();
  await page.locator("#first").waitFor({ state: "detached" });
  await becomes(() => cards(page).count(), 6);
  assert.equal(await focused(page), "Add node");
});

test("first picture: the space bar and a typed command are replayed", async ({ newPage, serve }) => {
  const { site, release } = await held(serve);
  const page = await newPage({ site });
  await shown(page);
  await page.keyboard.press(" ");
  await page.locator("#first .command-input").pressSequentially("new 2\n");
  release();
  await page.locator("#first").waitFor({ state: "detached" });
  await becomes(() => cards(page).count(), 7);
  assert.equal(await isPlaying(page), false);
});

test("first picture: it is never shown if the page opens something else", async ({ newPage, serve }) => {
  const { site } = await held(serve);
  const kept = (page) => page.addInitScript(() => localStorage.setItem("watercooler.run.x", "{}"));
  for (const [path, prepare] of [["#w2"], ["?present=1"], ["", kept]]) {
    const page = await newPage({ path: null, site, allow: [/./] });
    await prepare?.(page);
    await page.addInitScript(() => {
      new MutationObserver(() => {
        window.seen_ ||= document.querySelector("#first.shown") !== null;
      }).observe(document, { attributes: true, childList: true, subtree: true });
    });
    await page.goto(site.url + path, { waitUntil: "commit" });
    // Not any heading: the first picture has one too, and counts as visible until the style sheet arrives.
    await page.locator("#loading h1").waitFor();
    assert.equal(await page.locator("#first").count(), 0);
    assert.equal(await page.evaluate(() => window.seen_), false, path);
  }
});
