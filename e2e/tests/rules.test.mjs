// Flooding's rules as switches: in the spare cell, and behind the button Rules.

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { becomes, button, caption, open, run } from "../support/page.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const rule = (page, name) => page.getByRole("switch", { name });
const gave = (page, line) => page.locator("#echo", { hasText: `watercooler ${line}:` }).waitFor();

test("rules: the spare cell switches by mouse and keys, stages its case, and has the TTL", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1280, height: 720 } });
  await run(page, "9s");
  assert.ok(await page.locator(".rules").evaluate((panel) => panel.scrollHeight <= panel.clientHeight));

  await page.getByText("Keep the newer book.").click();
  await button(page, "Let an old message arrive late").click();
  await button(page, "Go on").waitFor();
  assert.equal(await page.locator(".books tr.old").count(), 4);
  assert.deepEqual((await axe(page)).violations, []);

  await page.getByRole("combobox", { name: "TTL" }).selectOption("2");
  await gave(page, "set ttl 2");
  await rule(page, "Pass on what you hear").press("ArrowUp");
  await page.keyboard.press("Space");
  await gave(page, "set gossip off");
  await page.keyboard.press("Space");
  await gave(page, "set gossip 6s");

  await button(page, "More rules").click();
  await rule(page, "Add peers that you hear of").click();
  await gave(page, "set peers 0");
  await page.locator(".dials > summary").click();
  await page.locator("#dial-loss").waitFor();
  assert.equal(await page.locator("#dial-ttl").count(), 0);
});

for (const [where, options, before] of [
  ["on a phone", PHONE, (page) => page.locator(".everyone > summary").tap()],
  ["under Present", {}, (page) => button(page, "Present").click()],
]) {
  test(`rules: ${where}, the last switch and its caption are in sight together`, async ({ newPage }) => {
    const page = await open(newPage, options);
    await before(page);
    await button(page, "Rules").click();
    await page.locator(".all-rules").waitFor();
    await rule(page, "Keep the newer book").click();

    await becomes(() => caption(page), /^Nodes now ignore versions/);
    assert.ok((await page.locator(".caption p").boundingBox()).y >= 0);
    assert.deepEqual((await axe(page)).violations, []);
  });
}
