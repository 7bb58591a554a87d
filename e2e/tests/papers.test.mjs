// The page with published results.

import assert from "node:assert/strict";
import { openHeld, pass, passUntil, release } from "../support/clock.mjs";
import { test } from "../support/harness.mjs";
import { button, caption, experiment, rest } from "../support/page.mjs";

const show = (page) => experiment(page, "Check against published results");

test("papers: a published result is reproduced, paused and continued, and one run is opened", async ({ newPage }) => {
  const page = await openHeld(newPage);
  await show(page);
  const window = page.getByRole("main", { name: "Published results" });
  await window.getByLabel("Experiment").selectOption({ label: "Infect and die" });
  const status = window.getByRole("status");
  // Thirty runs for each of two rows are the minimum for a verdict.
  await passUntil(page, async () => assert.ok((await window.locator("td.agrees").count()) >= 2));
  await button(window, "Stop").click();
  assert.equal(await window.locator("td.differs").count(), 0);
  const stopped = await status.innerText();
  assert.match(stopped, /^\d+ of 400 runs\.$/);
  await page.goBack();
  await window.waitFor({ state: "detached" });
  await show(page);
  await pass(page, 5);
  assert.equal(await status.innerText(), stopped, "the stopped computation neither continued nor restarted");
  await button(window, "Go on").click();
  await passUntil(page, async () => assert.notEqual(await status.innerText(), stopped));
  await release(page);
  await button(window, "Open one run").first().click();
  await window.waitFor({ state: "detached" });
  await rest(page);
  assert.match(await caption(page), /^Infect and die, one run\. /);
});
