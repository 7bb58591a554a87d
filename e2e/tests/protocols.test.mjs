// The dialog that chooses a protocol.

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { becomes, button, echo, isPlaying, open } from "../support/page.mjs";

/** Opens the dialog that chooses a protocol. */
async function protocols(page, now) {
  await page.locator(".protocol", { hasText: now }).click();
  return page.getByRole("dialog", { name: "Protocol" });
}

test("protocols: the dialog's picture is of its own room, and one press fits the visitor's room, which Undo takes back", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "?scenario=fifty-people" });
  const window = await protocols(page, "flooding");
  await window.getByRole("button", { name: /^SWIM/ }).click();
  await becomes(() => window.locator(".protocol-still .node:not(.heard, .unheard)").count(), 5);
  await button(window, "Use it in my room").click();
  await becomes(() => page.locator(".protocol .chosen").innerText(), "SWIM");
  assert.equal(await page.locator(".caption li").count(), 0, "nothing is left to warn of");

  await button(page, "SWIM: the rules").click();
  await becomes(() => page.locator(".rules li").last().innerText(), /rounds, here 6\.7, to object/);
  await page.getByRole("combobox", { name: "Indirect probes" }).selectOption("1");
  await becomes(() => echo(page), /^watercooler protocol piggyback@2 over swim@\d helpers 1/);
  for (let presses = 0; presses < 2; presses += 1) await button(page, "Undo").click();
  await becomes(() => page.locator(".protocol .chosen").innerText(), "Flooding");
});

test("protocols: one is chosen in a dialog, for this room or with its own scenario", async ({ newPage }) => {
  const page = await open(newPage);
  const window = await protocols(page, "flooding");
  const use = window.getByRole("button", { name: "Use it in my room" });
  assert.equal(await use.isDisabled(), true);
  await window.getByRole("button", { name: /^Rumor mongering/ }).click();
  await window.locator(".protocol-still .room").waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  await use.click();
  await window.waitFor({ state: "detached" });
  await button(page.locator(".rules"), "More").click();
  await page.getByRole("combobox", { name: "Direction" }).selectOption({ label: "pull" });
  assert.deepEqual((await axe(page)).violations, []);
  await becomes(
    () => page.locator("#command-input").getAttribute("placeholder"),
    "protocol rumor@1 pull feedback counter 3 over everyone",
  );
  assert.equal(await page.locator(".protocol .chosen").innerText(), "Rumor mongering");
  await protocols(page, "Rumor");
  await window.getByRole("button", { name: /^Plumtree/ }).click();
  await window.getByRole("button", { name: "Show me" }).click();
  await becomes(() => page.locator(".protocol .chosen").innerText(), /plumtree/i);
  assert.equal(await isPlaying(page), true);
});
