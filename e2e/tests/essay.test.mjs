// The live figures of "How gossip works".

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { becomes } from "../support/page.mjs";

const path = "manual-gossip.html";
const figureOf = (page, name) => page.locator(`[data-figure="gossip-${name}"]`);
const sentence = (figure) => figure.locator("[aria-live]").textContent();
const dotCount = async (figure) => (await figure.locator(".other-runs").getAttribute("d")).split("M").length - 1;

test.inBothBuilds("essay: a figure works once it is in sight, takes keys, and stores nothing", async ({ newPage }) => {
  const page = await newPage({ path, reducedMotion: "reduce" });
  await becomes(() => sentence(figureOf(page, "fanout")), /^This run: \d+ of 60 heard in .* in 20 runs/);
  const flooding = figureOf(page, "flooding");
  assert.equal(await sentence(flooding), "");

  await flooding.getByRole("slider", { name: "Loss" }).press("End");
  await becomes(() => dotCount(flooding), 40);
  assert.match(await flooding.locator(".figure-headline").innerText(), /^Nobody else heard/);
  const first = await flooding.getByRole("link").getAttribute("href");
  await flooding.getByRole("button", { name: "Another run" }).click();
  await becomes(async () => (await flooding.getByRole("link").getAttribute("href")) === first, false);
  assert.deepEqual(await page.evaluate(() => [localStorage.length, sessionStorage.length]), [0, 0]);
  assert.deepEqual((await axe(page)).violations, []);
});

test.inBothBuilds("essay: a close-up takes clicks and keys, and the race its sliders", async ({ newPage }) => {
  const page = await newPage({ path, reducedMotion: "reduce" });
  const closeUp = figureOf(page, "close-flooding");
  const time = closeUp.getByRole("slider", { name: "Time" });
  await time.press("Home");
  await closeUp.getByRole("button", { name: "Kill Grace" }).click();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await becomes(() => closeUp.getByRole("button", { pressed: true }).count(), 2);
  await time.press("End");
  await becomes(() => sentence(closeUp), "1 of 5 heard");

  await closeUp.getByRole("button", { name: "Start afresh" }).click();
  await closeUp.getByRole("button", { name: "Cut the link between Ada and Grace" }).click();
  await becomes(() => closeUp.locator(".figure-lines .line-cut").count(), 1);

  const race = figureOf(page, "race");
  await race.getByRole("slider", { name: "Loss" }).press("Home");
  await race.getByRole("slider", { name: "Crashes" }).press("Home");
  await becomes(() => race.locator(".race-lane").first().innerText(), /63 of 63 heard/);
  assert.deepEqual((await axe(page)).violations, []);
});

test("essay: it stands by itself, and a figure plays in a very low window", async ({ newPage }) => {
  const page = await newPage({ path, viewport: { width: 800, height: 160 } });
  assert.equal(await page.locator("nav.contents").count(), 0);
  assert.match(await page.locator('meta[property="og:description"]').getAttribute("content"), /^One computer/);

  const closeUp = figureOf(page, "close-flooding");
  await closeUp.locator(".figure-room").scrollIntoViewIfNeeded();
  await becomes(() => sentence(closeUp), /^[2-7] of 7 heard/);
});

test("essay: nothing moves when the figures come alive, and paper has their stills", async ({ newPage, site }) => {
  const page = await newPage({ path: "manual.html", viewport: { width: 390, height: 664 } });
  const policy = () => page.locator("meta[http-equiv]").getAttribute("content");
  assert.doesNotMatch(await policy(), /wasm/);
  let onRequest;
  const request = new Promise((resolve) => (onRequest = resolve));
  await page.route("**/*.wasm", onRequest);
  await page.goto(site.url + path);
  await page.evaluate(() => document.fonts.ready);
  const size = () => page.evaluate(() => [document.documentElement.scrollWidth, document.documentElement.scrollHeight]);
  const [, height] = await size();

  await (await request).continue();
  await becomes(() => page.locator(".figure-parts").count(), 14);
  assert.deepEqual(await size(), [390, height]);

  await page.emulateMedia({ media: "print" });
  assert.equal(await page.locator(".figure-parts:visible").count(), 0);
  const isShown = (image) => image.naturalWidth > 0 && getComputedStyle(image).opacity === "1";
  assert.ok(await page.locator(".live-figure img").last().evaluate(isShown));
});

test("essay: a still tells of the download, of a stall, and of the host's fault", async ({ newPage, serve }) => {
  const rules = [{ match: /\.wasm$/, pause: new Promise(() => {}) }];
  const site = await serve(rules);
  const page = await newPage({ site, path: null, allow: [/./] });
  const note = () => page.locator(".figure-note").first().innerText();
  await page.clock.install();
  await page.goto(site.url + path);
  await becomes(note, /^Loading the simulator: (49|50)%/);
  await becomes(async () => {
    await page.clock.fastForward(15_000);
    return note();
  }, /has stalled/);

  rules[0] = { match: /\.wasm$/, status: 404 };
  await page.reload();
  await becomes(note, /^This is a still picture\. The host answers with status 404 for \S+wasm/);
});
