// The size of the module's memory after a long session. This memory never shrinks.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import { fastEmptyRoom, must, open, rest, run, scenario, seek, tab } from "../support/page.mjs";

/** Returns the first number of a row of the table "Memory", in megabytes. */
async function megabytes(page, row) {
  const said = await page.locator("#memory tr", { hasText: row }).locator("td").innerText();
  const [, number, unit] = /^([\d.]+) (kB|MB)/.exec(said);
  return Number(number) * (unit === "MB" ? 1 : 0.001);
}

test("memory: two hundred nodes need at most 176 MB, also after going back", async ({ newPage }) => {
  const page = await open(newPage);
  await tab(page, "Run");
  await fastEmptyRoom(page);
  await must(page, "new 200");
  // By then, every bounded buffer is full. Ten simulated minutes would take eighty million events.
  await run(page, "25s");
  const held = await megabytes(page, "Used by the page");
  assert.ok(held <= 176, `${held} MB`);
  for (const place of cases([700], [990, 10, 700])) {
    await seek(page, place);
    await rest(page);
  }
  const after = await megabytes(page, "Used by the page");
  assert.ok(after <= 176, `${after} MB after going back`);
});

test("memory: other scenarios leak nothing", async ({ newPage }) => {
  const page = await open(newPage);
  await tab(page, "Run");
  const after = [];
  for (let n = 0; n < 24; n += 1) {
    await scenario(page, ["Fifty people", "Lossy room", "First rumor"][n % 3]);
    await run(page, "10s");
    after.push(await megabytes(page, "Used by the page"));
  }
  // Memory grows in steps of up to half a megabyte. Twelve leaked rooms would take several more.
  assert.ok(after[23] <= after[11] + 1, `${after} MB`);
});
