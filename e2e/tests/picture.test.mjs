// The picture: layouts, the lens, keyboard navigation, drawing with the pointer, states of links and messages, and crowds.

import assert from "node:assert/strict";
import { shot, test } from "../support/harness.mjs";
import {
  actions,
  becomes,
  card,
  choose,
  eventually,
  fastEmptyRoom,
  menu,
  must,
  open,
  run,
  scenario,
  settled,
  view,
} from "../support/page.mjs";

const picture = (page) => page.locator(".picture-room > .picture");
const zoom = async (page) => Number(await picture(page).getAttribute("data-zoom"));
const disc = (page, name) => page.locator(".room").getByRole("button", { name: new RegExp(`^${name} :`) });
const chooser = async (page) => (await menu(page, "Room")).getByRole("combobox", { name: "Layout", exact: true });
const layout = async (page, name) => {
  await (await chooser(page)).selectOption({ label: name });
  await page.keyboard.press("Escape");
};
const names = (page) => page.locator(".picture text.name").count();
const tip = (page) => page.locator(".tip").innerText();

/** Returns the position of each node on the screen, by name. */
const places = (page) =>
  page.locator(".room g.node").evaluateAll((nodes) =>
    Object.fromEntries(
      nodes.map((node) => {
        const { x, y, width, height } = node.querySelector(".disc").getBoundingClientRect();
        return [
          node.querySelector("title").textContent.split(" :")[0],
          [Math.round(x + width / 2), Math.round(y + height / 2)],
        ];
      }),
    ),
  );

/** Opens the picture of five nodes. */
async function five(newPage, options) {
  const page = await open(newPage, options);
  await view(page, "Picture");
  await becomes(() => page.locator(".room g.node").count(), 5);
  return page;
}

/** Opens the picture of many nodes that do not gossip. */
async function crowd(newPage, count, options) {
  const page = await open(newPage, options);
  await fastEmptyRoom(page);
  await must(page, `set gossip off; new ${count}`);
  await view(page, "Picture");
  await becomes(() => page.locator(".picture.large .stand-in").count(), 1);
  await settled(page);
  return page;
}

/** Drags from one point of the screen to another. */
async function draw(page, [x1, y1], [x2, y2]) {
  await page.mouse.move(x1, y1);
  await page.mouse.down();
  await page.mouse.move((x1 + x2) / 2, (y1 + y2) / 2, { steps: 4 });
  await page.mouse.move(x2, y2, { steps: 4 });
  await page.mouse.up();
}

const between = ([x1, y1], [x2, y2], share = 0.5) => [x1 + (x2 - x1) * share, y1 + (y2 - y1) * share];

test("topology: buttons, keys, the wheel and dragging zoom and move the picture", async ({ newPage }) => {
  const page = await five(newPage);
  const box = await picture(page).boundingBox();
  const middle = [box.x + box.width / 2, box.y + box.height / 2];
  const before = await places(page);
  assert.ok(await (await menu(page, "Room")).getByRole("button", { name: "Zoom out" }).isDisabled());
  await choose(page, "Room", "Zoom in");
  assert.equal(await zoom(page), 150);
  assert.ok(await page.getByRole("button", { name: "Zoom in" }).isVisible(), "it can be pressed again");
  await page.keyboard.press("Escape");
  const larger = await places(page);
  const apart = (all) => Math.hypot(all.ada[0] - all.edsger[0], all.ada[1] - all.edsger[1]);
  assert.ok(Math.abs(apart(larger) / apart(before) - 1.5) < 0.05, "places move apart");
  await draw(page, middle, [middle[0] + 60, middle[1] + 40]);
  const moved = await places(page);
  assert.deepEqual(moved.ada, [larger.ada[0] + 60, larger.ada[1] + 40]);
  assert.equal(await page.locator(".room g.node.selected").count(), 0, "dragging selects nobody");
  await draw(page, middle, [middle[0] + 4_000, middle[1]]);
  await draw(page, middle, [middle[0] + 400, middle[1]]);
  const farthest = await places(page);
  await draw(page, middle, [middle[0] + 400, middle[1]]);
  assert.deepEqual(await places(page), farthest, "the picture cannot be moved out of sight");
  await choose(page, "Room", "Whole picture");
  await page.keyboard.press("Escape");
  assert.deepEqual(await places(page), before);

  // The wheel alone scrolls the page. With Ctrl, or with the focus in the picture, it zooms.
  await page.mouse.move(...middle);
  await page.mouse.wheel(0, -200);
  assert.equal(await zoom(page), 100);
  await page.keyboard.down("Control");
  await page.mouse.wheel(0, -200);
  await page.keyboard.up("Control");
  await eventually(async () => assert.ok((await zoom(page)) > 100));
  await disc(page, "ada").focus();
  const withControl = await zoom(page);
  await page.mouse.wheel(0, -200);
  await eventually(async () => assert.ok((await zoom(page)) > withControl));

  await page.keyboard.press("0");
  await becomes(() => zoom(page), 100);
  await page.keyboard.press("+");
  await becomes(() => zoom(page), 150);
  const still = await places(page);
  await page.keyboard.press("Shift+ArrowDown");
  await eventually(async () => assert.equal((await places(page)).ada[1], still.ada[1] - 60));
  await page.keyboard.press("-");
  await becomes(() => zoom(page), 100);
  for (let i = 0; i < 12; i += 1) await page.keyboard.press("+");
  await becomes(() => zoom(page), 2_400);
  assert.ok(await (await menu(page, "Room")).getByRole("button", { name: "Zoom in" }).isDisabled());
});

/** Returns functions that touch the screen at some points, move the fingers to others, or lift them. */
async function fingers(page) {
  const screen = await page.context().newCDPSession(page);
  const touch = (type, places) =>
    screen.send("Input.dispatchTouchEvent", { type, touchPoints: places.map(([x, y], id) => ({ x, y, id })) });
  return {
    down: (...places) => touch("touchStart", places),
    move: (...places) => touch("touchMove", places),
    up: (...places) => touch("touchEnd", places),
  };
}

test("topology: two fingers zoom the picture, one scrolls the page", async ({ newPage }) => {
  const page = await five(newPage, { viewport: { width: 360, height: 520 }, hasTouch: true, isMobile: true });
  await picture(page).scrollIntoViewIfNeeded();
  const box = await picture(page).boundingBox();
  const hand = await fingers(page);
  const middle = [box.x + box.width * 0.45, box.y + box.height * 0.4];
  const apart = (by, [x, y] = middle) => [
    [x - by, y],
    [x + by, y],
  ];
  const scrolled = () => page.evaluate(() => scrollY);
  const before = await places(page);
  const scroll = await scrolled();
  /** Returns the current position on the screen of a point of the whole picture, computed from the position of ada. */
  const seen = async ([x, y]) => {
    const [now, larger] = [(await places(page)).ada, (await zoom(page)) / 100];
    return [now[0] + (x - before.ada[0]) * larger, now[1] + (y - before.ada[1]) * larger];
  };
  const near = ([x1, y1], [x2, y2], what) =>
    assert.ok(Math.hypot(x1 - x2, y1 - y2) < 4, `${what}: ${[x1, y1]} instead of ${[x2, y2]}`);

  // The fingers touch the screen one after the other, as in reality.
  await hand.down(apart(30)[0]);
  await hand.down(...apart(30));
  for (let by = 35; by <= 75; by += 5) await hand.move(...apart(by));
  await becomes(() => zoom(page), 250);
  near(await seen(middle), middle, "the point between the fingers stays");
  // Two fingers that move together move the picture.
  const [x, y] = middle;
  for (let by = 5; by <= 20; by += 5) await hand.move(...apart(75, [x + by, y + by]));
  assert.equal(await zoom(page), 250);
  await eventually(async () => near(await seen(middle), [x + 20, y + 20], "the picture follows the fingers"));
  await hand.up(apart(75)[0]);
  await hand.up();
  assert.equal(await scrolled(), scroll, "the page has stayed where it was");
  assert.equal(await page.locator(".room g.node.selected").count(), 0, "nobody is selected");
  await shot(page, "topology-pinched");

  // One finger moves an enlarged picture.
  const from = (await places(page)).ada;
  await hand.down(middle);
  for (let by = 5; by <= 30; by += 5) await hand.move([x - by, y]);
  await eventually(async () => near((await places(page)).ada, [from[0] - 30, from[1]], "one finger moves it"));
  assert.equal(await zoom(page), 250);
  // A second finger starts to zoom from the current position.
  await hand.down([x - 30, y], [x + 30, y]);
  await hand.move([x - 32, y], [x + 30, y]);
  await becomes(() => zoom(page), 258);
  await hand.up();

  // A zoom with one hand: the thumb rests, and a finger moves up.
  await choose(page, "Room", "Whole picture");
  await page.keyboard.press("Escape");
  await becomes(() => zoom(page), 100);
  // Opening the menu may have scrolled the page.
  await page.evaluate((to) => scrollTo(0, to), scroll);
  const thumb = [x, y + 70];
  await hand.down(thumb, [x, y + 10]);
  for (let by = 10; by >= -80; by -= 5) await hand.move(thumb, [x, y + by]);
  await hand.up();
  await becomes(() => zoom(page), 250);
  assert.equal(await scrolled(), scroll, "two fingers never scroll the page");

  // Pinching the fingers shows the whole picture again. One finger then scrolls the page.
  await hand.down(...apart(90));
  for (let by = 80; by >= 20; by -= 10) await hand.move(...apart(by));
  await hand.up();
  await becomes(() => zoom(page), 100);
  assert.deepEqual(await places(page), before);
  assert.equal(await scrolled(), scroll);
  await page.evaluate(() => scrollTo(0, 0));
  await hand.down([x, y + 60]);
  for (let by = 60; by >= -60; by -= 10) await hand.move([x, y + by]);
  await hand.up();
  await eventually(async () => assert.ok((await scrolled()) > 20, `${await scrolled()}`));
  assert.equal(await zoom(page), 100);
});

test("topology: hovering highlights nodes and links in every view", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "6500ms");
  await card(page, "edsger").hover();
  await becomes(() => page.locator(".room g.node.lit title").allTextContents(), /^edsger :/);
  const { ada, grace } = await places(page);
  await page.mouse.move(...ada);
  await becomes(
    () => page.locator(".card.lit .card-name").evaluateAll((all) => all.map((one) => one.title.split(" :")[0])),
    ["ada"],
  );
  await page.mouse.move(ada[0] + 200, ada[1] - 60);
  await becomes(() => page.locator(".card.lit").count(), 0);
  await scenario(page, "First rumor");
  await page.mouse.move(...between(ada, grace));
  await becomes(() => page.locator(".link.pointed").count(), 1);
  await becomes(() => page.locator(".card.lit").count(), 2);
  // The label of a link describes its fault.
  await must(page, "cut ada -> grace");
  await page.mouse.move(2, 2);
  await page.mouse.move(...between(ada, grace, 0.4));
  await becomes(() => tip(page), "ada and grace know each other; ada → grace is cut");
});

/** Counts the pixels in the colour of faults. */
const amiss = (page) =>
  page.locator(".nodes-layer").evaluate((canvas) => {
    const probe = document.createElement("canvas").getContext("2d");
    probe.fillStyle = getComputedStyle(canvas).getPropertyValue("--lost");
    probe.fillRect(0, 0, 1, 1);
    const [r, g, b] = probe.getImageData(0, 0, 1, 1).data;
    const copy = Object.assign(document.createElement("canvas"), {
      width: canvas.width,
      height: canvas.height,
    }).getContext("2d");
    copy.drawImage(canvas, 0, 0);
    const { data } = copy.getImageData(0, 0, canvas.width, canvas.height);
    let count = 0;
    for (let at = 0; at < data.length; at += 4)
      count += data[at] === r && data[at + 1] === g && data[at + 2] === b && data[at + 3] === 255;
    return count;
  });

test("topology: a crowd has one element that can be clicked and moved by keys", async ({ newPage }) => {
  const page = await crowd(newPage, 200);
  assert.equal(await page.locator(".room g.node").count(), 1);
  assert.equal(await page.locator(".room g.node[role=button][tabindex='0']").count(), 1);
  assert.equal(await picture(page).locator("canvas").count(), 3, "links, nodes and messages");
  assert.equal(await page.locator("line.link").count(), 0);
  await must(page, "freeze 8002");
  await must(page, "kill 8003");
  await layout(page, "Grid");
  await shot(page, "topology-200");

  const standIn = page.locator(".stand-in");
  const label = () => standIn.locator("title").textContent();
  assert.match(await label(), /^\S+ :8001, knows 1 of 199; one of 200 nodes\. /);
  await standIn.focus();
  await page.keyboard.press("Enter");
  await becomes(() => standIn.getAttribute("aria-pressed"), "true");
  await page.keyboard.press("Escape");
  const walk = async (key, port) => {
    await page.keyboard.press(key);
    await becomes(label, new RegExp(`^\\S+ :${port}[,;]`), `${key} leads to ${port}`);
    await becomes(() => page.evaluate(() => document.activeElement.id), `disc-${port}`);
  };
  await walk("ArrowRight", 8002);
  assert.match(await label(), /, frozen, /);
  await walk("ArrowLeft", 8001);

  // The node reacts to the pointer at its drawn position: pointing, a click, and the context menu.
  const { x, y } = await standIn
    .locator(".halo")
    .boundingBox()
    .then((box) => ({ x: box.x + box.width / 2, y: box.y + box.height / 2 }));
  await page.mouse.move(x, y);
  await becomes(() => tip(page), /^\S+ :8001, knows /);
  await walk("ArrowRight", 8002);
  await page.mouse.click(x, y);
  await becomes(label, /^\S+ :8001, /);
  await page.mouse.click(x, y, { button: "right" });
  await actions(page).waitFor();
  await page.keyboard.press("Escape");

  // A slow node has a sign beside it.
  const before = await amiss(page);
  await must(page, "slow 8100 1s");
  await becomes(() => page.locator(".legend .key-ailing").innerText(), "node: slow");
  await eventually(async () => assert.ok((await amiss(page)) > before));

  // More names appear as the space between nodes grows.
  await page.locator(".stand-in").focus();
  for (let i = 0; i < 5; i += 1) await page.keyboard.press("+");
  await becomes(() => zoom(page), 759);
  await eventually(async () => assert.ok((await names(page)) >= 3));
});
