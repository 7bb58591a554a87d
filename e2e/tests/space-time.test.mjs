// The Messages view with ranges of time, and the Knowledge view of a large room.

import assert from "node:assert/strict";
import { shot, test } from "../support/harness.mjs";
import {
  answer,
  badge,
  becomes,
  choose,
  clock,
  eventually,
  fastEmptyRoom,
  menu,
  milliseconds,
  must,
  open,
  run,
  tab,
  view,
} from "../support/page.mjs";

const drawing = (page) => page.locator(".lanes-drawing");

/** Returns the numbers of lanes and messages and the range of time, from the label of the diagram. */
const shown = async (page) =>
  /: (\d+) lanes, (\d+) messages, from ([\d.]+) s to ([\d.]+) s\./
    .exec(await drawing(page).locator("svg").getAttribute("aria-label"))
    .slice(1)
    .map(Number);
const stretch = async (page) => (await shown(page)).slice(2);

/** Returns the times in the log, in seconds. */
const times = (page) =>
  page
    .locator("#panel table.log tbody tr td.at")
    .evaluateAll((cells) => cells.map((cell) => Number.parseFloat(cell.innerText)));

/** Selects how much time the diagram shows. */
async function show(page, span) {
  await (await menu(page, "View")).getByLabel("Shows").selectOption(span);
  await page.keyboard.press("Escape");
}

/** Opens the Messages view with a whole run of nine seconds. */
async function lanes(newPage, options) {
  const page = await open(newPage, options);
  await run(page, "9s");
  await view(page, "Messages");
  await show(page, "whole run");
  await becomes(() => stretch(page), [0, 9]);
  return page;
}

/** Drags along the axis, between two fractions of its length. */
async function drag(page, from, to) {
  const { x, y, width, height } = await page.locator(".lanes-axis").boundingBox();
  await page.mouse.move(x + width * from, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + (width * (from + to)) / 2, y + height / 2);
  await page.mouse.move(x + width * to, y + height / 2);
  await page.mouse.up();
}

test("lanes: a range is selected by dragging, keys and the wheel, is marked on the strip, and filters the log", async ({
  newPage,
}) => {
  const page = await lanes(newPage);
  assert.equal(await page.locator(".stretch").count(), 0, "the whole run is shown");
  await show(page, "last 3 s");
  await becomes(() => stretch(page), [6, 9]);
  const [strip, part] = [await page.locator(".strip").boundingBox(), await page.locator(".stretch").boundingBox()];
  assert.ok(
    Math.abs(part.x - strip.x - (strip.width * 2) / 3) <= 1 && Math.abs(part.width - strip.width / 3) <= 1,
    JSON.stringify({ strip, part }),
  );

  // The diagram has its own chip for a range.
  await show(page, "whole run");
  await drawing(page).press("+");
  await becomes(() => stretch(page), [4.5, 9]);
  await page.locator("#stage .chip.range").click();
  await becomes(() => stretch(page), [0, 9]);

  await tab(page, "Log");
  await becomes(async () => (await times(page)).length > 20, true);
  const all = (await times(page)).length;
  await drag(page, 0.25, 0.5);
  await eventually(async () => {
    const [from, until] = await stretch(page);
    assert.ok(Math.abs(from - 2.2) < 0.15 && Math.abs(until - 4.5) < 0.15, `${from} to ${until}`);
  });
  const [from, until] = await stretch(page);
  await becomes(async () => (await times(page)).every((at) => at >= from && at <= until + 0.1), true);
  assert.ok((await times(page)).length > 0);
  assert.equal(
    await (await menu(page, "View")).getByLabel("Shows").evaluate((select) => select.selectedOptions[0].label),
    "a selected range",
  );
  // The chip on the log shows the range, and removes it.
  const chip = page.locator("#panel .chip.range");
  assert.match(await chip.innerText(), new RegExp(`^${from.toFixed(1)} s – ${until.toFixed(1)} s`));
  await chip.click();
  await becomes(async () => (await times(page)).length, all);
  await becomes(() => stretch(page), [0, 9]);
  // With the focus in the diagram, keys zoom and move through time.
  await drawing(page).focus();
  await page.keyboard.press("+");
  await becomes(() => stretch(page), [4.5, 9], "the live edge stays where it is");
  await page.keyboard.press("Shift+ArrowLeft");
  await becomes(() => stretch(page), [3.3, 7.8]);
  await page.keyboard.press("0");
  await becomes(() => stretch(page), [0, 9]);
  // The wheel alone scrolls. With Ctrl it zooms around the pointer.
  const { x, y, width, height } = await drawing(page).locator("svg").boundingBox();
  await page.mouse.move(x + width / 3, y + height / 2);
  await page.mouse.wheel(0, -100);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -100);
  await page.keyboard.up("Control");
  await eventually(async () => {
    const [from, until] = await stretch(page);
    assert.ok(Math.abs(from - 1.5) < 0.15 && Math.abs(until - 6) < 0.15, `${from} to ${until}`);
  });
  await choose(page, "View", "Fit: the whole run (0)");
  await page.keyboard.press("Escape");
  await becomes(() => stretch(page), [0, 9]);
  const axis = await page.locator(".lanes-axis").boundingBox();
  await page.locator(".lanes-axis").click({ position: { x: axis.width / 3, y: axis.height / 2 } });
  await becomes(() => badge(page), "REPLAY");
  assert.ok(Math.abs((await milliseconds(page)) - 3000) < 30, await clock(page));
  // Messages after the current instant are shown in a different style.
  await becomes(() => stretch(page), [0, 9]);
  assert.ok((await page.locator(".flown.to-come").count()) > 0);
  const now = await page
    .locator(".lane-now")
    .evaluate((line) => line.x1.baseVal.value / line.ownerSVGElement.width.baseVal.value);
  assert.ok(Math.abs(now - 1 / 3) < 0.01, `${now}`);
});

test("lanes: a name selects its lane, and the menu pins it, steps, saves and shows a table", async ({ newPage }) => {
  const page = await lanes(newPage);
  const names = () => page.locator(".lane-name").allTextContents();
  const event = () => page.locator("#lane-event").textContent();
  assert.deepEqual(await names(), ["ada", "grace", "edsger", "barbara", "leslie"]);
  await page.locator(".lane-name", { hasText: "edsger" }).click();
  assert.equal(await page.locator(".selected .lane-name").textContent(), "edsger");
  await choose(page, "View", "Pin on top");
  await becomes(names, ["edsger↑ pinned", "ada", "grace", "barbara", "leslie"]);
  for (const sentence of [
    "2.8 s: edsger heard of Dune from grace.",
    "3.6 s: edsger told barbara of Dune, which was no news.",
  ]) {
    await choose(page, "View", "Next event (→)");
    await becomes(event, sentence);
  }
  const [saved] = await Promise.all([page.waitForEvent("download"), choose(page, "View", "Save as SVG")]);
  assert.equal(saved.suggestedFilename(), "first-rumor-lanes.svg");

  await choose(page, "View", "As a table");
  const rows = page.locator(".lanes-table tbody tr");
  await becomes(() => rows.count(), 10);
  assert.equal(await page.locator(".lanes-axis").count(), 0);
  const latest = "grace told edsger of Dune, which was no news.";
  assert.deepEqual(await rows.first().locator("td").allTextContents(), ["8.9 s", latest]);
  await rows.first().click();
  await becomes(event, `8.9 s: ${latest}`);
});

test("matrix: five hundred nodes can be explored by keys and by pointing", async ({ newPage }) => {
  const page = await open(newPage);
  await fastEmptyRoom(page);
  await must(page, "new 500");
  await run(page, "300ms");
  await view(page, "Knowledge");
  const grid = page.getByRole("grid");
  await grid.focus();
  const cell = () => page.getByRole("gridcell").textContent();
  const words = () => page.locator(".cell-words").innerText();
  await becomes(cell, /'s own favourite, version 1$/);
  await page.keyboard.press("ArrowRight");
  await becomes(cell, /^(\S+) about (\S+): knows (nothing|version 1, the newest)$/);
  assert.equal(await words(), await cell());
  await page.keyboard.press("PageDown");
  await page.keyboard.press("End");
  await becomes(() => page.getByRole("gridcell").getAttribute("aria-colindex"), "500");
  assert.equal(await page.locator(".matrix-grid [role=row]").getAttribute("aria-rowindex"), "11");
  // The lens shows the cell in its middle row, with names.
  assert.equal(await page.locator(".lens tbody tr").count(), 9);
  const [who, whom] = /^(\S+) about (\S+):/.exec(await cell()).slice(1);
  assert.equal(await page.locator(".lens tbody th.here").innerText(), who);
  assert.equal(await page.locator(".lens thead th.here").innerText(), whom);
  await page.keyboard.press("Enter");
  await becomes(
    () => answer(page).locator("h2").innerText(),
    new RegExp(`^Why does ${who} (not )?know ${whom}'s favourite`),
  );
  assert.equal(await page.locator(".matrix-mark.asked").count(), 1);
  // The pointer moves the lens as well.
  const canvas = page.locator(".matrix-map canvas");
  const { width } = await canvas.boundingBox();
  await canvas.hover({ position: { x: width / 2, y: 4 } });
  await eventually(async () => assert.ok(!(await cell()).startsWith(`${who} about ${whom}`)));
  await canvas.click({ position: { x: width / 2, y: 4 } });
  await eventually(async () => {
    const [node, origin] = /^(\S+) about (\S+):/.exec(await cell()).slice(1);
    assert.notDeepEqual([node, origin], [who, whom]);
    assert.match(
      await answer(page).locator("h2").innerText(),
      new RegExp(`^Why does ${node} (not )?know ${origin}'s favourite`),
    );
  });
  await shot(page, "space-time-matrix-500");
  // The list beside the drawing follows its topic.
  await must(page, "protocol flooding over swim");
  await page.getByRole("button", { name: "Who is alive" }).click();
  await becomes(
    () => page.getByRole("region", { name: "Most false alarms" }).innerText(),
    "Nobody has raised a false alarm.",
  );
});
