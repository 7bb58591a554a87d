// The tour in which a visitor grows the room to thirty, and the promises that the layout keeps meanwhile.

import { pass } from "./clock.mjs";
import { cases } from "./harness.mjs";
import { button } from "./page.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("./screens.mjs").Size} Size
 * @typedef {{ top: number, scrollY: number, seats: Record<string, [number, number]> }} Room
 */

/**
 * What browsers leave of common screens, a tablet and a phone. `wholeTables` is the most nodes whose tables have to be whole.
 * @type {Size[]}
 */
export const WINDOWS = [
  { name: "low window", viewport: { width: 1366, height: 650 }, wholeTables: 6 },
  { name: "narrow window", viewport: { width: 1280, height: 720 }, wholeTables: 8 },
  { name: "middle window", viewport: { width: 1536, height: 730 }, wholeTables: 8 },
  { name: "large window", viewport: { width: 1920, height: 945 }, wholeTables: 12 },
  { name: "tablet", viewport: { width: 820, height: 1100 }, hasTouch: true, wholeTables: 6 },
  { name: "phone", viewport: { width: 390, height: 664 }, hasTouch: true, wholeTables: 12, scrolls: true },
];

const IN_SIGHT_MAX = 12;
const NODES_MAX = cases(14, 30);
/** The farthest that people may move for a newcomer on average, as a share of the picture. */
const MEAN_STEP_MAX = 0.25;

/** The buttons that are pressed once the room has so many nodes. */
const IN_BETWEEN = {
  6: ["Freeze grace", "Kill edsger"],
  9: ["Split the room", "Undo"],
  11: ["Thaw grace"],
  12: ["Freeze barbara", "Kill leslie", "Undo"],
  15: ["Split the room", "Undo"],
  20: ["Kill ada"],
};

/** Runs in the page. Returns the parts that the cards lack, or that are out of sight. */
function faultsOfCards({ wholeTables, mustBeInSight }) {
  const cards = [...document.querySelectorAll(".cards > .card.full")];
  const pane = document.querySelector(".cards-room").getBoundingClientRect();
  const isWithin = (inner, outer) => inner.height > 0 && inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1;

  return cards.flatMap((card) => {
    const name = card.querySelector(".name").textContent;
    const box = card.getBoundingClientRect();
    const isShown = (part) => part && isWithin(part.getBoundingClientRect(), box);
    const rows = [...card.querySelectorAll("tbody tr")].filter(isShown);
    const buttons = [...card.querySelectorAll(".signs button")].map((one) => one.getBoundingClientRect());
    const hasRow = (kind) => rows.some((row) => row.matches(kind));
    const isWhole = rows.length === cards.length;
    const isFollowing = document.querySelector(".followed-row") !== null;

    const promises = {
      "is out of sight": !mustBeInSight || isWithin(box, pane),
      "has a small button": buttons.every(({ width, height }) => Math.min(width, height) >= 23.9),
      "lacks its own row": hasRow(".own"),
      "lacks the followed row": !isFollowing || hasRow(".followed-row"),
      "does not say how its other rows stand": isWhole || isShown(card.querySelector(".other-rows")),
      "has a shortened table": isWhole || cards.length > wholeTables,
      "lacks its peers": isShown(card.querySelector(".peers")),
      "lacks its log": isShown(card.querySelector(".card-log li")),
      "does not say that it is down": card.matches(".up") || isShown(card.querySelector(".status-word")),
    };
    const broken = Object.keys(promises).filter((fault) => !promises[fault]);
    return broken.map((fault) => `the card of ${name} ${fault}`);
  });
}

/** Runs in the page. Scrolls to the middle of a card, and returns a fault if its head is not to be seen there. */
function faultsOfScrolling() {
  const pane = document.querySelector(".cards-room");
  const scroller = getComputedStyle(pane).overflowY === "visible" ? document.scrollingElement : pane;
  const card = pane.querySelector(".card.full");
  const [before, snap] = [scroller.scrollTop, pane.style.scrollSnapType];

  // A finger or a wheel passes through such places before rows snap.
  pane.style.scrollSnapType = "none";
  const edge = scroller === pane ? pane.getBoundingClientRect().top : 0;
  scroller.scrollTop += card.querySelector("tbody tr").getBoundingClientRect().top - edge;
  const name = card.querySelector(".name");
  const { left, top, height } = name.getBoundingClientRect();
  const isSeen = document.elementFromPoint(left + 2, top + height / 2) === name;
  scroller.scrollTop = before;
  pane.style.scrollSnapType = snap;
  return isSeen ? [] : ["a card's head has left its rows"];
}

/**
 * Runs in the page. Returns where the room begins, and each person's seat as shares of the picture.
 * @returns {Room}
 */
function measureRoom() {
  const picture = document.querySelector(".picture-room .picture").getBoundingClientRect();
  const seat = (disc) => {
    const { x, y, width, height } = disc.getBoundingClientRect();
    const shares = [(x + width / 2 - picture.x) / picture.width, (y + height / 2 - picture.y) / picture.height];
    return [disc.closest("[id]").id, shares];
  };
  return {
    top: Math.round(document.querySelector(".stage").getBoundingClientRect().top),
    scrollY,
    seats: Object.fromEntries([...document.querySelectorAll(".picture-room .node .disc")].map(seat)),
  };
}

/**
 * Returns what has moved for a newcomer.
 * @param {Room} before
 * @param {Room} after
 */
function faultsOfArrival(before, after) {
  const steps = Object.entries(before.seats).map(([id, [x, y]]) =>
    Math.hypot(after.seats[id][0] - x, after.seats[id][1] - y),
  );
  const meanStep = steps.reduce((sum, step) => sum + step) / steps.length;
  return [
    ...(after.scrollY === before.scrollY ? [] : ["the page has scrolled"]),
    ...(meanStep <= MEAN_STEP_MAX ? [] : [`people have moved by ${meanStep.toFixed(2)} of the picture`]),
  ];
}

/**
 * @param {Page} page
 * @param {import("./screens.mjs").Look} look
 * @param {unknown} _subject
 * @param {Size} size
 */
export async function tourGrowing(page, look, _subject, size) {
  const { top } = await page.evaluate(measureRoom);
  const check = async (moment, count, faults = []) => {
    const mustBeInSight = count <= IN_SIGHT_MAX && !size.scrolls;
    faults.push(...(await page.evaluate(faultsOfCards, { wholeTables: size.wholeTables, mustBeInSight })));
    if (!mustBeInSight) faults.push(...(await page.evaluate(faultsOfScrolling)));
    const room = await page.evaluate(measureRoom);
    if (!size.hasTouch && room.top !== top) faults.push(`the room has moved by ${room.top - top} px`);
    await look(moment, faults);
  };
  /** Presses a button without scrolling to it, and lets the room play until people have taken their seats. */
  const press = async (name) => {
    // A phone has some of them in a menu.
    await page.getByRole("button", { name, exact: true, includeHidden: true }).first().dispatchEvent("click");
    await pass(page, 12);
  };

  await button(page, "Tell Ada").click();
  await pass(page, 12);
  for (let count = 6; count <= NODES_MAX; count += 1) {
    await page.evaluate(() => scrollTo(0, 0));
    const before = await page.evaluate(measureRoom);
    await press("Add node");
    await check(`${count} nodes`, count, faultsOfArrival(before, await page.evaluate(measureRoom)));

    for (const name of IN_BETWEEN[count] ?? []) {
      await press(name);
      await page.evaluate(() => scrollTo(0, 0));
      await check(`${count} nodes, ${name}`, count);
    }
  }
}
