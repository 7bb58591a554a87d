// What a screen reader finds and is told in lessons and puzzles.

import assert from "node:assert/strict";
import { cases, drawn, test } from "../support/harness.mjs";
import { becomes, button, card, focused, open } from "../support/page.mjs";

/** Sends the events that Chromium makes of a screen reader's "activate". */
async function activate(page, name) {
  await page
    .getByRole("button", { name })
    .first()
    .evaluate((element) => {
      for (const type of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"])
        element.dispatchEvent(new PointerEvent(type, { bubbles: true, detail: Number(type === "click") }));
    });
  await drawn(page);
}

/** Returns a function that gives all announcements from now on. */
async function listen(page) {
  await page.getByRole("status").evaluate((region) => {
    window.heard = [];
    const observer = new MutationObserver(() => window.heard.push(region.textContent));
    observer.observe(region, { subtree: true, childList: true, characterData: true });
  });
  return () => page.evaluate(() => window.heard.join("\n"));
}

test("screen reader: people tell their links and open their menus, and hint and verdict are told once", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "?lesson=narrow" });
  const heard = await listen(page);

  await activate(page, "Hint");
  for (const name of ["frances", "tony"]) {
    await activate(page, new RegExp(`^${name} .*has not heard; linked to \\w+`));
    await becomes(() => focused(page), "Freeze");
    await activate(page, "Freeze");
  }
  await activate(page, "Play to the end");

  const all = await becomes(heard, /\nSolved! .*$/);
  assert.deepEqual(all.match(/Hint 1|Solved!|messages sent/g), ["Hint 1", "Solved!"]);
});

test("screen reader: a waiting message tells its label and opens its menu", async ({ newPage }) => {
  const page = await open(newPage, { path: "?lesson=late" });
  const heard = await listen(page);
  await activate(page, /^barbara/);
  await becomes(() => page.getByRole("alert").innerText(), "You cannot pick barbara for this move.");

  await activate(page, /^Message \d+, ada → grace: TTL 5$/);
  await becomes(() => focused(page), "Delay by 2 s");
  await activate(page, "Delay by 2 s");
  await activate(page, "Undo");
  assert.notEqual(await focused(page), "nowhere");

  await activate(page, "Next turn");
  await becomes(heard, /0 moves left.*1 move left.*Turn 2 of 5.*From grace to leslie: TTL 4/s);
});

test("screen reader: a lesson tells its links, and the caption at which time stops", async ({ newPage }) => {
  const page = await open(newPage, { path: "?lesson=gossip" });
  const heard = await listen(page);
  assert.match(
    await page.getByRole("list", { name: "The people" }).textContent(),
    /^ada[^;]*; linked to \w+, \w+, \w+ and/i,
  );

  await button(page, "10 s").click();
  assert.doesNotMatch(await becomes(heard, /Ada tells the four people she knows\..*$/), /messages sent/);
});

test("screen reader: a card's own book takes the focus, and Enter edits it", async ({ newPage }) => {
  const page = await open(newPage);
  const book = card(page, "ada").locator(".changes");
  await book.press("Enter");
  await page.getByRole("textbox", { name: "Favourite book of ada" }).fill("Solaris");
  await page.keyboard.press("Enter");
  await becomes(() => page.locator(":focus").getAttribute("aria-label"), "Solaris: change the favourite of ada");
});

test("screen reader: links have a contrast of 3 to 1, for those who see a little", async ({ newPage }) => {
  const haveContrast = (links) => {
    const channels = (colour) => colour.match(/[\d.]+/g).map((value) => value / 255);
    const linear = (value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
    const light = ([red, green, blue]) => 0.2126 * linear(red) + 0.7152 * linear(green) + 0.0722 * linear(blue) + 0.05;
    const ground = channels(getComputedStyle(document.querySelector(".app")).backgroundColor);

    const contrasts = links.map((link) => {
      const { stroke, opacity } = getComputedStyle(link);
      const ratio =
        light(channels(stroke).map((value, at) => value * opacity + ground[at] * (1 - opacity))) / light(ground);
      return Math.max(ratio, 1 / ratio);
    });
    return links.length > 0 && Math.min(...contrasts) >= 3;
  };

  for (const path of cases(["?explore", "?lesson=ttl"], ["?explore", "?lesson=narrow", "?lesson=ttl"])) {
    const page = await open(newPage, { path });
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      await page.locator(`html[data-theme=${colorScheme}]`).waitFor();
      assert.ok(await page.locator(".link, path.line-known").evaluateAll(haveContrast), `${path}, ${colorScheme}`);
    }
  }
});
