// Robustness: large rooms and missing storage.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import {
  assertSound,
  becomes,
  button,
  cards,
  echo,
  eventually,
  help,
  isPlaying,
  milliseconds,
  must,
  open,
  run,
  step,
  tab,
  view,
} from "../support/page.mjs";

test("robust: the page responds while 1000 nodes gossip", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new 1000");
  await view(page, "Cards");
  // Only the tiles near the visible ones are on the page, and scrolling brings the others.
  const tiles = page.locator(".mixed > .cards");
  await tiles.evaluate((list) => list.scrollTo(0, list.scrollHeight));
  await becomes(() => tiles.locator(".card-name").last().getAttribute("title"), / :9005,/);
  assert.ok((await tiles.locator(".card").count()) <= 400);
  await button(page, "Start").click();
  // Frames are drawn while time passes: the clock shows several times, however long that takes.
  await page.waitForFunction(
    () => (window.times_ ??= new Set()).add(document.querySelector(".time").textContent).size > 5,
  );
  await eventually(async () => assert.ok((await milliseconds(page)) > 600));
  // Typing works during playback.
  await page.locator("#command-input").pressSequentially("freeze ada");
  await becomes(() => page.locator("#command-input").inputValue(), "freeze ada");
  await page.keyboard.press("Enter");
  await becomes(() => echo(page), /^watercooler freeze ada/);
  await page.locator(".card-name").nth(40).click();
  await becomes(() => page.locator(".card.full.selected").count(), 1);
  await tab(page, "Log");
  await page.getByRole("button", { name: /^Only / }).click();
  await button(page, "Pause").click();
  await becomes(() => isPlaying(page), false);
  await view(page, "Picture");
  // All nodes are drawn, but only one has its own element.
  await becomes(
    () => page.locator(".room").getAttribute("aria-label"),
    "Picture of the room: 1005 nodes; the cards list the same",
  );
  assert.equal(await page.locator("g.node").count(), 1);
  await step(page, "Step one event");
  await view(page, "Both");
  await assertSound(page);
  await button(page, "Start afresh").click();
  await becomes(() => cards(page).count(), 5);
});

test("robust: the page works with storage that it cannot use", async ({ newPage }) => {
  const inits = [
    () => Object.defineProperty(window, "localStorage", { value: null }),
    () => localStorage.setItem("watercooler.display", '{"theme":"purple","text":-3'),
    () => localStorage.setItem("watercooler.display", '{"text":9000,"more":1}'),
  ];
  for (const init of cases(inits.slice(-1), inits)) {
    const page = await open(newPage, { init });
    await help(page, "Display");
    await page.getByLabel("Colours").selectOption("dark");
    await button(page, "Close").click();
    await becomes(() => page.locator("html").getAttribute("data-theme"), "dark");
    assert.equal(await page.locator("html").getAttribute("data-text"), "100");
    await run(page, "1s");
  }
});

test("robust: display settings are stored, and can be reset", async ({ newPage }) => {
  const page = await open(newPage);
  const set = async (label, value) => {
    await help(page, "Display");
    await page.getByLabel(label).selectOption(value);
    await button(page, "Close").click();
  };
  await set("Colours", "dark");
  await set("Size of text", "125%");
  await page.reload();
  await page.locator("#app > .app").waitFor();
  const root = page.locator("html");
  await becomes(
    async () => [await root.getAttribute("data-theme"), await root.getAttribute("data-text")],
    ["dark", "125"],
  );
  await set("Colours", "system");
  await set("Size of text", "100%");
  await becomes(
    async () => [await root.getAttribute("data-theme"), await root.getAttribute("data-text")],
    ["light", "100"],
  );
  await help(page, "Display");
  await page.getByLabel("No moving dots: draw arrows instead").check();
  await page.locator("#density").selectOption("tile");
  await button(page, "Close").click();
  await becomes(() => root.getAttribute("data-motion"), "still");
  await becomes(() => page.locator(".cards.tile > .card.tile").count(), 5);
  await page.emulateMedia({ colorScheme: "dark" });
  await becomes(() => root.getAttribute("data-theme"), "dark");
});
