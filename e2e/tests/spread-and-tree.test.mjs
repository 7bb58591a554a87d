// The Spread and Tree views.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "../support/harness.mjs";
import {
  badge,
  becomes,
  button,
  choose,
  clock,
  fastEmptyRoom,
  menu,
  must,
  open,
  rest,
  run,
  scenario,
  seek,
  stopSoon,
  view,
} from "../support/page.mjs";

const RUMOR = JSON.stringify({ uuid: "a", address: "10.0.0.1", port: 80, version: 1, ttl: 40, payload: "Dune" });

const crosshair = (page) => page.locator("#crosshair");
const reading = (page) => crosshair(page).innerText();
const chart = (page, title) => page.locator(".chart", { has: page.getByRole("heading", { name: title, exact: true }) });
const titles = (page) => page.locator(".chart h3").allInnerTexts();

/** Opens the Spread view with the latest rumor instead of all news. */
async function rumorCurves(page) {
  await view(page, "Spread");
  await (await menu(page, "Following")).locator("#rumor").selectOption({ index: 1 });
  await page.keyboard.press("Escape");
}

/** Clicks a button that saves a file; returns the name and the bytes. */
async function save(page, title, label) {
  const locator = (await menu(page, "View")).getByRole("group", { name: title });
  const [saved] = await Promise.all([
    page.waitForEvent("download"),
    locator.getByRole("button", { name: label, exact: true }).click(),
  ]);
  return [saved.suggestedFilename(), await readFile(await saved.path())];
}

test.inBothBuilds(
  "curves: the crosshair follows the pointer and keys and seeks; charts are saved as files",
  async ({ newPage }) => {
    const page = await open(newPage);
    await fastEmptyRoom(page);
    // A grid in which a single rumor is the only traffic.
    await must(page, `set gossip off; set peers 0; set topology grid; new 25; send 8001 ${RUMOR}`);
    await run(page, "2s");
    await rumorCurves(page);
    await becomes(() => page.locator(".cursor.cross").count(), 0);
    await becomes(() => titles(page), ["Coverage", "Messages", "Load per node"]);
    assert.match(await page.locator(".why-theory").innerText(), /^Exact: every link takes a fixed time /);
    assert.equal(await page.locator(".chart-drawing .theory").count(), 1);
    assert.match(
      await reading(page),
      /^0\.991 s: 100% /,
      "the run is beyond the charts, so the reading is of their end",
    );
    const drawing = chart(page, "Messages").locator("svg");
    const { width } = await drawing.boundingBox();
    await drawing.hover({ position: { x: width / 2, y: 40 } });
    await becomes(() => page.locator(".cursor.cross").count(), 2);
    const xs = await page.locator(".cursor.cross").evaluateAll((all) => all.map((line) => line.getAttribute("x1")));
    assert.equal(xs[0], xs[1]);
    await page.mouse.move(2, 2);
    await becomes(() => page.locator(".cursor.cross").count(), 0);

    await crosshair(page).focus();
    await page.keyboard.press("Home");
    await becomes(() => reading(page), /^0\.000 s: 4% /);
    assert.equal(await page.locator(".cursor.cross").count(), 2);
    for (let i = 0; i < 3; i += 1) await page.keyboard.press("PageUp");
    const there = (await becomes(() => reading(page), /^0\.297 s: /)).slice(0, 7);
    assert.equal(await crosshair(page).getAttribute("aria-valuetext"), await reading(page));
    await page.keyboard.press("Enter");
    await becomes(async () => [await badge(page), await clock(page)], ["REPLAY", there]);
    // A click in the chart goes to that instant as well.
    await drawing.click({ position: { x: width - 14, y: 40 } });
    await becomes(() => clock(page), /^0\.[89]\d\d s$/);

    const share = "Coverage";
    assert.equal(await page.locator("#stage .numbers").count(), 0, "a table is rendered only while it is shown");
    await choose(page, "View", "As tables");
    assert.equal(await page.getByRole("region", { name: "Load per node, as a table" }).locator("tbody tr").count(), 25);
    const instants = await page
      .getByRole("region", { name: "Coverage, as a table" })
      .locator("tbody th")
      .allInnerTexts();
    assert.equal(new Set(instants).size, 21, instants.join());
    const [csvName, csv] = await save(page, share, "Save as CSV");
    assert.equal(csvName, "empty-room-curve.csv");
    assert.match(csv.toString(), /^time_us,share,theory,/);
    const [, svg] = await save(page, share, "Save as SVG");
    assert.match(svg.toString(), /^<\?xml[^]*<\/svg>\n$/);
    const [, png] = await save(page, share, "Save as PNG");
    assert.equal(png.toString("latin1", 1, 4), "PNG");

    await page.locator(".load-row", { hasText: "milton:" }).click();
    await view(page, "Room");
    assert.match(await page.locator(".cards > .card.selected .card-name").getAttribute("title"), /^milton :8007, /);
  },
);

test("curves: runs with other seeds can be stopped, and disappear when the run changes", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "6s");
  await view(page, "Spread");
  await button(page, "Was it luck? 200 runs").click();
  await becomes(() => page.locator(".chart-key.seeds").innerText(), "5% to 95% of 200 other seeds");
  assert.equal(await page.locator(".chart-drawing .seeds").count(), 1);
  await must(page, "kill 8003");
  await becomes(() => page.locator(".chart-drawing .seeds").count(), 0);
  await scenario(page, "Fifty people");
  await run(page, "10s");
  await rumorCurves(page);
  await stopSoon(page, ".seeds-part");
  await button(page, "Was it luck? 200 runs").click();
  await becomes(() => page.locator(".seeds-part .note").innerText(), /^\d+ of 200 runs$/);
  await button(page, "Go on").waitFor();
});

test("curves: each protocol has its own charts", async ({ newPage }) => {
  const page = await open(newPage);
  await fastEmptyRoom(page);
  await must(page, "set topology complete; set gossip 1s; protocol mail over phi threshold 4; new 10");
  await run(page, "10s");
  await must(page, "kill 8003");
  await run(page, "20s");
  await view(page, "Spread");
  await becomes(
    () => titles(page),
    ["Failure detection", "Suspicion level", "Agreement", "Messages", "Load per node", "Measures"],
  );
  await fastEmptyRoom(page);
  await must(page, "set topology regular 5; set gossip 1s; protocol plumtree over hyparview; new 40");
  await run(page, "10s");
  await choose(page, "Following", "Everything at once");
  await rest(page);
  await becomes(
    () => titles(page),
    ["Effect of failures", "Agreement", "Messages", "Cost of news", "In-degree", "Load per node", "Measures"],
  );
});

test("tree: it follows the pointer and keys, has a table, and shows whole names if there is room", async ({
  newPage,
}) => {
  const page = await open(newPage);
  await fastEmptyRoom(page);
  const lines = [
    "set gossip off",
    "set peers 0",
    "latency 100ms",
    "new rabindranath:81",
    "new elizabeth-the-second:82",
    "new archibald-of-long-street:83",
    "link 81 82",
    "link 82 83",
    `send 81 ${RUMOR}`,
  ];
  await must(page, lines.join("; "));
  await run(page, "2s");
  await view(page, "Tree");
  const named = () =>
    page.locator(".tree-node").evaluateAll((nodes) =>
      nodes.map((node) => {
        const [name, room] = [node.querySelector(".whole"), node.querySelector(".tree-name > div")];
        const circle = node.querySelector("circle").getBoundingClientRect();
        return {
          isWhole: name.scrollWidth <= name.clientWidth,
          left: circle.left,
          right: room.getBoundingClientRect().right,
        };
      }),
    );
  assert.deepEqual(
    (await named()).map(({ isWhole }) => isWhole),
    [true, true, true],
  );

  const items = page.getByRole("tree").getByRole("treeitem");
  assert.deepEqual(await items.evaluateAll((all) => all.map((item) => item.ariaLabel)), [
    "rabindranath: began it at 0.0 s",
    "elizabeth-the-second: from rabindranath at 0.1 s, hop 1",
    "archibald-of-long-street: from elizabeth-the-second at 0.2 s, hop 2",
  ]);
  assert.equal(await page.locator(".branch").count(), 2);
  assert.match(await page.locator("#tree-numbers").innerText(), /: reached 3 of 3 · last delivery hop 2 · 2 messages /);

  const ids = (kind) => page.locator(`.tree-node${kind}`).evaluateAll((all) => all.map((node) => node.id));
  await page.locator("#tree-81").focus();
  await page.keyboard.press("ArrowRight");
  await becomes(() => page.evaluate(() => document.activeElement.id), "tree-82");
  assert.deepEqual(await ids("[tabindex='0']"), ["tree-82"]);
  await page.keyboard.press("Enter");
  await becomes(() => ids(".selected"), ["tree-82"]);
  await page.locator("#tree-83").hover();
  await becomes(() => page.locator("#tree-83").getAttribute("class"), /\blit\b/);
  await choose(page, "View", "By time");
  await becomes(() => page.locator(".tree-drawing .tick-label").first().innerHTML(), /s$/);
  await choose(page, "View", "By hop");

  // At 0.15 s the last node has not heard yet.
  await seek(page, 75);
  await becomes(() => ids(".future"), ["tree-83"]);
  await seek(page, 1000);
  const [saved] = await Promise.all([page.waitForEvent("download"), choose(page, "View", "Save as CSV")]);
  assert.equal(saved.suggestedFilename(), "empty-room-tree.csv");
  assert.equal(await page.locator("#stage .numbers").count(), 0);
  await choose(page, "View", "As a table");
  assert.deepEqual(await page.locator("#stage .numbers tbody tr:last-child > *").allTextContents(), [
    "archibald-of-long-street:83",
    "elizabeth-the-second",
    "0.2 s",
    "2",
    "0",
    "0",
  ]);
  await choose(page, "View", "As a table");

  await page.setViewportSize({ width: 420, height: 900 });
  await becomes(async () => (await named()).map(({ isWhole }) => isWhole), [true, false, false]);
  const narrow = await named();
  for (const [at, { right }] of narrow.slice(0, -1).entries())
    assert.ok(right <= narrow[at + 1].left, `${right} and ${narrow[at + 1].left}`);
});

test.inBothBuilds("tree: an origin that begins again after amnesia is drawn and counted once", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "remove all; set gossip off; protocol mail over everyone; new ada; new tod; new 3");
  for (const line of ["loss 100% to tod", "kill ada; restart ada amnesia; loss 0% to tod"]) {
    await must(page, `${line}; book ada "Emma"; gossip ada`);
    await run(page, "2s");
  }
  await view(page, "Tree");
  await choose(page, "View", "Hops and redundancy");
  assert.match(await page.locator(".tree-side").innerText(), /reached 5 of 5 /);
  assert.equal(await page.locator(".tree-node").count(), 5);
});
