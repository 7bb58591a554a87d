// Figures about how fast news spreads and what it costs.

import assert from "node:assert/strict";
import { shot, test } from "../support/harness.mjs";
import { becomes, button, experiment, open, rest } from "../support/page.mjs";

test("figures: Check has the time of an update, and says what its traffic counts", async ({ newPage }) => {
  const page = await open(newPage, { path: "?check" });
  await page.getByRole("textbox", { name: "Nodes" }).fill("5");
  await page.keyboard.press("Enter");
  await page.getByLabel("Configuration", { exact: true }).fill("gossip_lan {\n  gossip_nodes = 1\n}\n");
  await rest(page);
  const card = await page.locator(".check-card", { hasText: "All have an update after" }).innerText();
  const [yours, , usual] = card.match(/[\d.]+(?= s)/g).map(Number);
  assert.ok(yours > 1.5 * usual, card);
  await page.getByText(/about \d+ bytes\. This counts pings/).waitFor({ state: "attached" });
  await shot(page, "figures-check");
});

test("figures: the dialog's memberlist gossips the news, and a sweep says that it has no TTL", async ({ newPage }) => {
  const page = await open(newPage);
  await page.locator(".protocol").click();
  const dialog = page.getByRole("dialog", { name: "Protocol" });
  await dialog.getByRole("button", { name: /^memberlist/ }).click();
  await shot(page, "figures-dialog");
  await button(dialog, "Use it in my room").click();
  await becomes(
    () => page.locator("#command-input").getAttribute("placeholder"),
    /protocol piggyback@2 over memberlist@2 tcp news gossip/,
  );

  await experiment(page, "Try many settings");
  await page.getByLabel("Vary").fill("ttl 2, 5, seeds 2");
  await button(page, "Run").click();
  await becomes(() => page.locator(".conclusion").innerText(), /Every value of ttl .*: piggyback ignores it/);
  await shot(page, "figures-sweep");
});
