// A short tour by keyboard alone. Controls are found by role and name, as with a screen reader.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import { badge, becomes, caption, card, clock, focused, isPlaying, open, rest } from "../support/page.mjs";

/** Presses Tab or Shift+Tab, and arrow keys within a group, until the control with that role and name has the focus. */
async function reach(page, role, name, key = "Tab") {
  // Finding by role is slow, so it is done once.
  const wanted = await page.getByRole(role, { name, exact: true }).first().elementHandle();
  for (let step = 0; step < 60; step += 1) {
    const next = await wanted.evaluate((one, key) => {
      if (one === document.activeElement) return null;
      const isInGroup =
        !one.closest(".popover-panel") && document.activeElement.closest("[role=toolbar]")?.contains(one);
      return isInGroup ? "ArrowRight" : key;
    }, key);
    if (!next) return;
    await page.keyboard.press(next);
  }
  assert.fail(`nobody gets to the ${role} ${name}; the focus is on ${await focused(page)}`);
}

async function press(page, name, role = "button") {
  await reach(page, role, name);
  await page.keyboard.press("Enter");
}

test("walk: gossip, a fault, back in time, a typed change and a link, by keyboard alone", async ({ newPage }) => {
  const page = await open(newPage);
  const spoken = (words) => becomes(async () => (await page.getByRole("status").allInnerTexts()).join(" "), words);
  const say = async (line) => {
    await page.keyboard.press("Control+k");
    await page.keyboard.type(`${line}\n`);
    await rest(page);
    await page.keyboard.press("Escape");
  };

  await press(page, "Start");
  await becomes(() => isPlaying(page), true);
  await becomes(() => focused(page), "Pause", "the focused button now pauses");
  await becomes(() => caption(page), /So far|heard|knows everything/);
  await press(page, "Pause");
  await spoken(/nodes know/);

  await say("freeze grace");
  await becomes(() => card(page, "grace").getAttribute("class"), /\bfrozen\b/);
  await say("run 3s");
  const then = await clock(page);

  // Going back to the start, and returning.
  await reach(page, "button", "Play");
  await page.keyboard.press("Home");
  await becomes(async () => [await badge(page), await clock(page)], ["REPLAY", "0.000 s"]);
  await page.keyboard.press("Shift+Period");
  await becomes(async () => (await clock(page)) === "0.000 s", false);
  await page.keyboard.press("End");
  await becomes(async () => [await badge(page), await clock(page)], ["LIVE", then]);

  // The room beside the same room with loss.
  await page.locator(".view-tools [aria-pressed=true]").focus();
  await press(page, "What if");
  await page.getByText("Type a change").press("Enter");
  await becomes(() => focused(page), /^What if the room had had/);
  await page.keyboard.type("loss 30%\n");
  await page.getByRole("heading", { name: "What if: “loss 30%”" }).waitFor();
  await press(page, "Room");

  // A link.
  await press(page, "Share");
  const window = page.getByRole("dialog", { name: "Share" });
  await window.getByText("What the link opens").press("Enter");
  await press(page, "This moment");
  const link = window.getByRole("textbox", { name: "Link", exact: true });
  await becomes(() => link.inputValue(), /#w\d+\./);
  await press(page, "Copy link");
  await becomes(() => window.getByRole("status").innerText(), /^(Copied|This browser)/);
  await page.keyboard.press("Escape");
  await becomes(() => window.count(), 0);
  assert.equal(await focused(page), "Share");
});
