// Lessons, real failures and puzzles on a phone, and in the small windows that zooming leaves.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { axe, drawn, saveScreenshot, shot, test } from "./harness.mjs";
import { becomes, button, choose, open, place, rest } from "./page.mjs";
import { faultsOfSight } from "./sight.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, reducedMotion: "reduce" };
const MAIN = ".lesson-steps .primary";

const count = (folder) =>
  readdirSync(new URL(`../${folder}`, import.meta.url)).filter((name) => name.endsWith(".txt")).length;
const openName = (page) => page.evaluate(() => new URLSearchParams(location.search).get("lesson"));
const has = async (page, name) =>
  (await page.locator(".lesson-buttons button:enabled").allTextContents()).includes(name);

/** Presses a button of the lesson, and skips to the next stop. */
async function press(page, name) {
  const wanted = name ? page.locator(".lesson-buttons button", { hasText: name }) : page.locator(MAIN);
  await wanted.dispatchEvent("click");
  await skip(page);
}

/** Skips ahead while time runs. Looking and pressing are one step, because the button changes its meaning when time stops. */
async function skip(page) {
  await page
    .locator("button")
    .evaluateAll((all) => all.find(({ textContent }) => textContent === "Skip ahead")?.click());
  await rest(page);
}

/** Goes through a lesson with all its fixes and things to try, and on to the next. */
async function playLesson(page, look) {
  const address = () => page.evaluate(() => location.search);
  const start = await address();
  while ((await address()) === start) {
    await look();
    await press(page);
  }
}

/** Loses a puzzle turn by turn, reads its hints, watches its solution, and goes on to the next. */
async function playPuzzle(page, look) {
  const playUntil = async (label) => {
    await look();
    while (!(await has(page, label))) {
      await press(page);
      await look();
    }
  };

  await playUntil("Try again");
  await press(page);
  while (await has(page, "Hint")) {
    await press(page, "Hint");
    assert.ok(await page.locator(".puzzle-hint").last().isVisible());
    await look();
  }
  await press(page, "Show a solution");
  await playUntil("Try it yourself");
  await press(page);
}

/** Returns a function that adds the faults on the screen to a list. */
function looker(page, faults, mayScroll) {
  let screen = 0;
  return async () => {
    await drawn(page);
    const name = `phone-${page.viewportSize().width}-${String((screen += 1)).padStart(3, "0")}-${await openName(page)}`;
    const found = await page.evaluate(faultsOfSight, mayScroll);
    faults.push(...found.map((fault) => `${name}: ${fault}`));
    if (found.length > 0 || process.env.SHOTS) await saveScreenshot(page, name, { fullPage: true });
  };
}

for (const [kind, first, total, play] of [
  ["lessons", "gossip", 9, playLesson],
  ["real failures", "the-slow-accuser", count("scenarios/incidents"), playLesson],
  ["puzzles", "bridge", count("lessons/puzzles"), playPuzzle],
]) {
  test(`phone: in all ${kind}, words and picture are in sight together`, async ({ newPage }) => {
    const page = await open(newPage, { path: `?lesson=${first}`, ...PHONE });
    const faults = [];
    const look = looker(page, faults, false);

    let played = 0;
    for (; await openName(page); played += 1) await play(page, look);
    assert.equal(faults.join("\n"), "");
    assert.equal(played, total);
  });
}

test("phone: in a lower window the whole page scrolls, and the picture keeps its size", async ({ newPage }) => {
  const faults = [];
  for (const [width, height] of [
    [844, 340],
    [640, 360],
    [320, 256],
  ]) {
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
