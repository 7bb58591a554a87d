// The home page's path through the first minute, and the stage of Present.

import assert from "node:assert/strict";
import { axe, cases, shot, test } from "../support/harness.mjs";
import {
  act,
  becomes,
  button,
  caption,
  card,
  go,
  help,
  menu,
  must,
  open,
  place,
  run,
  speed,
} from "../support/page.mjs";
import { faultsOfSight } from "../support/sight.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const title = (page) => page.getByRole("textbox", { name: "Your favourite book" });

const SIZES = { "on a laptop": {}, "on a phone": PHONE };

for (const size of cases(["on a phone"], Object.keys(SIZES))) {
  test(`path: one strong button leads from a typed favourite to the crowd, ${size}`, async ({ newPage }) => {
    const page = await open(newPage, { path: "", ...SIZES[size] });
    const next = async (label) => {
      await becomes(() => page.locator("button.primary:visible").allInnerTexts(), [label]);
      await shot(page, `path ${size} ${label}`);
      await page.locator("button.primary:visible").click();
    };

    const bottom = (await page.locator(".transport").boundingBox()).y;
    for (const part of [page.locator(".caption-text"), page.locator(".picture-room"), title(page)]) {
      const { y, height } = await part.boundingBox();
      assert.ok(y >= 0 && y + height <= bottom, `${part} ends at ${y + height} of ${bottom}`);
    }
    assert.deepEqual((await axe(page)).violations, []);

    await speed(page, "4x");
    await title(page).fill("Kim <b>");
    await next("Tell Ada");
    await becomes(() => caption(page), /^Ada now likes Kim <b>\. Everyone has heard/);
    await next("Next: block it");

    for (const name of ["leslie", "edsger"]) {
      await card(page, name).locator(".card-name").click({ button: "right" });
      await act(page, "Kill");
    }
    await next("Give Ada a new favourite");
    await next("Next: grow it");
    await becomes(() => caption(page), /^12 times the people, and only \d more hops?\. /);
    await next("Next: a crowd");

    await page.getByText("Ada tells 3 others about Kim <b>.").waitFor();
    await becomes(
      () => page.locator(".crowd-path strong").innerText(),
      /^9\d,\d{3} of 100,000 have heard of Kim <b>\.$/,
    );
    assert.deepEqual((await axe(page)).violations, []);

    const onward = await button(page, "Share this").boundingBox();
    assert.ok(onward.y + onward.height <= page.viewportSize().height, "the end is in sight");
    await button(page, "Share this").click();
    assert.match(await page.locator("#share-link").inputValue(), /\/\?crowd&book=Kim%20%3Cb%3E$/);
    assert.doesNotMatch(await page.getByRole("dialog").innerHTML(), /my commands|First rumor|recording/);
    await page.keyboard.press("Escape");
    await next("Learn how it works");
    assert.equal(await place(page), "Learn");
  });
}

test("path: typed titles outlast their fields, the steps a reload, and Help brings them back", async ({ newPage }) => {
  const page = await open(newPage, { path: "", reducedMotion: "reduce" });
  const favourite = page.getByRole("textbox", { name: "Favourite book of grace" });
  await title(page).fill("Half a ti");
  await card(page, "grace").locator(".changes").click();
  await favourite.fill("Em");

  await go(page, "Check");
  await go(page, "Playground");
  await card(page, "grace").locator(".changes").click();
  assert.deepEqual([await title(page).inputValue(), await favourite.inputValue()], ["Half a ti", "Em"]);
  await favourite.press("Escape");
  await button(page, "Knowledge").click();
  await button(page, "Room").click();
  assert.equal(await favourite.count(), 0);

  await must(page, "new 1");
  await button(page, "2 Block it").click();
  await page.reload();
  await becomes(() => caption(page), /^Keep Ada's next book from /);

  await button(page, "Close the four steps").click();
  assert.equal(await page.locator(".path-steps").count(), 0);
  await help(page, "Bring back the four steps");
  await page.locator(".path-steps").waitFor();
});

test("path: the menu of scenarios and the table of knowledge need no scrolling", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1440, height: 900 } });
  const hidden = (part) => part.evaluate((element) => element.scrollHeight - element.clientHeight);

  const panel = await menu(page, "Run");
  assert.equal(await panel.locator(".scenario:visible").count(), 8);
  await panel.getByText("All", { exact: true }).click();
  assert.equal(await panel.locator(".scenario:visible").count(), 24);
  assert.equal(await panel.getByRole("button").last().innerText(), "Open a file…");
  assert.equal(await hidden(panel), 0);
  await page.keyboard.press("Escape");

  await button(page, "Knowledge").click();
  assert.equal(await hidden(page.locator(".matrix-scroll")), 0);
});

test("stage: it has few controls, whole titles, and the rest behind More", async ({ newPage }) => {
  const page = await open(newPage, { path: "?present=1" });
  const controls = () =>
    page
      .locator(":is(.header, .room-tools, .dock) :is(a, button:not(.stop), summary):visible")
      .evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.innerText));

  await run(page, "20s");
  await becomes(controls, [
    "Play",
    "Add node",
    "Add a node with a name, or many nodes",
    "Freeze all",
    "Split the room",
    "Undo",
    "More",
    "Leave",
  ]);
  assert.deepEqual(await faultsOfSight(page), []);
  assert.match(await card(page, "ada").innerText(), /8005\s+The Odyssey/);
  await shot(page, "stage");
  assert.deepEqual((await axe(page)).violations, []);

  await button(page, "More").click();
  for (const name of ["Share", "Knowledge", "Step one event"]) assert.ok((await controls()).includes(name), name);
  await shot(page, "stage-more");

  await button(page, "Less").click();
  for (const width of [1024, 1280, 1440, 1920]) {
    await page.setViewportSize({ width, height: 900 });
    const [time, tools] = await Promise.all([".time", ".stage-tools"].map((part) => page.locator(part).boundingBox()));
    assert.ok(time.x + time.width <= tools.x, `the buttons cover the time at ${width}`);
  }
});

test("stage: Escape closes what is open, and only then leaves", async ({ newPage }) => {
  const page = await open(newPage, { path: "?present=1" });
  await run(page, "9s");

  for (const [opens, part] of [
    [() => button(page, "More").click(), ".header"],
    [() => page.locator(".name-node > summary").click(), ".popover[open]"],
    [() => card(page, "ada").locator(".card-name").click({ button: "right" }), ".thing-actions"],
    [() => page.locator(".picture .node").first().click(), ".thing-actions"],
    [() => card(page, "ada").locator(".changes").click(), ".favourite-field"],
    [() => card(page, "ada").locator(".card-log li button").first().click(), "[role=dialog]"],
    [() => page.keyboard.press("b"), ".qr"],
    [() => page.keyboard.press("i"), ".inspector"],
  ]) {
    await opens();
    await page.locator(part).waitFor();
    await page.keyboard.press("Escape");
    await becomes(() => page.locator(part).count(), 0, part);
    assert.equal(await page.locator(".on-stage").count(), 1, part);
  }

  await page.keyboard.press("Escape");
  await becomes(() => page.locator("html").getAttribute("data-room"), "desk");
});

test("stage: five people sit in a round ring, beside two rows of cards", async ({ newPage }) => {
  const page = await open(newPage, { path: "?present=1" });
  for (const viewport of [
    { width: 1280, height: 720 },
    { width: 1920, height: 1080 },
  ]) {
    await page.setViewportSize(viewport);
    const isRound = () =>
      page.locator(".room g.node").evaluateAll((nodes) => {
        const places = nodes.map((node) => node.transform.baseVal[0].matrix);
        const extent = (axis) => Math.max(...places.map((it) => it[axis])) - Math.min(...places.map((it) => it[axis]));
        return extent("f") < 1.4 * extent("e");
      });
    const rows = () =>
      page.locator(".card.full").evaluateAll((all) => new Set(all.map((one) => one.getBoundingClientRect().top)).size);

    await becomes(isRound, true);
    await becomes(rows, 2);
  }
});

test("path: a guest's own book spreads through the crowd from the start", async ({ newPage }) => {
  const page = await open(newPage, { path: "?crowd&book=Emma" });
  const sentence = () => page.locator(".crowd-path strong").innerText();
  await page.getByRole("slider", { name: "Round", exact: true }).and(page.locator(":enabled")).press("End");
  await becomes(sentence, /have heard of Emma/);
  await title(page).fill("Kim");
  await button(page, "Spread it").click();
  await becomes(sentence, "Ada tells 3 others about Kim.");
});
