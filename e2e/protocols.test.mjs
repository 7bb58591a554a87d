// The dialog that chooses a protocol.

import assert from "node:assert/strict";
import { axe, test } from "./harness.mjs";
import { becomes, card, echo, open, run } from "./page.mjs";

/** Opens the dialog that chooses a protocol. */
async function protocols(page, now) {
  await page.locator(".protocol", { hasText: now }).click();
  return page.getByRole("dialog", { name: "Protocol" });
}

test("protocols: one is chosen in a dialog, and the cards use its terms", async ({ newPage }) => {
  const page = await open(newPage);
  const window = await protocols(page, "flooding");
  const line = () => window.locator("code").innerText();
  assert.equal(await window.getByRole("button", { name: "All nodes run this" }).isDisabled(), true);
  await window.getByLabel("How news spreads").selectOption("rumor");
  await becomes(line, "protocol rumor@1 push feedback counter 2");
  await window.getByLabel("K", { exact: true }).fill("0");
  await window.getByLabel("K", { exact: true }).press("Tab");
  await becomes(line, "protocol rumor@1 push feedback counter 1", "the minimum is 1");
  await window.getByLabel(/^Push, pull or both/).selectOption("pull");
  await window.getByLabel("Membership").selectOption("everyone");
  await becomes(line, "protocol rumor@1 pull feedback counter 1 over everyone");
  assert.deepEqual((await axe(page)).violations, []);
  await window.getByRole("button", { name: "Let all nodes run this" }).click();
  await window.waitFor({ state: "detached" });
  await becomes(
    () => echo(page),
    /^watercooler protocol rumor@1 pull feedback counter 1 over everyone: lets every node run rumor/,
  );
  assert.equal(await page.locator(".protocol .chosen").innerText(), "Rumor");
  await run(page, "9s");
  await becomes(() => card(page, "ada").innerText(), /still tells (nothing|\d rumors?)/);
  await becomes(() => card(page, "ada").locator(".peers").innerText(), /everyone/);
});
