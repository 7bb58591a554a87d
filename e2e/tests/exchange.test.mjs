// The rules of a protocol, and following one exchange.

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { actions, becomes, button, caption, card, isPlaying, open, rest, run } from "../support/page.mjs";

const labels = (page) => page.locator(".exchange .label").allTextContents();

test("exchange: Step goes through a ping, a label opens its link, and Try follows the failure", async ({ newPage }) => {
  const page = await open(newPage, { path: "?scenario=ping-ask-suspect" });
  assert.equal(await isPlaying(page), false);
  for (const sentence of [/^Ada pings Edsger/, /the link is cut/, /^Ada has no ack/]) {
    await page.keyboard.press(".");
    await becomes(() => caption(page), sentence);
  }
  await becomes(() => page.locator(".rules [aria-current]").innerText(), /^2\s+No ack in time/);
  await becomes(() => labels(page), /waits for Edsger.*2 ping Edsger for me.*1 ping/);
  const ring = await page.locator(".exchange.layer > g > .scale").boundingBox();
  const ada = await page.locator("#disc-8001 .disc").boundingBox();
  assert.ok(Math.abs(ring.x + ring.width / 2 - ada.x - ada.width / 2) < 2, "the ring of her timer is around Ada");
  assert.deepEqual((await axe(page)).violations, []);

  const { x, y, height } = await page.locator(".exchange .label", { hasText: "for me" }).first().boundingBox();
  await page.mouse.click(x + 4, y + height / 2);
  await becomes(() => actions(page).innerText(), /Message \d+, ada → grace/, "the far end of a label opens its link");
  await page.keyboard.press("Escape");

  await page.keyboard.press(",");
  await becomes(() => caption(page), /the link is cut/);

  await button(page, "Try: Kill Edsger").click();
  await button(page, "Pause").click();
  await run(page, "20s");
  await becomes(() => page.locator(".rules .applied").last().innerText(), /^6/);
  assert.doesNotMatch(String(await labels(page)), /declares/, "the words of a deed go with its exchange");
  await page.getByRole("button", { name: /^Next: / }).click();
  await becomes(() => page.locator(".rules h2").innerText(), "memberlist: the rules");
  assert.equal(await isPlaying(page), true);
});

test("exchange: an opened message leads to it, and the rules get their numbers", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "6s");
  await card(page, "grace").locator(".card-log li", { hasText: "←" }).first().click();
  await button(page, "Follow it").click();
  await becomes(() => labels(page), /\b[12] \w/);
  assert.equal(await page.locator(".cards.full > .card").count(), 5);
  assert.equal(await page.locator(".rules .rule-number").count(), 5);
  await page.locator(".following summary").click();
  await button(page, "Everything at once").click();
  await rest(page);
  assert.deepEqual(await labels(page), []);
});

test("exchange: late in a busy room, a click tells of its message and counts the flood", async ({ newPage }) => {
  const page = await open(newPage, { path: "#new 8" });
  await run(page, "20s");
  await page.locator(".card-log li", { hasText: "←" }).first().click();
  await button(page, "Follow it").click();
  await becomes(() => caption(page), /^At [\d.]+\ss \w+ sends “.+” to \w+\./);
  await run(page, "5s");
  await becomes(() => caption(page), /: this exchange has [1-9]\d messages/);
});
