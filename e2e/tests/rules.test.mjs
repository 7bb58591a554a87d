// Flooding's rules as switches: open under the picture, or folded to their heading.

import assert from "node:assert/strict";
import { axe, cases, test } from "../support/harness.mjs";
import { becomes, button, caption, open, run } from "../support/page.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };
const rule = (page, name) => page.getByRole("switch", { name });
const gave = (page, line) => page.locator("#echo", { hasText: `watercooler ${line}:` }).waitFor();

test("rules: they switch by mouse and keys, stage their case, and have the round and the TTL", async ({ newPage }) => {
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

  await page.getByRole("combobox", { name: "Length of a round" }).selectOption("2 s");
  await gave(page, "set gossip 2s");

  await button(page, "More").click();
  await rule(page, "Add peers that you hear of").click();
  await gave(page, "set peers 0");
});

const FOLDED = [
  ["on a phone", PHONE, () => {}],
  ["under Present", {}, (page) => button(page, "Present").click()],
];

for (const [where, options, before] of cases(FOLDED.slice(0, 1), FOLDED)) {
  test(`rules: ${where}, the last switch and its caption are in sight together`, async ({ newPage }) => {
    const page = await open(newPage, options);
    await before(page);
    await button(page, "Flooding: the rules").click();
    await rule(page, "Keep the newer book").click();

    await becomes(() => caption(page), /^Nodes now ignore versions/);
    assert.ok((await page.locator(".caption p").boundingBox()).y >= 0);
    assert.deepEqual((await axe(page)).violations, []);
  });
}
