// Lessons, real failures and puzzles on a phone, and in the small windows that zooming leaves.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { axe, cases, saveScreenshot, shot, test } from "../support/harness.mjs";
import { becomes, button, choose, open, place } from "../support/page.mjs";
import { playLesson, playPuzzle, press } from "../support/playing.mjs";
import { faultsOfSight } from "../support/sight.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: "reduce" };

const count = (folder) =>
  readdirSync(new URL(`../../${folder}`, import.meta.url)).filter((name) => name.endsWith(".txt")).length;
const openName = (page) => page.evaluate(() => new URLSearchParams(location.search).get("lesson"));

/** Runs in the page: the picture has to share the window with the words, at a size at which its links can be followed. */
function faultsOfPicture(mayScroll) {
  const HEIGHT_MIN = 190;
  const faults = [];
  const all = (selector) =>
    [...document.querySelectorAll(selector)].filter((it) => it.checkVisibility({ visibilityProperty: true }));

  const excess = document.documentElement.scrollHeight - document.documentElement.clientHeight;
  // A report or a recap has no picture, and is as long as it needs.
  for (const { offsetHeight } of all(".figure-room, .picture-room")) {
    if (!mayScroll && excess > 0) faults.push(`the page is ${excess} px too high`);
    if (offsetHeight < HEIGHT_MIN) faults.push(`the picture has ${offsetHeight} px`);
  }

  for (const link of all(".puzzle-room .link")) {
    const [x1, y1, x2, y2] = ["x1", "y1", "x2", "y2"].map((end) => link[end].baseVal.value);
    const length = Math.hypot(x2 - x1, y2 - y1);
    for (const disc of all(".room .disc")) {
      const { e: x, f: y } = disc.getCTM();
      const along = ((x - x1) * (x2 - x1) + (y - y1) * (y2 - y1)) / length;
      const aside = Math.abs((x - x1) * (y2 - y1) - (y - y1) * (x2 - x1)) / length;
      const { width, height } = disc.getBBox();
      const edge = (height + ((width - height) * Math.abs(y2 - y1)) / length) / 2;
      if (along > 1 && along < length - 1 && aside < edge)
        faults.push(`a link runs through "${disc.parentNode.textContent}"`);
    }
  }
  return faults;
}

/** Returns a function that adds the faults on the screen to a list. */
function looker(page, faults, mayScroll) {
  let screen = 0;
  return async () => {
    const name = `phone-${page.viewportSize().width}-${String((screen += 1)).padStart(3, "0")}-${await openName(page)}`;
    const found = [...(await faultsOfSight(page)), ...(await page.evaluate(faultsOfPicture, mayScroll))];
    faults.push(...found.map((fault) => `${name}: ${fault}`));
    if (found.length > 0 || process.env.SHOTS) await saveScreenshot(page, name, { fullPage: true });
  };
}

for (const [kind, first, total, play] of [
  ["lessons", "gossip", cases(1, 9), playLesson],
  ["real failures", "the-slow-accuser", cases(2, count("scenarios/incidents")), playLesson],
  ["puzzles", cases("late", "bridge"), cases(2, count("lessons/puzzles")), playPuzzle],
]) {
  test(`phone: in ${kind}, words and picture are in sight together`, async ({ newPage }) => {
    const page = await open(newPage, { path: `?lesson=${first}`, ...PHONE });
    const faults = [];
    const look = looker(page, faults, false);

    let played = 0;
    for (; played < cases(total, Infinity) && (await openName(page)); played += 1) await play(page, look);
    assert.equal(faults.join("\n"), "");
    assert.equal(played, total);
  });
}

test("phone: in a lower window the whole page scrolls, and the picture keeps its size", async ({ newPage }) => {
  const faults = [];
  const lowest = [320, 256];
  for (const [width, height] of cases([lowest], [[844, 340], [640, 360], lowest])) {
    const page = await open(newPage, { path: "?lesson=ttl,late", ...PHONE, viewport: { width, height } });
    const look = looker(page, faults, true);
    await playLesson(page, look);
    await playPuzzle(page, look);
    await page.close();
  }
  assert.equal(faults.join("\n"), "");
});

test("phone: rules and cards are one tap away, a loss quotes its rules, and the menu has the places", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "?lesson=tree", ...PHONE });
  for (const [name, part] of [
    ["Rules", ".rules"],
    ["Cards", ".card.full"],
  ]) {
    await button(page, name).tap();
    await page.locator(part).first().waitFor();
    await shot(page, `phone-${name}`);
    assert.deepEqual((await axe(page)).violations, []);
  }

  await button(page, "Cards").tap();
  const message = page.getByRole("button", { name: /edsger → barbara: Solaris/ });
  await message.tap();
  await button(page, "Drop").tap();
  await press(page, "Play to the end");
  await becomes(() => page.locator(".puzzle-caption").innerText(), /Rule \d: \w+/);
  assert.ok(await page.locator(".room").isVisible());

  await choose(page, "Page", "Write");
  await becomes(() => place(page), "Write");
});
