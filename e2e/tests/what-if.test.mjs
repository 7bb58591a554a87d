// The view What if: one question, two rooms, and the runs with other seeds.

import assert from "node:assert/strict";
import { sideways } from "../support/accessibility.mjs";
import { axe, test } from "../support/harness.mjs";
import { becomes, button, caption, commands, open, view } from "../support/page.mjs";

const path = "?scenario=tell-a-few";
const titles = (page) => page.locator(".what-if-panel h2").allInnerTexts();
const hasAllRuns = (page) => button(page, "Open this run").waitFor();

test.inBothBuilds(
  "what if: a number in the rules leads to its question, and Undo takes back the change",
  async ({ newPage }) => {
    const page = await open(newPage, { path, reducedMotion: "reduce" });
    await page.getByRole("combobox", { name: "Fanout" }).selectOption({ label: "What if…" });
    await becomes(() => caption(page), /^With fanout 2, 2 of 16 never hear\. It saves 36 messages\. .*20 other seeds/);

    await page.getByRole("combobox", { name: "Its other value" }).selectOption({ label: "8" });
    await becomes(async () => (await titles(page)).slice(0, 2), ["Your room: fanout 4", "What if: fanout 8"]);
    await hasAllRuns(page);
    assert.deepEqual((await axe(page)).violations, []);

    await button(page, "Keep this change").click();
    await button(page, "Infect and die: the rules").click();
    await becomes(() => page.getByRole("combobox", { name: "Fanout" }).inputValue(), "8");
    await button(page, "Undo").click();
    await becomes(() => page.getByRole("combobox", { name: "Fanout" }).inputValue(), "4");
  },
);

test("what if: a click on a dot opens its run, also on a phone", async ({ newPage }) => {
  const page = await open(newPage, { path, reducedMotion: "reduce", viewport: { width: 390, height: 844 } });
  await view(page, "What if");
  await hasAllRuns(page);
  assert.deepEqual(await sideways(page), []);

  // The first dot belongs to the first column.
  const [x, y] = (await page.locator(".other-runs").getAttribute("d")).match(/[\d.]+/g).map(Number);
  await page.locator(".what-if-chart svg").click({ position: { x, y } });
  await page.locator(".what-if").waitFor({ state: "detached" });
  assert.match((await commands(page)).join("\n"), /fanout 1\b/);
});
