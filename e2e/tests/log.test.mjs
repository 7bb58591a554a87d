// The Log tab, and the inspector around it.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import {
  becomes,
  button,
  card,
  eventually,
  fastEmptyRoom,
  inspect,
  must,
  open,
  run,
  scenario,
  speed,
  tab,
} from "../support/page.mjs";

const rows = (page) => page.locator("#panel table.log tbody tr").allInnerTexts();

test("log: it can be filtered and held, and is bounded", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "20s");
  await tab(page, "Log");
  const filter = page.getByRole("searchbox", { name: "Filter the log" });
  await card(page, "leslie").locator(".card-name").click();
  const only = page.getByRole("button", { name: "Only leslie" });
  await only.click();
  await filter.fill("duplicate");
  await becomes(async () => {
    const all = await rows(page);
    return all.length > 0 && all.every((row) => /leslie/.test(row) && /duplicate/.test(row));
  }, true);
  await filter.fill("");
  await only.click();
  await becomes(async () => (await rows(page)).every((row) => /leslie/.test(row)), false);

  const hold = page.getByRole("button", { name: /^Hold/ });
  await hold.click();
  const held = await rows(page);
  await speed(page, "16x");
  await button(page, "Play").click();
  await becomes(() => hold.innerText(), /^Hold \(\d\d+ new\)$/);
  assert.deepEqual(await rows(page), held);
  await button(page, "Pause").click();
  await hold.click();
  await becomes(async () => (await rows(page))[0] === held[0], false);

  await scenario(page, "Fifty people");
  await run(page, "60s");
  await tab(page, "Log");
  const older = button(page, "Show older");
  const first = (await rows(page)).length;
  for (let more = 0; more < 15 && (await older.count()); more += 1) await older.click();
  await eventually(async () => assert.ok((await rows(page)).length > Math.max(first, 100)));
  assert.ok((await rows(page)).length <= 400, "the number of rows is limited");
});

test("log: the inspector has three tabs, with the run's state, a table of events, and a node's facts", async ({
  newPage,
}) => {
  const page = await open(newPage);
  await fastEmptyRoom(page);
  await must(page, 'new ada:8001 book "Dune"; new tod:8002 book "Emma" join ada');
  await run(page, "5s");
  const panel = await tab(page, "Run");
  const texts = (selector) => panel.locator(selector).allTextContents();
  assert.deepEqual(await texts("h2, .room-state"), [
    "Empty room",
    "5.000 s, round 2. 2 nodes know 100% of everything. 8 messages sent, 0 lost.",
  ]);
  assert.equal(await panel.locator(".invariants .holds").count(), 6);
  // No message was forwarded yet.
  assert.deepEqual(await texts(".invariants .unchecked"), [
    "TTL goes down by onenot checked yet, 0 checks",
    "No endless floodnot checked yet, 0 checks",
  ]);

  await tab(page, "Log");
  const tabs = () =>
    page.getByRole("tab").evaluateAll((all) => all.map((one) => [one.textContent, one.ariaSelected, one.tabIndex]));
  const logIsSelected = [
    ["Run", "false", -1],
    ["Log", "true", 0],
    ["Send", "false", -1],
  ];
  assert.deepEqual(await tabs(), logIsSelected);
  assert.equal(await page.getByRole("tabpanel").getAttribute("aria-labelledby"), "tab-log");
  assert.deepEqual(await texts(".log thead th"), ["Time", "From → to", "What", "TTL", "Effect"]);

  await inspect(page, "ada");
  assert.deepEqual(await tabs(), logIsSelected);
  assert.deepEqual(await texts("h2"), ["ada:8001up"]);
  assert.equal(await panel.locator(".facts ~ [role=log]").count(), 1);
  const earliest = panel.locator(".log tbody tr").last();
  assert.equal(await earliest.textContent(), "0.000 sadacreated");
  await earliest.click();
  assert.equal(await page.getByRole("dialog").count(), 0, "a line without a message opens nothing");
});
