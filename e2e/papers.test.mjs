// The page with published results.

import assert from "node:assert/strict";
import { test } from "./harness.mjs";
import { becomes, button, caption, experiment, open, rest, stopSoon } from "./page.mjs";

const show = (page) => experiment(page, "Check against published results");

test("papers: a published result is reproduced, paused and continued, and one run is opened", async ({ newPage }) => {
  const page = await open(newPage);
  await show(page);
  const window = page.getByRole("main", { name: "Published results" });
  await window.getByLabel("Experiment").selectOption({ label: "Infect and die" });
  const status = window.getByRole("status");
  // Thirty runs for each of two rows are the minimum for a verdict.
  await stopSoon(page, "main", "td.agrees", 2);
  await button(window, "Go on").waitFor({ timeout: 120_000 });
  assert.equal(await window.locator("td.differs").count(), 0);
  await rest(page);
  const stopped = await status.innerText();
  assert.match(stopped, /^\d+ of 400 runs\.$/);
  await page.goBack();
  await window.waitFor({ state: "detached" });
  await show(page);
  assert.equal(await status.innerText(), stopped, "the stopped computation neither continued nor restarted");
  await button(window, "Go on").click();
  await becomes(async () => (await status.innerText()) !== stopped, true);
  await button(window, "Open one run").first().click();
  await window.waitFor({ state: "detached" });
  await rest(page);
  assert.match(await caption(page), /^Infect and die, one run\. /);
});
