// All screens that we ship, by kind, and the tours that lead through them.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { openHeld, pass, passUntil } from "./clock.mjs";
import { WINDOWS, tourGrowing } from "./growing.mjs";
import { saveScreenshot, test } from "./harness.mjs";
import { button, choose, help, isPlaying, must, open, playButton, rest, share, showMore, tab, view } from "./page.mjs";
import { playLesson, playPuzzle } from "./playing.mjs";
import { faultsOfSight } from "./sight.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {(moment?: string, otherFaults?: string[]) => Promise<void>} Look
 * @typedef {{ name: string, query: string, task?: string }} Subject
 * @typedef {(page: Page, look: Look, subject: Subject, size: Size) => Promise<void>} Tour
 * @typedef {{ name: string, open: Function, tour: Tour, subjects: Subject[] }} Kind
 * @typedef {{ name: string, viewport: { width: number, height: number }, hasTouch?: boolean, isPresented?: boolean, wholeTables?: number,
 *   scrolls?: boolean }} Size
 */

/** @type {Size[]} */
export const SIZES = [
  { name: "laptop", viewport: { width: 1280, height: 720 } },
  { name: "phone", viewport: { width: 390, height: 664 }, hasTouch: true },
  { name: "projector", viewport: { width: 1024, height: 768 }, isPresented: true },
  { name: "hall", viewport: { width: 1920, height: 1080 }, isPresented: true },
];

// ---- Tours. A room has a held clock, so that each visit sees the same moments. ----

const settle = (page) =>
  passUntil(page, async () => assert.equal(await page.locator("html[data-busy], .settling").count(), 0));

/** Gives commands, and lets the room play for a few frames. */
async function playAfter(page, line) {
  if (await isPlaying(page)) await playButton(page).dispatchEvent("click");
  await must(page, line);
  await settle(page);

  const openBar = page.locator('.to-command[aria-expanded="true"]:visible');
  if (await openBar.count()) await openBar.dispatchEvent("click");
  await playButton(page).dispatchEvent("click");
  await page.evaluate(() => scrollTo(0, 0));
  await pass(page, 1);
  await settle(page);
}

async function tourRoom(page, look, { task }) {
  await settle(page);
  await look("start");
  await playAfter(page, "run 3s");
  await look("running");
  await playAfter(page, task ? `run 4s; ${task}; run 7s` : "run 11s");
  await look("after the task");
}

async function tourFirstMinute(page, look) {
  await look("start");
  // The stage has no first minute.
  if (!(await button(page, "Tell Ada").isVisible())) return;

  for (const name of ["Tell Ada", "2 Block it", "3 Grow it"]) {
    await button(page, name).click();
    await pass(page, 6);
    await settle(page);
    await look(name);
    await playAfter(page, "run 12s");
    await look(`after ${name}`);
  }
}

async function tourViews(page, look) {
  await playAfter(page, "run 4s; freeze 8002; kill 8003; book 8001 Middlemarch; run 3s");
  await playButton(page).click();
  for (const name of ["Cards", "Picture", "Knowledge", "Messages", "Spread", "Tree"]) {
    await view(page, name);
    await settle(page);
    await look(name);
  }

  // Under the held clock, a frame does so little work that the other seeds would take minutes.
  await view(page, "What if");
  await passUntil(page, async () => {
    await pass(page, 20);
    assert.ok(await button(page, "Keep this change").isVisible());
  });
  await pass(page, 80);
  if (await button(page, "Stop").isVisible()) await button(page, "Stop").click();
  await page.evaluate(() => scrollTo(0, 0));
  await settle(page);
  await look("What if");

  await page.locator("summary", { hasText: "Type a change" }).click();
  await settle(page);
  await look("a typed change");
  await page.keyboard.press("Escape");

  await view(page, "Both");
  for (const name of ["Log", "Send", "Run"]) {
    await tab(page, name);
    await look(name);
  }
}

/** Looks at the answer of What if, with its charts, by day and in the dark. */
async function tourAnswer(page, look, _, { isPresented }) {
  if (isPresented) await button(page, "Leave").click();
  await view(page, "What if");
  if (isPresented) await button(page, "Present").click();
  await page.locator(".value-chart.price").waitFor();
  await rest(page);
  await page.evaluate(() => scrollTo(0, 0));
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    const isCut = isPresented && (await page.locator(".what-if-stage").evaluateAll(isScrolling));
    await look(colorScheme, isCut ? ["a class cannot see the whole answer"] : []);
  }
}

/** Looks at the views beside the room, by day and in the dark, after a book has met a loss, a frozen node and a dead one. */
async function tourSideViews(page, look, { task }) {
  await playAfter(
    page,
    `${task}; loss 20%; book 8001 Middlemarch; freeze 8002; gossip 8001; run 2s; kill 8003; run 6s`,
  );
  if (await isPlaying(page)) await playButton(page).click();
  await showMore(page);
  for (const name of ["Knowledge", "Messages", "Tree", "Spread"]) {
    await view(page, name);
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      await pass(page, 1);
      await settle(page);
      await look(`${name}, ${colorScheme}`);
    }
  }
}

async function tourMenus(page, look) {
  await playAfter(page, "run 4s; book 8001 Middlemarch; run 3s");
  await showMore(page);
  await look("all controls");

  const menus = await page.locator(".popover > summary:visible").elementHandles();
  for (const opener of [...menus, page.locator(".node .disc").last(), page.locator(".card .dots").first()]) {
    await opener.click({ force: true });
    await pass(page, 1);
    await look();
    await page.keyboard.press("Escape");
    await pass(page, 1);
  }
  for (const [name, opens] of [
    ["Keys", () => help(page, "Keys")],
    ["Display", () => help(page, "Display")],
    ["More faults", () => choose(page, "Faults", "More faults…")],
    ["Share", () => share(page)],
  ]) {
    await opens();
    await look(name);
    await page.keyboard.press("Escape");
    await pass(page, 1);
  }
}

async function tourPlan(page, look) {
  const PRESSES = 3;
  await look("start");
  for (let presses = 0; presses < PRESSES; presses += 1) {
    await page.keyboard.press("PageDown");
    await settle(page);
    await look();
  }
}

/** Looks at a place, and again after a press on the button that is its task. */
async function tourPlace(page, look, { query, task }) {
  if (query === "write") await page.locator(".cm-content").waitFor();
  await rest(page);
  await look("start");
  if (!task) return;

  await page.getByRole("button", { name: task }).first().click();
  await rest(page);
  await look(task);
}

// ---- Subjects ----

/** Returns a subject for each file in a folder. `option` opens it in an address. */
function filesOf(folder, option) {
  const url = new URL(`../../${folder}/`, import.meta.url);
  const files = readdirSync(url).filter((file) => file.endsWith(".txt"));
  return files.map((file) => {
    const name = file.replace(".txt", "");
    const task = /^# task: .*? -> (.*)$/m.exec(readFileSync(new URL(file, url), "utf8"))?.[1];
    return { name, query: `${option}=${name}`, task };
  });
}

const named = (option, ...names) => names.map((name) => ({ name, query: `${option}=${name}` }));
const place = (query, task) => ({ name: query, query, task });
const openStill = (newPage, options) => open(newPage, { ...options, reducedMotion: "reduce" });

const SOME_ROOMS = named("scenario", "first-rumor", "lossy-room", "ping-ask-suspect", "fifty-people");
// That file is the exercise of Write.
const LESSONS = filesOf("lessons", "lesson").filter(({ name }) => name !== "write-it-yourself");
const PLANS = named("lesson", "swim,ttl", "averaging,ttl", "anti-entropy,ttl", "crdt,ttl");
const PLACES = [
  place("learn"),
  place("write", "Reference"),
  place("check", "Consul"),
  place("experiments", "Run this sweep"),
  ...["protocols", "published", "bugs"].map((name) => place(`experiments=${name}`)),
  place("crowd"),
  place("lesson=bridge,narrow&homework=week-3"),
  place("lesson=bridge,narrow&homework=week-3&marking"),
];

/** @type {Kind[]} */
export const KINDS = [
  { name: "first minute", open: openHeld, tour: tourFirstMinute, subjects: [{ name: "home", query: "" }] },
  { name: "room", open: openHeld, tour: tourRoom, subjects: filesOf("scenarios", "scenario") },
  { name: "protocol", open: openHeld, tour: tourRoom, subjects: filesOf("scenarios/protocols", "scenario") },
  { name: "plan", open: openHeld, tour: tourPlan, subjects: PLANS },
  { name: "views", open: openHeld, tour: tourViews, subjects: SOME_ROOMS },
  { name: "menus", open: openHeld, tour: tourMenus, subjects: SOME_ROOMS },
  { name: "lesson", open: openStill, tour: playLesson, subjects: LESSONS },
  { name: "failure", open: openStill, tour: playLesson, subjects: filesOf("scenarios/incidents", "lesson") },
  { name: "puzzle", open: openStill, tour: playPuzzle, subjects: filesOf("lessons/puzzles", "lesson") },
  { name: "place", open: openStill, tour: tourPlace, subjects: PLACES },
];

/**
 * The visitor who adds nodes. It has sizes of its own.
 * @type {Kind}
 */
export const GROWING = { name: "growing", open: openHeld, tour: tourGrowing, subjects: [{ name: "home", query: "" }] };

const crowd = (count) => `remove all; set gossip off; set peers 0; set ttl 20; set topology regular 4; new ${count}`;

/**
 * The views beside the room, by the number of nodes. Only `make screens` has them.
 * @type {Kind}
 */
const SIDE_VIEWS = {
  name: "side views",
  open: openHeld,
  tour: tourSideViews,
  subjects: Object.entries({ 5: "run 8s", 12: "new 7; run 14s", 60: crowd(60), 1000: crowd(1000) }).map(
    ([count, task]) => ({ name: `of ${count}`, query: "explore", task }),
  ),
};

/**
 * The first question of each protocol. Only `make screens` has them.
 * @type {Kind}
 */
const ANSWERS = {
  name: "answer",
  open: openStill,
  tour: tourAnswer,
  subjects: filesOf("scenarios/protocols", "scenario"),
};

/** Each kind with the sizes in which it is checked. */
export const SERIES = [
  ...WINDOWS.map((size) => ({ kind: GROWING, size })),
  ...[...KINDS, SIDE_VIEWS, ANSWERS].flatMap((kind) => SIZES.map((size) => ({ kind, size }))),
];

const isScrolling = (parts) => parts.some((part) => part.scrollHeight > part.clientHeight + 2);

/**
 * Adds the test that checks all screens of a subject in one size. A screen with a fault is saved.
 * @param {Kind} kind
 * @param {Subject} subject
 * @param {Size} size
 * @param {(page: Page, label: string) => Promise<void>} [onScreen]
 */
export function testScreens(kind, subject, size, onScreen) {
  test(`screens: ${size.name}, ${kind.name} ${subject.name}`, async ({ newPage }) => {
    const { viewport, hasTouch, isPresented } = size;
    const query = [subject.query, isPresented && "present=1"].filter(Boolean).join("&");
    const page = await kind.open(newPage, { path: query && `?${query}`, viewport, hasTouch });

    const faults = [];
    let count = 0;
    const look = async (moment = "", otherFaults = []) => {
      count += 1;
      const label = `${subject.name} ${count} ${moment}`.trim();
      const found = [...otherFaults, ...(await faultsOfSight(page))];
      // Only a user's own text may make the caption scroll.
      if (await page.locator(".caption-text[tabindex]").evaluateAll(isScrolling)) found.push("the caption scrolls");
      faults.push(...found.map((fault) => `${label}: ${fault}`));
      if (found.length > 0) await saveScreenshot(page, `${size.name} ${kind.name} ${label}`);
      await onScreen?.(page, label);
    };
    await kind.tour(page, look, subject, size);

    assert.ok(faults.length === 0, ["", ...faults].join("\n"));
  });
}
