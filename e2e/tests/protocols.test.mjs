// The dialog that chooses a protocol.

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { becomes, echo, isPlaying, open } from "../support/page.mjs";

/** Opens the dialog that chooses a protocol. */
async function protocols(page, now) {
  await page.locator(".protocol", { hasText: now }).click();
  return page.getByRole("dialog", { name: "Protocol" });
}

test("protocols: the dialog's picture is of its own room, and it warns of a timing that does not suit", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "?scenario=fifty-people" });
  const window = await protocols(page, "flooding");
  await window.getByRole("button", { name: /^SWIM/ }).click();
  await becomes(() => window.locator(".protocol-still .node:not(.heard, .unheard)").count(), 5);
  assert.match(await window.getByRole("note").innerText(), /^SWIM will be slow to watch/);
  await window.getByRole("button", { name: "Use it with a timing that suits it" }).click();
  await becomes(() => page.locator(".protocol .chosen").innerText(), /^SWIM/);
  assert.equal(await page.locator(".caption li").count(), 0, "nothing is left to warn of");
});

test("protocols: one is chosen in a dialog, for this room or with its own scenario", async ({ newPage }) => {
  const page = await open(newPage);
  const window = await protocols(page, "flooding");
  const use = window.getByRole("button", { name: "Use it in my room" });
  assert.equal(await use.isDisabled(), true);
  await window.getByRole("button", { name: /^Rumor mongering/ }).click();
  await window.locator(".protocol-still .room").waitFor();
  await window.getByText("Options").click();
  const count = window.getByLabel("K", { exact: true });
  await count.fill("0");
  await count.press("Tab");
  await becomes(() => count.inputValue(), "1", "the minimum is 1");
  await window.locator("#push").selectOption("pull");
  assert.deepEqual((await axe(page)).violations, []);
  await use.click();
  await window.waitFor({ state: "detached" });
  await becomes(() => echo(page), /^watercooler protocol rumor@1 pull feedback counter 1: lets every node run rumor/);
  assert.equal(await page.locator(".protocol .chosen").innerText(), "Rumor");
  await protocols(page, "Rumor");
  await window.getByRole("button", { name: /^Plumtree/ }).click();
  await window.getByRole("button", { name: "Show me" }).click();
  await becomes(() => page.locator(".protocol .chosen").innerText(), /plumtree/i);
  assert.equal(await isPlaying(page), true);
});
