// The actions beside a person, a link and a message in the picture: by mouse, finger and keyboard.

import assert from "node:assert/strict";
import { axe, cases, drawn, shot, test } from "../support/harness.mjs";
import {
  actions as panel,
  becomes,
  button,
  choose,
  clock,
  eventually,
  focused,
  focusLikeSafari,
  isPlaying,
  must,
  open,
  patches,
  playButton,
  run,
  settled,
} from "../support/page.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const [ADA, GRACE, EDSGER] = [8001, 8002, 8003];

const action = (page, name) => button(panel(page), name);
const title = (page) => panel(page).getAttribute("aria-label");
const gave = (page, line) => becomes(() => page.locator("#echo").textContent(), new RegExp(`^watercooler ${line}:`));
const cuts = (page) => page.locator(".sign-cut").count();

async function person(page, port) {
  await settled(page);
  const { x, y, width, height } = await page.locator(`#disc-${port} .disc`).boundingBox();
  return [x + width / 2, y + height / 2];
}

/** Returns the point that is `aside` pixels beside the middle of a link. */
async function link(page, from, to, aside = 0) {
  const [[x1, y1], [x2, y2]] = [await person(page, from), await person(page, to)];
  const share = aside / Math.hypot(x2 - x1, y2 - y1);
  return [(x1 + x2) / 2 + (y2 - y1) * share, (y1 + y2) / 2 - (x2 - x1) * share];
}

async function message(page) {
  const { x, y } = await page.locator("canvas.messages").boundingBox();
  const [first] = await patches(page);
  return [x + first.x, y + first.y];
}

async function tap(page, point) {
  await page.touchscreen.tap(...point);
  await drawn(page);
}

/** Asserts that the middle of each edge of an element is in the window, and neither clipped nor covered. */
async function assertWhole(locator, what) {
  const hidden = await locator.evaluate((element) => {
    const { left, right, top, bottom } = element.getBoundingClientRect();
    const [x, y] = [(left + right) / 2, (top + bottom) / 2];
    const edges = { left: [left + 2, y], right: [right - 2, y], top: [x, top + 2], bottom: [x, bottom - 2] };
    element.style.pointerEvents = "auto";
    const found = Object.keys(edges).filter((edge) => !element.contains(document.elementFromPoint(...edges[edge])));
    element.style.pointerEvents = "";
    return found;
  });
  assert.deepEqual(hidden, [], `${what}: hidden edges: ${hidden}`);
}

test("things: the mouse cuts, heals, unlinks, links and kills", async ({ newPage }) => {
  const page = await open(newPage);
  const act = async (point, name) => {
    await page.mouse.click(...point);
    await action(page, name).click();
  };
  const [ada, middle] = [await person(page, ADA), await link(page, ADA, GRACE)];
  assert.equal(await page.locator(".thing-hint").innerText(), "Click a person, a link or a message");

  await act(middle, "Cut");
  await gave(page, "cut ada <-> grace");
  assert.equal(await page.locator(".fault-chips").innerText(), "ada ↔ grace is cut");
  await act(middle, "Heal");
  await act(middle, "Cut grace → ada");
  await becomes(() => cuts(page), 1);
  await button(page, "Undo").click();
  await becomes(() => cuts(page), 0);
  await act(middle, "Unlink");
  await gave(page, "unlink ada grace");

  await act(ada, "Link to…");
  await page.keyboard.press("Escape");
  await becomes(() => page.locator(".partner").count(), 0);
  await act(ada, "Link to…");
  await page.mouse.move(...(await person(page, EDSGER)));
  await shot(page, "things-picking");
  await page.mouse.click(...(await person(page, EDSGER)));
  await gave(page, "link ada edsger");

  for (const name of ["Kill", "Restart"]) {
    await act(await person(page, ADA), name);
    await gave(page, `${name.toLowerCase()} ada`);
  }
});

test("things: a finger cuts, links, drops and undoes on a phone", async ({ newPage }) => {
  const page = await open(newPage, PHONE);
  await tap(page, await link(page, ADA, GRACE, 26));
  assert.equal(await panel(page).count(), 0);
  await tap(page, await link(page, ADA, GRACE, 20));
  await assertWhole(panel(page), "the actions of a link");
  await shot(page, "things-phone-link");
  await action(page, "Cut").tap();
  await becomes(() => cuts(page), 2);
  await shot(page, "things-phone-cut");
  await button(page, "Undo").tap();
  await becomes(() => cuts(page), 0);

  await tap(page, await person(page, ADA));
  await action(page, "Link to…").tap();
  await tap(page, await person(page, EDSGER));
  await gave(page, "link ada edsger");

  await run(page, "6500ms");
  await page.evaluate(() => scrollTo(0, 0));
  await tap(page, await message(page));
  await assertWhole(panel(page), "the actions of a message");
  await shot(page, "things-phone-message");
  await action(page, "Drop").tap();
  await gave(page, "message \\d+ drop");
});

test("things: time waits from the press on a message until the choice", async ({ newPage }) => {
  const page = await open(newPage, { allow: [/willReadFrequently/] });
  await must(page, "set gossip off");
  await must(page, "latency 600s");
  await must(page, 'send ada {"uuid":"a","address":"1.2.3.4","port":"9","version":1,"ttl":4,"payload":"Emma"}');
  await run(page, "300s");
  await playButton(page).click();

  await page.mouse.move(...(await message(page)));
  await page.mouse.down();
  const time = await clock(page);
  await page.mouse.up();
  assert.deepEqual((await axe(page)).violations, []);
  await shot(page, "things-message");
  assert.equal(await clock(page), time);
  assert.equal((await patches(page)).length, 2, "the messages stay in sight");

  await action(page, "Drop").click();
  await gave(page, "message \\d+ drop");
  await eventually(async () => assert.notEqual(await clock(page), time));

  await page.mouse.click(...(await link(page, GRACE, EDSGER)));
  await panel(page).waitFor();
  await playButton(page).click();
  assert.deepEqual([await isPlaying(page), await panel(page).count()], [false, 0]);
});

test("things: the keyboard reaches people, links and messages", async ({ newPage }) => {
  const page = await open(newPage);
  const pick = async (name) => {
    await eventually(async () => {
      await page.keyboard.press("ArrowDown");
      assert.match(await focused(page), name);
    });
    await page.keyboard.press("Enter");
  };
  await page.locator(`#disc-${ADA}`).press("Enter");
  await becomes(() => focused(page), "Freeze");
  await pick(/^Link between ada and grace/);
  await becomes(() => focused(page), "Cut");
  await page.keyboard.press("Enter");
  await gave(page, "cut ada <-> grace");
  await becomes(() => focused(page), /^ada :/);

  await page.keyboard.press("Space");
  await pick(/^Link to/);
  await page.keyboard.press("ArrowRight");
  await pick(/^edsger :/);
  await gave(page, "link ada edsger");
  assert.equal(await isPlaying(page), false);

  await must(page, "latency 10s");
  await run(page, "6s");
  await page.locator(`#disc-${EDSGER}`).press("Enter");
  await shot(page, "things-keyboard");
  await pick(/^Message/);
  await pick(/^Duplicate/);
  await gave(page, "message \\d+ duplicate");

  await page.keyboard.press("Enter");
  await becomes(() => title(page), "edsger");
  await page.keyboard.press("Escape");
  await becomes(() => focused(page), /^edsger :/);
  assert.equal(await panel(page).count(), 0);
});

test("things: actions and menus take clicks under Safari's rule of focus", async ({ newPage }) => {
  const page = await open(newPage, { init: focusLikeSafari });
  await page.locator(`#disc-${ADA}`).press("Enter");
  await action(page, "Freeze").click();
  await gave(page, "freeze ada");

  await page.mouse.click(...(await person(page, ADA)), { button: "right" });
  await action(page, "Thaw").click();
  await gave(page, "thaw ada");

  await choose(page, "Room", "Zoom in");
  await page.locator(".picture.enlarged").waitFor();
  await choose(page, "Add", "Add them");
  await gave(page, "new 12");
});

test("things: no menu or tooltip is clipped", async ({ newPage }) => {
  for (const viewport of cases([PHONE.viewport], [PHONE.viewport, { width: 1280, height: 720 }])) {
    for (const path of cases(["?scenario=ping-ask-suspect"], ["?explore", "?scenario=ping-ask-suspect"])) {
      const page = await open(newPage, { viewport, path, reducedMotion: "reduce" });
      for (const summary of await page.locator(".popover > summary:visible").all()) {
        await summary.click();
        await assertWhole(page.locator(".popover-panel"), await summary.getAttribute("title"));
        await page.keyboard.press("Escape");
      }

      await page.evaluate(() => scrollTo(0, 0));
      for (const point of [await person(page, ADA), await person(page, GRACE), await link(page, ADA, GRACE)]) {
        await page.mouse.move(...point);
        await assertWhole(page.locator(".tip"), "a tooltip");
        await page.mouse.click(...point);
        await assertWhole(panel(page), await title(page));
        await page.keyboard.press("Escape");
      }

      await page.mouse.click(...(await person(page, GRACE)), { button: "right" });
      await assertWhole(panel(page), "a node's menu");
    }
  }
});
