// Accessibility: axe in both themes, reduced motion, forced colours, large text, small and zoomed windows.

import assert from "node:assert/strict";
import { cases, shot, test } from "../support/harness.mjs";
import { inspector, sideways } from "../support/accessibility.mjs";
import {
  actions,
  ask,
  becomes,
  button,
  caption,
  card,
  cards,
  clock,
  eventually,
  faults,
  give,
  header,
  help,
  inspect,
  menu,
  messagesInFlight,
  milliseconds,
  must,
  open,
  openBar,
  rest,
  run,
  runs,
  scenario,
  share,
  speed,
  step,
  tab,
  toggleInspector,
  typeAChange,
  view,
} from "../support/page.mjs";

/** Compares the current run with one with more loss. */
async function compare(page) {
  await typeAChange(page, "loss 30%");
  await page.getByRole("heading", { name: "What if: “loss 30%”" }).waitFor();
  await rest(page);
}

test("access: axe finds nothing in either theme: the views", async ({ newPage }) => {
  const page = await open(newPage);
  const look = inspector(page);
  await run(page, "9s");
  await must(
    page,
    'freeze grace; kill edsger; book ada "Solaris"; cut leslie -> ada; hold leslie -> barbara; gossip ada',
  );
  await run(page, "3s");
  await look("Room");
  await ask(page, "grace", "ada");
  await look("Knowledge, and why");
  await view(page, "Messages");
  await page.locator(".lanes-drawing").focus();
  await page.keyboard.press("End");
  await page.keyboard.press("+");
  await look("Messages, an event and a stretch");
  for (const name of cases(["Spread"], ["Spread", "Tree"])) {
    await view(page, name);
    await look(name);
    await page.locator(".view-menu > summary").click();
    await page.getByRole("button", { name: /^As (a table|tables)$/ }).click();
    await look(`${name}, with tables`);
  }
  await compare(page);
  await look("two runs");
  look.verdict();
});

test("access: axe finds nothing in either theme: the inspector and the command bar", async ({ newPage }) => {
  const page = await open(newPage);
  const look = inspector(page);
  await run(page, "6s");
  await must(page, "freeze grace; slow ada 2s; lie barbara version; loss 30%; every 3s for 1s isolate leslie");
  await run(page, "6s");
  await card(page, "grace").locator(".card-name").click();
  await tab(page, "Run");
  await page.locator("#command-input").fill("frezee ada");
  await becomes(() => page.locator("#echo.trouble").count(), 1);
  await look("Run, and an error while typing");
  await give(page, "new ada");
  for (const name of cases(["Send"], ["Log", "Send"])) {
    await tab(page, name);
    assert.equal(await page.locator("#echo.refused").count(), 1);
    await look(`${name}, and an error`);
  }
  await inspect(page, "grace");
  await look("a node");
  await messagesInFlight(page);
  await page
    .getByRole("button", { name: /^Open message/ })
    .first()
    .click();
  await look("in flight");
  await page.keyboard.press("Escape");
  await faults(page);
  await look("faults");
  await page.keyboard.press("Escape");
  await runs(page);
  await look("runs");
  look.verdict();
});

test("access: axe finds nothing in either theme: menus and dialogs", async ({ newPage }) => {
  const page = await open(newPage);
  const look = inspector(page);
  await card(page, "ada").click({ button: "right" });
  await button(actions(page), "More").click();
  await look("menu");
  await page.keyboard.press("Escape");
  for (const name of cases(["Run", "Faults"], ["Speed", "Run", "Add", "Faults", "Room", "Help", "Following"])) {
    await menu(page, name);
    await look(name);
    await page.keyboard.press("Escape");
  }
  const dialogs = { Display: () => help(page, "Display"), Help: () => help(page, "Keys"), Share: () => share(page) };
  for (const name of cases(["Display"], Object.keys(dialogs))) {
    await dialogs[name]();
    await page.getByRole("dialog", { name }).waitFor();
    await look(name);
    await button(page, "Close").click();
  }
  look.verdict();
});

test("access: axe finds nothing in either theme: large rooms", async ({ newPage }) => {
  const page = await open(newPage);
  const look = inspector(page);
  await scenario(page, "Fifty people");
  await run(page, "3s");
  await must(page, "freeze 8003; kill 8005");
  for (const name of cases(["Cards"], ["Cards", "Knowledge"])) {
    await view(page, name);
    await look(`${name} of fifty`);
  }
  await view(page, "Knowledge");
  await must(page, "new 70");
  await run(page, "300ms");
  await becomes(() => page.locator(".matrix-large").count(), 1);
  await page.getByRole("grid").focus();
  await page.keyboard.press("ArrowDown");
  await look("a matrix of many");
  for (const name of cases(["Picture"], ["Messages", "Picture"])) {
    await view(page, name);
    await look(`${name} of many`);
  }
  look.verdict();
});

test("access: axe finds nothing in either theme, and nothing is too wide: a phone", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 360, height: 740 } });
  const judge = inspector(page);
  const wide = [];
  const look = async (what) => {
    // A control that is scrolled half below the toolbar would count as too small.
    await page.evaluate(() => scrollTo(0, 0));
    await judge(what);
    wide.push(...(await sideways(page)).map((line) => `${what}: ${line}`));
    await shot(page, `access-telephone-${what}`, { fullPage: true });
  };
  await look("first page");
  await run(page, "9s");
  await card(page, "ada").locator(".card-name").click();
  for (const name of cases(["Log"], ["Log", "Send"])) {
    await tab(page, name);
    await look(name);
  }
  await toggleInspector(page);
  for (const name of cases(["Tree"], ["Picture", "Knowledge", "Messages", "Spread", "Tree"])) {
    await view(page, name);
    await look(name);
  }
  assert.deepEqual(wide, []);
  await header(page, "Share");
  await page.getByRole("dialog", { name: "Share" }).waitFor();
  await judge("Share");
  judge.verdict();
});

test("access: the page has landmarks and one live region, which says little at high speed", async ({ newPage }) => {
  const page = await open(newPage);
  const live = page.locator("[role=status], [role=alert], [aria-live]:not([aria-live=off])");
  assert.equal(await live.count(), 1, "there is one live region");
  const spoken = () => live.innerText();
  await page.keyboard.press(".");
  await becomes(spoken, /^At [\d.]+ s ada sent /);
  await must(page, "freeze grace");
  await becomes(spoken, /freezes grace/);
  await give(page, "new ada");
  await becomes(spoken, /the name ada is taken/);
  await step(page, "Step one round");
  await becomes(spoken, /round 1/);
  await tab(page, "Log");
  assert.equal(await page.getByRole("log").getAttribute("aria-live"), "off");
  for (const [role, name] of [
    ["banner"],
    ["main", "Nodes"],
    ["region", "Time"],
    ["form", "Command"],
    ["complementary", "Inspector"],
  ]) {
    assert.equal(await page.getByRole(role, { name }).count(), 1, `${role} ${name}`);
  }
  // Figures that keep changing are not announced.
  await page.evaluate(() => {
    window.said = [];
    const region = document.querySelector("[role=status]");
    new MutationObserver(() => window.said.push(region.textContent)).observe(region, {
      childList: true,
      characterData: true,
      subtree: true,
    });
  });
  await speed(page, "64x");
  const from = await milliseconds(page);
  await button(page, "Play").click();
  await eventually(async () => assert.ok((await milliseconds(page)) > from + 60_000));
  assert.doesNotMatch(await page.evaluate(() => window.said.join()), /messages sent/);
});

test("access: with reduced motion, the picture changes only at events", async ({ newPage }) => {
  const page = await open(newPage, { reducedMotion: "reduce" });
  assert.equal(await page.locator("html").getAttribute("data-motion"), "still");
  await run(page, "6500ms");
  await speed(page, "1/16x");
  await button(page, "Play").click();
  // At this speed, hardly any event falls into 15 frames. An animation would make every frame different.
  const pictures = await page.evaluate(async () => {
    const seen = new Set();
    for (let frame = 0; frame < 15; frame += 1) {
      await new Promise((drawn) => requestAnimationFrame(drawn));
      seen.add(document.querySelector("canvas.messages").toDataURL());
    }
    return seen.size;
  });
  assert.ok(pictures <= 3, `${pictures} different pictures in 15 frames`);
  await button(page, "Pause").click();
  assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
});

test("access: forced colours keep shapes, borders and the selection", async ({ newPage }) => {
  const page = await open(newPage, { forcedColors: "active", colorScheme: "dark" });
  await run(page, "9s");
  await must(page, "freeze grace; kill edsger");
  await card(page, "ada").locator(".card-name").click();
  await tab(page, "Log");
  await shot(page, "access-forced-colors");
  assert.notEqual(await card(page, "ada").evaluate((one) => getComputedStyle(one).outlineStyle), "none");
  const differs = async (locator, part) => {
    const [fill, back] = await locator.evaluate(
      (element, property) => [getComputedStyle(element)[property], getComputedStyle(document.body).backgroundColor],
      part,
    );
    assert.notEqual(fill, back, part);
  };
  await differs(page.locator(".card .avatar .lucide").first(), "stroke");
  await differs(page.locator(".tabs [aria-selected=true]"), "color");
  // Pressed and selected buttons look different from others.
  const look = (name) =>
    button(page, name).evaluate((one) => {
      const { backgroundColor, color, borderColor, outlineStyle, textDecorationLine, fontWeight } =
        getComputedStyle(one);
      return JSON.stringify([backgroundColor, color, borderColor, outlineStyle, textDecorationLine, fontWeight]);
    });
  assert.notEqual(await look("Room"), await look("Spread"), "which view is shown");
});

test("access: at 400% every control can be reached without scrolling sideways", async ({ newPage }) => {
  // 1280 x 720 pixels at a zoom of 400%.
  const options = { viewport: { width: 320, height: 180 }, deviceScaleFactor: 4 };
  const page = await open(newPage, options);
  assert.deepEqual(await sideways(page), []);
  await shot(page, "access-narrow", { fullPage: true });
  await run(page, "9s");
  // Every control of the wide page is present and can be used.
  const missing = [];
  for (const name of ["Step one event back", "Step one event", "Back to the start", "Add node"]) {
    if (await button(page, name).isVisible()) await button(page, name).click({ trial: true });
    else missing.push(name);
  }
  assert.deepEqual(missing, []);
  await openBar(page);
  for (const [name, items] of [
    ["Run", [/^Lossy room/, "Random seed", "Open a file…"]],
    ["Page", ["Present", "Keys", /^Display/, "Share"]],
    ["Speed", ["event", "round"]],
    ["Add", ["Add them"]],
    ["Faults", ["Split the room", "Kill all", "More faults…"]],
    [
      "Everyone",
      ["Freeze all", "Picture and cards", "Knowledge", "Messages", "Spread", "Zoom in", "Inspector", /^Protocol/],
    ],
  ]) {
    const panel = await menu(page, name);
    for (const item of items) await panel.getByRole("button", { name: item, exact: true }).click({ trial: true });
    await page.keyboard.press("Escape");
  }
  for (const name of ["Run", "Log", "Send"]) {
    await tab(page, name);
    assert.deepEqual(await sideways(page), [], name);
  }
  await faults(page);
  assert.deepEqual(await sideways(page), [], "faults");
  await page.keyboard.press("Escape");
  await help(page, "Display");
  const box = await page.getByRole("dialog").boundingBox();
  assert.ok(box.x >= 0 && box.width <= options.viewport.width && box.height <= options.viewport.height);
});

test("access: text of 175% leaves the controls within reach, and is stored", async ({ newPage }) => {
  const page = await open(newPage);
  await help(page, "Display");
  await page.getByLabel("Size of text").selectOption("175%");
  await button(page, "Close").click();
  await becomes(() => page.evaluate(() => getComputedStyle(document.documentElement).fontSize), "28px");
  for (const [width, height] of cases(
    [[360, 740]],
    [
      [1280, 720],
      [360, 740],
    ],
  )) {
    await page.setViewportSize({ width, height });
    await eventually(async () => assert.deepEqual(await sideways(page), []));
    await shot(page, `access-text-${width}`);
    await openBar(page);
    for (const name of ["Step one event", "Add node"]) await button(page, name).click({ trial: true });
    await (await menu(page, "Faults")).getByRole("button", { name: "Kill all" }).click({ trial: true });
    await page.keyboard.press("Escape");
    await page.locator("#command-input").click({ trial: true });
    const stage = async (when) => {
      const { height: high } = await page.locator(".stage").boundingBox();
      assert.ok(high > 100, `the stage is ${high} high ${when}`);
    };
    await stage("alone");
    await tab(page, "Run");
    await stage("beside the inspector");
    await eventually(async () => assert.deepEqual(await sideways(page), []));
    await shot(page, `access-text-${width}-inspector`);
    await toggleInspector(page);
    await becomes(() => page.getByRole("complementary", { name: "Inspector" }).count(), 0);
  }
  assert.equal(await cards(page).count(), 5);
  assert.equal(await clock(page), "0.000 s");
  assert.match(await caption(page), /^First rumor\. /);
  await page.reload();
  await page.locator("#app > .app").waitFor();
  await becomes(() => page.locator("html").getAttribute("data-text"), "175", "the text size is stored");
});
