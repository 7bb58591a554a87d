// Scenario fingerprints: the released page must give the same ones as the native tests.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { cases, test } from "../support/harness.mjs";
import { assertSound, becomes, fingerprint, isPlaying, menu, must, open, scenario } from "../support/page.mjs";

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8");
const titleOf = (text) => text.split("\n")[0].replace(/^#\s*/, "");
const scenarios = readdirSync(new URL("../../scenarios/", import.meta.url)).filter((name) => name.endsWith(".txt"));

test("scenarios: all are offered, and a sample has the fingerprints of tests/fingerprints.rs", async ({ newPage }) => {
  const page = await open(newPage);
  const offered = await (await menu(page, "Run")).locator(".scenario > span").allTextContents();
  assert.deepEqual(offered.toSorted(), scenarios.map((name) => titleOf(read(`scenarios/${name}`))).toSorted());
  const pinned = read("tests/fingerprints.rs");
  for (const name of cases(["lossy-room"], ["the-florida-assignment", "lossy-room"])) {
    const text = read(`scenarios/${name}.txt`);
    await scenario(page, titleOf(text));
    for (const line of text.split("\n").filter((line) => line.startsWith("run "))) {
      // A file passes over a wait that is over already, but the command bar refuses it.
      if (line === "run until converged" && (await page.locator(".share").textContent()) === "100%") continue;
      await must(page, line);
      await becomes(() => isPlaying(page), false);
    }
    const [, print] = new RegExp(`"${name}", "(\\w+)"`).exec(pinned);
    await becomes(() => fingerprint(page), print, name);
    await assertSound(page);
  }
});
