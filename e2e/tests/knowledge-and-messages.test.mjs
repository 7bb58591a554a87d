// The Knowledge and Messages views.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import {
  answer,
  badge,
  becomes,
  button,
  card,
  choose,
  clock,
  focused,
  menu,
  must,
  open,
  run,
  view,
} from "../support/page.mjs";

test("matrix: keys move through it, Enter asks why, and a step of the answer seeks", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await page.locator("#stage").focus();
  await page.keyboard.press("4");
  const grid = page.getByRole("grid");
  await grid.focus();
  const cursor = () => page.locator("#matrix-cursor").getAttribute("title");
  await becomes(cursor, /^ada's own/);
  for (const [key, says] of [
    ["ArrowRight", /^ada about grace:/],
    ["ArrowDown", /^grace's own/],
    ["ArrowLeft", /^grace about ada:/],
    ["ArrowUp", /^ada's own/],
    ["ArrowUp", /^ada's own/],
    ["End", /^ada about leslie:/],
    ["ArrowDown", /^grace about leslie:/],
    ["Home", /^grace about ada:/],
  ]) {
    await page.keyboard.press(key);
    await becomes(cursor, says, key);
  }
  assert.equal(await clock(page), "9.000 s", "the keys move in the grid, not in time");
  await page.keyboard.press("Enter");
  await becomes(() => answer(page).locator("h2").innerText(), /^Why does grace (not )?know ada's favourite/);
  assert.equal(await page.locator(".matrix td.asked").getAttribute("title"), await cursor());
  assert.equal(await cursor(), "grace about ada: knows version 1, the newest (Dune)");
  assert.equal(await page.locator(".matrix td.asked").textContent(), "Dune v1");
  // The whole grid is one Tab stop.
  await page.keyboard.press("Tab");
  await becomes(() => page.evaluate(() => document.activeElement.closest("[role=grid]")), null);
  assert.notEqual(await focused(page), "nowhere");

  const step = answer(page).locator(".steps button").first();
  const [at] = /^\d+\.\d{3} s/.exec(await step.innerText());
  await step.click();
  await becomes(async () => [await badge(page), await clock(page)], ["REPLAY", at]);
  await button(page, "Close answer").click();
  await becomes(() => answer(page).count(), 0);
});

test("matrix: a row shows the selection, and the menu orders the rows", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await must(page, "book edsger Kim");
  await card(page, "grace").locator(".card-name").click();
  await view(page, "Knowledge");
  const names = (rows) => page.getByRole("grid").locator(`tbody ${rows} .person-pill`).allTextContents();
  assert.deepEqual(await names("tr"), ["ada", "grace", "edsger", "barbara", "leslie"]);
  assert.deepEqual(await names("tr.selected"), ["grace"]);
  await choose(page, "View", "Most behind first");
  await becomes(() => names("tr"), ["ada", "grace", "barbara", "leslie", "edsger"]);
});

/** Returns the middle of the first line of a kind. */
const middle = (page, kind) =>
  page
    .locator(`.lanes-drawing path.flown.${kind}:not(.faded)`)
    .first()
    .evaluate((path) => {
      const [, ...ends] = /^M([\d.-]+) ([\d.-]+)L([\d.-]+) ([\d.-]+)/.exec(path.getAttribute("d")).map(Number);
      return { x: (ends[0] + ends[2]) / 2, y: (ends[1] + ends[3]) / 2 };
    });

test("lanes: a click on a line follows its rumor, and frozen and dead times are marked", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await must(page, "freeze grace");
  await must(page, "kill edsger");
  await run(page, "3s");
  await page.locator("#stage").focus();
  await page.keyboard.press("5");
  await (await menu(page, "View")).getByLabel("Shows").selectOption("whole run");
  await page.keyboard.press("Escape");
  const drawing = page.locator(".lanes-drawing svg");
  await becomes(() => drawing.getAttribute("aria-label"), / to 12(\.0+)? s\./);
  for (const kind of ["frozen", "dead"])
    assert.equal(await page.locator(`.lanes-drawing .idle.${kind}`).count(), 1, kind);
  await choose(page, "Following", "Everything at once");
  const note = () => page.locator(".view-note").innerText();
  for (const kind of ["news", "repeat"]) {
    await drawing.click({ position: await middle(page, kind) });
    await becomes(note, /: \d+ messages? \(\d+ news, /);
    assert.match(await page.locator(".following").innerText(), /^Following\sone wave of/);
    // A click beside the lines ends the selection.
    await drawing.click({ position: { x: 4, y: 2 } });
    await becomes(note, /^An arrow has the colour of the person/);
  }
});

test("views: Following stands at the same place in each, and Spread counts as the meter does", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "loss 20%; book ada Kim");
  await run(page, "20s");
  const inRoom = await page.locator(".following").boundingBox();
  for (const name of ["Knowledge", "Messages", "Tree", "Spread"]) {
    await view(page, name);
    const { x, y } = await page.locator(".following", { hasText: "Kim" }).boundingBox();
    assert.ok(Math.hypot(x - inRoom.x, y - inRoom.y) < 6, `${name}: ${x} ${y} against ${inRoom.x} ${inRoom.y}`);
  }
  assert.equal(
    `${await page.locator(".bill-total strong").innerText()} with it`,
    await page.locator(".sent-so-far").innerText(),
  );
});

test("views: Knowledge has the titles of twelve nodes on a laptop", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1280, height: 650 } });
  await must(page, "new 7");
  await run(page, "30s");
  await must(page, "book ada Kim");
  await view(page, "Knowledge");
  const ofAda = page.locator(".matrix tbody td:first-of-type");
  await becomes(() => ofAda.first().innerText(), "Kim");
  assert.equal(await ofAda.last().textContent(), "old: Dune");
});

test("views: a phone's first screen has rows of the first card, and a whole view of six nodes", async ({ newPage }) => {
  const page = await open(newPage, { path: "", viewport: { width: 390, height: 664 }, hasTouch: true });
  const bottom = (locator) => locator.evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
  const fold = async () => (await page.locator(".transport").boundingBox()).y + 1;
  assert.ok((await bottom(page.locator(".card .books tbody tr").nth(1))) <= (await fold()));

  await page.locator(".add-node").click();
  for (const [name, last] of [
    ["Knowledge", ".matrix tbody tr"],
    ["Messages", ".lane-names li"],
    ["Spread", ".bill-total"],
  ]) {
    await view(page, name);
    assert.ok((await bottom(page.locator(last).last())) <= (await bottom(page.locator(".view-panel").last())), name);
    assert.ok((await bottom(page.locator(".following"))) <= (await fold()), name);
  }
});
