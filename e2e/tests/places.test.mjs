// The five places: their addresses, the browser's history, and the run that waits meanwhile.

import assert from "node:assert/strict";
import { cases, shot, test } from "../support/harness.mjs";
import { inspector, sideways } from "../support/accessibility.mjs";
import {
  becomes,
  button,
  cards,
  clock,
  fingerprint,
  go,
  isPlaying,
  must,
  open,
  place,
  run,
  scenario,
  view,
} from "../support/page.mjs";

const PLACES = { Learn: "?learn", Write: "?write", Check: "?check", Experiments: "?experiments" };
const query = (page) => new URL(page.url()).search;
/** Beside the editor the buttons of the views are hidden. */
const shownView = (page) => page.locator('.view-tools [aria-pressed="true"]').textContent();

test("places: each has an address, Back and Forward work, and the run survives", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "7s");
  await go(page, "Learn");
  await go(page, "Playground");
  await must(page, "freeze grace");
  const print = await fingerprint(page);
  for (const [name, address] of Object.entries(PLACES)) {
    await go(page, name);
    assert.equal(query(page), address);
  }
  await go(page, "Learn");
  await page.getByRole("button", { name: /^3\. How far it goes/ }).click();
  await becomes(() => query(page), "?lesson=ttl");
  await page.goBack();
  await page.getByRole("heading", { name: "The basics" }).waitFor();
  await page.goForward();
  await becomes(() => page.locator(".lesson-place").innerText(), /^Lesson 3 of 9/);
  // The oldest entries are from before the last command.
  for (const name of ["Learn", "Experiments", "Check", "Write", "Learn", "Playground", "Learn", "Playground"]) {
    await page.goBack();
    await becomes(() => place(page), name);
  }
  assert.deepEqual([await clock(page), await fingerprint(page)], ["7.000 s", print]);
  await go(page, "Experiments");
  await page.reload();
  await page.getByRole("heading", { name: "Sweep settings" }).waitFor();
  await go(page, "Playground");
  await becomes(() => page.locator(".card.frozen").count(), 1, "the address of another place has the run too");
});

test("places: a chosen scenario has an entry, and Back returns to the room as it was", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "freeze grace");
  await run(page, "7s");
  const own = await fingerprint(page);
  await view(page, "Knowledge");
  await scenario(page, "Fifty people");
  assert.equal(query(page), "?scenario=fifty-people");

  await page.goBack();
  await becomes(() => clock(page), "7.000 s");
  assert.deepEqual([await shownView(page), await fingerprint(page)], ["Knowledge", own]);

  await go(page, "Learn");
  await page.getByRole("button", { name: /^SWIM/ }).click();
  await becomes(() => query(page), "?scenario=ping-ask-suspect");
  await page.goBack();
  await becomes(() => place(page), "Learn");
  await go(page, "Playground");
  assert.equal(await fingerprint(page), own);
});

test("places: a run waits while it is out of sight, and keys leave it alone", async ({ newPage }) => {
  const page = await open(newPage, { path: "" });
  await go(page, "Learn");
  assert.equal(await page.title(), "Learn - Watercooler");
  await page.keyboard.press("n");
  await page.getByRole("button", { name: "Begin with lesson 1" }).click();
  await go(page, "Playground");
  await becomes(() => isPlaying(page), true);
  assert.equal(await cards(page).count(), 5);
});

test("places: they are accessible, and fit a phone", async ({ newPage }) => {
  const page = await open(newPage, { path: "?learn" });
  const look = inspector(page);
  for (const name of cases(["Experiments"], ["Learn", "Check", "Experiments"])) {
    await go(page, name);
    await page.setViewportSize({ width: 1280, height: 720 });
    await look(name);
    await page.setViewportSize({ width: 360, height: 740 });
    assert.deepEqual(await sideways(page), [], name);
    await shot(page, `places-${name}`);
  }
  look.verdict();
});

test("places: the experiments have ready examples", async ({ newPage }) => {
  const page = await open(newPage, { path: "?experiments" });
  await button(page, "Run this sweep").click();
  await becomes(() => page.getByRole("main").getByRole("status").innerText(), /of 400 runs|All 400 runs/);
  assert.equal(new URL(page.url()).search, "?experiments=sweep");
  await button(page, "Back to Experiments").click();
  await page.goBack();
  await page.getByRole("main", { name: "Try many settings" }).waitFor();
  await page.goForward();
  await button(page, "Ask what if").click();
  await page.getByRole("combobox", { name: "What to change" }).waitFor();
  assert.equal(await place(page), "Playground");
});
