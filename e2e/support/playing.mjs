// Plays a lesson or a puzzle from its first screen to its last.

import assert from "node:assert/strict";
import { rest } from "./page.mjs";

/** @typedef {import("playwright-core").Page} Page */

const MAIN = ".lesson-steps .primary";

const has = async (page, name) =>
  (await page.locator(".lesson-buttons button:enabled").allTextContents()).includes(name);

/**
 * Presses a button of the lesson, and skips to the next stop.
 * @param {Page} page
 * @param {string} [name]
 */
export async function press(page, name) {
  const wanted = name ? page.locator(".lesson-buttons button", { hasText: name }) : page.locator(MAIN);
  await wanted.dispatchEvent("click");
  await skip(page);
}

/**
 * Skips ahead while time runs. Looking and pressing are one step, because the button changes its meaning when time stops.
 * @param {Page} page
 */
export async function skip(page) {
  const pressSkip = (all) => {
    const button = all.find(({ textContent }) => /^skip ahead$/i.test(textContent));
    button?.click();
    return button !== undefined;
  };
  do await rest(page);
  while (await page.locator("button").evaluateAll(pressSkip));
}

/**
 * Goes through a lesson with all its fixes and things to try, and on to the next.
 * @param {Page} page
 * @param {() => Promise<void>} look Is called on each screen.
 */
export async function playLesson(page, look) {
  const address = () => page.evaluate(() => location.search);
  const start = await address();
  while ((await address()) === start) {
    await look();
    await press(page);
  }
}

/**
 * Loses a puzzle turn by turn, reads its hints, watches its solution, and goes on to the next.
 * @param {Page} page
 * @param {() => Promise<void>} look Is called on each screen.
 */
export async function playPuzzle(page, look) {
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
