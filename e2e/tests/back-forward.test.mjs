// The page after it has waited in the browser's back-forward cache.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import { becomes, cards, must, open, rest, scenario } from "../support/page.mjs";

test("a reload keeps a scenario that was chosen after the back-forward cache", async ({ newPage, site }) => {
  const page = await open(newPage, { hasBackForwardCache: true });
  await must(page, "book ada One");
  await page.evaluate(() => addEventListener("pageshow", (event) => (window.wasCached = event.persisted)));

  await page.goto(`${site.url}manual.html`);
  // `goBack` waits for a load event, which a cached page does not fire.
  await page.evaluate(() => void setTimeout(() => history.back()));
  await becomes(() => page.evaluate(() => window.wasCached), true, "the page comes back from the cache");

  await scenario(page, "Ten cities");
  await page.reload();
  await cards(page).first().waitFor();
  await rest(page);
  assert.match(await page.title(), /^Ten cities /);
});
