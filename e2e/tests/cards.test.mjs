// The cards and the picture: what they show, at which sizes, and under which protocols.

import assert from "node:assert/strict";
import { axe, cases, test } from "../support/harness.mjs";
import {
  becomes,
  button,
  caption,
  card,
  cards,
  commands,
  help,
  must,
  open,
  patches,
  playButton,
  run,
  settled,
  view,
} from "../support/page.mjs";

const texts = async (locator) => (await locator.allInnerTexts()).map((text) => text.replace(/\s+/g, " ").trim());
const titles = (locator) => locator.evaluateAll((all) => all.map((one) => one.title));
const rows = (page, name) => texts(card(page, name).locator("tbody tr"));

/** Returns, for each card, the number of whole lines that its log has room for. */
const logLines = (page) =>
  page
    .locator(".card-log")
    .evaluateAll((logs) =>
      logs.map((log) => Math.floor((log.clientHeight + 0.5) / log.firstElementChild.getBoundingClientRect().height)),
    );

test("cards: five fit into 850 x 525 with three lines of log, and a sixth takes the spare cell", async ({
  newPage,
}) => {
  const page = await open(newPage, { viewport: { width: 1400, height: 900 } });
  const pane = page.locator(".cards-room");
  await page.evaluate(() => document.styleSheets[0].insertRule(".cards-room { width: 850px; height: 525px }"));
  await run(page, "9s");
  assert.equal(await pane.evaluate((room) => room.scrollHeight), 525);
  assert.ok(Math.min(...(await logLines(page))) >= 3);
  assert.deepEqual(await texts(card(page, "ada").locator("thead th")), ["Node", "Port", "Book", "Version"]);
  assert.deepEqual(await texts(card(page, "ada").locator(".peers")), ["Peers grace leslie Log"]);
  assert.deepEqual(await titles(card(page, "ada").locator(".peers .who")), ["grace :8002", "leslie :8005"]);
  const table = page.getByRole("table", { name: "Books that ada knows", exact: true });
  assert.equal(await table.locator("thead th[scope=col]").count(), 4);
  await button(page, "Add node here").click();
  await becomes(() => cards(page).count(), 6);
  assert.equal(await page.locator(".free-place").count(), 0);
});

test("cards: rows are in one order, and say what is missing or old", async ({ newPage }) => {
  const page = await open(newPage);
  assert.deepEqual((await rows(page, "edsger")).slice(1, 4), [
    "grace 8002 not heard yet",
    "edsger 8003 Walden v1",
    "barbara 8004 not heard yet",
  ]);
  await run(page, "20s");
  await must(page, "book ada Solaris");
  assert.equal((await rows(page, "grace"))[0], "ada 8001 Dune old v1");
  await run(page, 'until grace knows "Solaris"');
  assert.equal((await rows(page, "grace"))[0], "ada 8001 Solaris v2");
  const log = (await texts(card(page, "grace").locator(".card-log li"))).join("\n");
  assert.match(log, /← from ada: Solaris new/);
  assert.match(log, /→ to edsger: Solaris sent/);
  assert.doesNotMatch(log, /stale/);
});

test("cards: a press on a shortened table shows twelve whole ones in one order, until it is taken back", async ({
  newPage,
}) => {
  const page = await open(newPage);
  await must(page, "new 7");
  await run(page, "20s");
  const wholeTables = () =>
    page.locator(".card-table").evaluateAll((tables) =>
      tables.map((table) => {
        const cells = [...table.querySelectorAll("tbody :is(th, .port)")];
        const isWhole = table.scrollHeight <= table.clientHeight + 1;
        return isWhole && cells.map((cell) => cell.textContent).join(" ");
      }),
    );
  const last = cards(page).last();
  const lastName = await last.locator(".name").textContent();

  await last.locator(".other-rows").click();
  await must(page, "run 1s");
  const tables = await wholeTables();
  assert.deepEqual(tables, Array(12).fill(tables[0]));
  assert.match(tables[0], /^ada 8001 grace 8002( \w+ \d+){10}$/);
  assert.ok(Math.min(...(await logLines(page))) >= 3);
  assert.ok((await inSight(page)).includes(lastName), "the pressed card stays in sight");

  await button(last, "Show fewer rows").click();
  await becomes(async () => (await inSight(page)).length, 12);
  assert.deepEqual((await axe(page)).violations, []);
});

test("cards: a log of one line keeps the news", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1366, height: 620 } });
  await must(page, "set ttl 9; new 7; run 9s; book ada Kim");
  await run(page, "30s");
  assert.deepEqual(new Set(await logLines(page)), new Set([1]));
  const lines = await texts(page.locator(".card-log li"));
  assert.equal(lines.filter((line) => /Kim new$/.test(line)).length, 11);
});

/** Returns the names on the cards that are whole in the pane, and "cut" for each that is partly in it. */
const inSight = (page) =>
  page.locator(".cards-room").evaluate((pane) => {
    const { top, bottom } = pane.getBoundingClientRect();
    const end = pane.querySelector(".out-of-sight")?.getBoundingClientRect().top ?? bottom;
    return [...pane.querySelectorAll(".card")].flatMap((card) => {
      const box = card.getBoundingClientRect();
      if (box.bottom <= top || box.top >= end) return [];
      return box.top >= top && box.bottom <= end + 0.5 ? card.querySelector(".name").textContent : "cut";
    });
  });

test("cards: in a class, rows are whole with a log, and a named or selected card comes into view", async ({
  newPage,
}) => {
  const page = await open(newPage);
  for (const lines of cases(
    ["new 8; protocol flooding over hyparview", "new 11; freeze ada"],
    ["new 1", "new 7; protocol gossipsub", "protocol flooding over hyparview", "new 11; freeze ada"],
  )) {
    await must(page, lines);
    await run(page, "3s");
    assert.ok(!(await inSight(page)).includes("cut"), lines);
    assert.ok(Math.min(...(await logLines(page))) >= 1, `the logs after ${lines}`);
  }
  assert.equal((await inSight(page))[0], "ada");
  assert.ok((await inSight(page)).length >= 12);
  await must(page, "kill 8024");
  await becomes(() => page.locator(".out-of-sight").innerText(), /^\d+ more above ↑$/);
  await page.locator("#disc-8002").click();
  await becomes(async () => (await inSight(page)).includes("grace"), true);
  assert.ok(!(await inSight(page)).includes("cut"));
});

test("cards: while time passes, only what is in sight is drawn", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new 19; freeze ada");
  await run(page, "3s");
  const [first, last] = [card(page, "grace"), cards(page).last()].map(
    (one) => () => one.locator(".card-log").textContent(),
  );
  const [firstBefore, lastBefore] = [await first(), await last()];
  assert.ok((await page.locator(".card-log li").count()) <= 24 * 5);
  await playButton(page).click();
  await becomes(async () => Number.parseFloat(await first()) > Number.parseFloat(firstBefore) + 2, true);
  assert.equal(await last(), lastBefore);
  await playButton(page).click();
  assert.notEqual(await last(), lastBefore, "when time stops, every card is exact");
});

test("cards: Knowledge fits a class", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new 20; book ada Solaris");
  await run(page, "20s");
  await view(page, "Knowledge");
  assert.equal(await page.locator(".matrix-scroll").evaluate((one) => one.scrollHeight - one.clientHeight), 0);
});

test("cards: five are whole on a projector, with their names", async ({ newPage }) => {
  const page = await open(newPage, { path: "?present=1", viewport: { width: 1280, height: 720 } });
  await becomes(() => cards(page).count(), 5);
  assert.equal(await page.locator(".cards-room").evaluate((room) => room.scrollHeight - room.clientHeight), 0);
  const cut = await page
    .locator(".card tbody th")
    .evaluateAll((all) => all.filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent));
  assert.deepEqual(cut, []);
});

test("cards: beyond 24 nodes a click on a tile opens its card, and one on a book follows it", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new 19");
  await becomes(() => page.locator(".card.full").count(), 24);
  await must(page, "new 1");
  await becomes(() => page.locator(".card.tile").count(), 25);
  await card(page, "grace").locator(".card-name").click();
  const opened = page.locator(".open-cards > .card.selected");
  await becomes(() => opened.locator(".other-rows").innerText(), "21 more: all unheard");
  await opened.locator("tr", { hasText: "edsger" }).locator(".follows").click();
  await becomes(() => caption(page), "Edsger likes Walden. 1 of 25 has heard. Press Start to let time run.");
  assert.equal(await page.locator(".heard-by").innerText(), "1 of 25");
  await opened.locator(".other-rows").click();
  await becomes(() => opened.locator("tbody tr").count(), 25);

  await must(page, "new 25");
  const table = opened.locator(".card-table");
  await table.press("End");
  await becomes(() => table.evaluate((one) => one.scrollTop > 0), true);
});

test("cards: small ones tell a node's state and faults too, and the smallest are one button", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "freeze ada; kill grace; slow edsger 10s; drift edsger +10%");
  const show = async (size) => {
    await help(page, "Display");
    await page.locator("#density").selectOption(size);
    await button(page, "Close").click();
    await becomes(() => page.locator(`.cards > .card.${size}`).count(), 5);
    assert.deepEqual(
      await titles(cards(page).locator(".card-name")),
      [
        "ada :8001, frozen, knows 1 of 4",
        "grace :8002, dead, knows 0 of 4",
        "edsger :8003, slow, drifts, knows 1 of 4",
        "barbara :8004, knows 1 of 4",
        "leslie :8005, knows 1 of 4",
      ],
      size,
    );
  };

  for (const size of cases(["tile"], ["tile", "cell"])) {
    await show(size);
    assert.equal(await cards(page).locator("button").count(), 5, size);
  }
  for (const size of cases(["compact"], ["full", "compact"])) {
    await show(size);
    for (const [name, word, shapes, labels] of [
      ["ada", "frozen", 1, ["Thaw ada", "Kill ada", "More for ada"]],
      ["grace", "dead", 1, ["Restart grace", "More for grace"]],
      ["edsger", "slow +1", 0, ["Freeze edsger", "Kill edsger", "More for edsger"]],
    ]) {
      const part = (selector) => card(page, name).locator(selector);
      const shown = [
        await part(".status-word, .ailing").textContent(),
        await part(".avatar .lucide").count(),
        await part(".signs button").evaluateAll((all) => all.map((one) => one.ariaLabel)),
      ];
      assert.deepEqual(shown, [word, shapes, labels], `${name}, ${size}`);
    }
  }

  // A compact card has icons for its buttons.
  await button(page, "Freeze leslie").click();
  await button(page, "Kill barbara").click();
  await card(page, "edsger").locator(".card-name").click();
  assert.deepEqual(await texts(page.locator(".card.compact.selected .name")), ["edsger"]);
  assert.deepEqual((await commands(page)).slice(0, 2), ["kill barbara", "freeze leslie"]);
});

test("cards: a double click on Kill does not restart the node", async ({ newPage }) => {
  const page = await open(newPage);
  await button(page, "Kill ada").dblclick({ delay: 60 });
  assert.match(await card(page, "ada").getAttribute("class"), /\bdead\b/);
  await button(page, "Restart ada").click();
  assert.match(await card(page, "ada").getAttribute("class"), /\bup\b/);
});

test("cards: under SWIM they and the caption tell who is thought dead", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "latency 100ms; protocol flooding over swim; set gossip 1s");
  await run(page, "20s");
  await must(page, "kill edsger");
  assert.match(await caption(page), /^You killed Edsger\. Nobody suspects Edsger now\. Nobody is told/);
  await run(page, "30s");
  // Ada does not watch herself, nor Barbara, whom she has never met.
  assert.deepEqual(await texts(card(page, "ada").locator("td.seems")), ["itself", "alive", "dead", "unknown", "alive"]);
  assert.match(await caption(page), /^You killed Edsger\. 4 of 4 think Edsger is dead/);
});

test("cards: a person has one colour, and a rumor carries its title in it", async ({ newPage }) => {
  const page = await open(newPage, { allow: [/willReadFrequently/] });
  await must(page, "set gossip off; protocol plumtree; book grace Middlemarch");
  await run(page, "400ms");
  const colour = (locator, property, part) =>
    locator.evaluate((one, [property, part]) => getComputedStyle(one, part)[property], [property, part]);
  const hers = await colour(card(page, "grace").locator(".avatar"), "backgroundColor");
  assert.equal(await colour(card(page, "ada").locator("tbody .who").nth(1), "borderTopColor", "::before"), hers);
  assert.equal(await colour(card(page, "ada").locator(".peers .who").first(), "backgroundColor", "::before"), hers);
  assert.equal(await colour(page.locator("#disc-8002 .disc"), "stroke"), hers);
  const beside = await page.locator("canvas.messages").evaluate(
    (canvas, all) =>
      all.flatMap(({ x, y }) => {
        const { data } = canvas.getContext("2d").getImageData(x + 20, y - 14, 1, 28);
        return Array.from({ length: 28 }, (_, row) => `rgb(${data.slice(4 * row, 4 * row + 3).join(", ")})`);
      }),
    await patches(page),
  );
  assert.ok(beside.includes(hers), `a label is wider than a dot: ${beside}`);
});

test("cards: a partition is a wall between the sides, and the legend lists only what is there", async ({ newPage }) => {
  const page = await open(newPage);
  assert.deepEqual(await texts(page.locator(".legend span")), []);
  await must(page, "partition ada,edsger | grace,barbara,leslie");
  await settled(page);
  const wall = await page
    .locator(".wall")
    .evaluate((line) => [line.x1.baseVal.value, line.y1.baseVal.value, line.x2.baseVal.value]);
  const places = await page
    .locator(".room g.node")
    .evaluateAll((nodes) => nodes.map((node) => node.transform.baseVal[0].matrix).map(({ e, f }) => [e, f]));
  const axis = wall[0] === wall[2] ? 0 : 1;
  assert.deepEqual(
    places.map((place) => place[axis] < wall[axis]),
    [true, false, true, false, false],
  );
  await must(page, "heal");
  await must(page, "cut ada -> grace");
  assert.equal(await page.locator(".wall").count(), 0);
  assert.deepEqual(await texts(page.locator(".legend span")), ["cut"]);

  await must(page, "hold grace -> ada");
  assert.deepEqual(await texts(page.locator(".legend span")), ["held", "cut"]);
  assert.equal(await page.locator("line.link.cut.held").count(), 1);
  assert.deepEqual((await page.locator("g.node[role=button] title").allTextContents()).slice(0, 2), [
    "ada :8001, knows 1 of 5; linked to grace (cut) and leslie",
    "grace :8002, knows 1 of 5; linked to ada (held) and edsger",
  ]);
  assert.equal(await page.locator("g.node[tabindex='0']").count(), 1, "the people are one Tab stop");
});

test("cards: the narrowest ones show names of seven letters whole", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1280, height: 720 } });
  await must(page, "new sembene join ada; new 6");
  await run(page, "2s");

  const names = page.locator(".card tbody .who", { hasText: /sembene|barbara/ });
  const isCut = await names.evaluateAll((all) => all.map((one) => one.scrollWidth > one.clientWidth));
  assert.deepEqual(new Set(isCut), new Set([false]));
});

test("cards: on a phone the legend of a crowd stays below the picture", async ({ newPage }) => {
  const page = await open(newPage, { path: "#new%2024", viewport: { width: 390, height: 664 }, hasTouch: true });
  await playButton(page).tap();
  await becomes(() => texts(page.locator(".legend .key")), ["has heard", "who told whom"]);

  const tops = await page.locator(".legend .key").evaluateAll((all) => all.map((one) => one.offsetTop));
  assert.equal(tops[0], tops[1]);
});

/** Opens a room of thirty nodes with full cards, which it would not get by itself. */
async function thirtyFullCards(newPage, protocol) {
  const page = await open(newPage, { path: `?explore#protocol ${protocol}; new 30; run 30s` });
  await help(page, "Display");
  await page.locator("#density").selectOption("full");
  await button(page, "Close").click();
  await becomes(() => page.locator(".card.full").count(), 30);
  return page;
}

test("cards: among many full cards, none has a table if the room spreads no books", async ({ newPage }) => {
  const page = await thirtyFullCards(newPage, "push-sum");
  assert.equal(await page.locator(".card-table, .other-rows").count(), 0);
});

test("cards: on a projector, a long table that is unfolded does not cover the log", async ({ newPage }) => {
  const page = await thirtyFullCards(newPage, "flooding");
  await page.locator("html").evaluate((root) => (root.dataset.room = "projector"));
  await page.locator(".other-rows").first().click();
  const table = page.locator('.card-table.long:not([tabindex="0"])').first();
  await becomes(() => table.evaluate((element) => getComputedStyle(element).overflowY), "hidden");
});
