// Real failures: the symptom, the choice among fixes, and the story at the end.

import assert from "node:assert/strict";
import { axe, cases, shot, test } from "../support/harness.mjs";
import { becomes, button, focused, open } from "../support/page.mjs";

const next = (page) => page.locator(".lesson-steps .primary");
const words = (page) => page.locator(".lesson-text").innerText();
const count = (page) => page.locator(".lesson-count").innerText();

/** Presses a key, and skips the playback to the stop with these words. */
async function reach(page, expected, key = "PageDown") {
  await page.keyboard.press(key);
  await becomes(async () => {
    // Read and pressed in one go: afterwards the same button leads on.
    await next(page).evaluate((button) => button.innerText === "Skip ahead" && button.click());
    return words(page);
  }, expected);
}

const SIZES = {
  "on a telephone": { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true },
  "on a projector": { path: "?lesson=published-into-a-void&present=1" },
};

for (const where of cases(["on a telephone"], Object.keys(SIZES))) {
  test(`fixes: Page Down runs all three, and ends with the story, ${where}`, async ({ newPage }) => {
    const page = await newPage({ path: "?lesson=published-into-a-void", ...SIZES[where] });
    await page.locator("#app .lesson-panel").waitFor();
    await page.locator("#loading").waitFor({ state: "detached" });
    assert.match(await words(page), /^You are on call/);

    await reach(page, /has told Kirk/);
    await reach(page, /Still only Kirk/);
    for (const [expected, heard] of [
      [/Which fix/, /^1 of 6/],
      [/^Fix A works/, /^6 of 6/],
      [/^Fix B fails/, /^1 of 6/],
      [/^Fix C fails/, /^1 of 6/],
      [/^It was fix A/, /^6 of 6.*1 of 6 before$/s],
    ]) {
      await reach(page, expected);
      await becomes(() => count(page), heard);

      const list = await page.locator(".fixes").boundingBox();
      assert.ok(list.y + list.height <= (await page.locator(".lesson-buttons").boundingBox()).y, "all fixes are seen");
    }
    await shot(page, `fixes-${where}`);

    await reach(page, /^What really happened/);
    await page.getByRole("link", { name: "js-libp2p pull request 3583" }).waitFor();
    await reach(page, /^You are on call.*Forty people/s);
  });
}

test("fixes: a show of hands, and a choice by keyboard", async ({ newPage }) => {
  const page = await open(newPage, { path: "?learn" });
  await page.getByRole("button", { name: /^The slow accuser/ }).click();
  await becomes(() => words(page), /^You are on call/);
  for (const expected of [/^From now on/, /so far/, /think her dead/, /Which fix/]) await reach(page, expected);

  await button(page, "Show of hands").click();
  await page.getByRole("spinbutton", { name: "Hands for fix A" }).fill("1");
  await page.getByRole("spinbutton", { name: "Hands for fix B" }).fill("12");
  assert.deepEqual((await axe(page)).violations, []);

  await reach(page, /^Fix A fails/);
  assert.equal(await focused(page), "Try fix B", "no fix looks chosen");
  await reach(page, /Which fix/, "PageUp");

  await page.getByRole("spinbutton", { name: "Hands for fix B" }).press("Shift+Tab");
  await reach(page, /^Fix B fails/, "Enter");
  assert.equal(await page.locator(".fixes :is(.fix-works, .fix-fails)").count(), 1, "the others are still open");
  for (const expected of [/^Fix A fails/, /^Fix C works/, /^You chose fix B\. It was fix C/])
    await reach(page, expected);

  assert.match(await count(page), /^7\s+false alarms\s+120\ss · 101 before$/);
  assert.match((await page.locator(".fix-hands").allInnerTexts()).join(), /^1\shand,12\shands,0\shands$/);
  assert.deepEqual((await axe(page)).violations, []);
});
