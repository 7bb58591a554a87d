// The first screen: what a visitor sees without a click, and commands at every size.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import {
  act,
  agreement,
  allKnow,
  becomes,
  button,
  card,
  cards,
  choose,
  echo,
  eventually,
  give,
  go,
  isPlaying,
  menu,
  must,
  open,
  run,
  showMore,
} from "../support/page.mjs";

test("first screen: First rumor runs, unless motion is reduced, below a headline", async ({ newPage }) => {
  for (const reducedMotion of ["no-preference", "reduce"]) {
    const page = await open(newPage, { path: "", reducedMotion });
    await becomes(() => cards(page).count(), 5);
    assert.equal(await page.locator(".run-title").innerText(), "First rumor");
    assert.equal(await isPlaying(page), reducedMotion !== "reduce");
    const { width, height } = await page.locator(".cards-room").boundingBox();
    assert.ok(width >= 840 && height >= 470, `the cards have ${width} x ${height}`);
    assert.equal(await page.locator(".caption p").innerText(), "Nobody is in charge. Everyone finds out.");
    assert.deepEqual(await page.locator("button.primary:visible").allInnerTexts(), ["Tell Ada"]);
    await go(page, "Learn");
    assert.deepEqual(
      await page.evaluate(() => Object.keys(localStorage)),
      [],
      "a run that was only watched is not stored",
    );
  }
});

test("first screen: the commands for everyone are in sight, with their opposites", async ({ newPage }) => {
  for (const path of cases(["?explore"], ["?explore", "?present=1"])) {
    const page = await open(newPage, { path });
    await showMore(page);
    const where = () => page.locator(".room-actions > *").evaluateAll((all) => all.map((one) => one.offsetWidth));
    const before = await where();
    for (const [name, line, chip] of [
      ["Add node", "new 1"],
      ["Freeze all", "freeze"],
      ["Thaw all", "thaw"],
      ["Split the room", "partition", "Split"],
      ["Heal the room", "heal"],
    ]) {
      await button(page, name).click();
      await becomes(() => echo(page), new RegExp(`^watercooler ${line}`));
      assert.deepEqual(await page.locator(".fault-chips > *").allInnerTexts(), chip ? [chip] : []);
      assert.deepEqual(await where(), before, "the buttons keep their size");
    }
    await (await menu(page, "Faults")).getByLabel("Loss", { exact: true }).fill("2");
    await becomes(() => page.locator(".fault-chips").innerText(), "Loss 20%");
    await choose(page, "Faults", "Kill all");
    await becomes(() => page.locator(".card.dead").count(), 6);
  }
});

test("first screen: later controls appear with use, and move nothing", async ({ newPage }) => {
  const page = await open(newPage);
  const where = () =>
    page.evaluate(() =>
      Object.fromEntries(
        [".view-tools", ".page-tools", ".play", ".timeline", "#command-input"].map((one) => [
          one,
          document.querySelector(one).getBoundingClientRect().toJSON(),
        ]),
      ),
    );
  const before = await where();
  const undo = await button(page, "Undo").boundingBox();
  await must(page, "run 3s");
  await button(page, "Freeze all").click();
  assert.equal(await button(page, "Redo").isVisible(), false);
  await button(page, "Undo").click();
  await button(page, "Redo").waitFor();
  assert.deepEqual(await button(page, "Undo").boundingBox(), undo);
  assert.deepEqual(await where(), before);
});

test("first screen: Escape with any focus, or a click elsewhere, closes a panel", async ({ newPage }) => {
  const page = await open(newPage);
  const isOpen = () => page.locator(".run-menu[open]").count();
  for (const leave of [() => page.keyboard.press("Escape"), () => page.locator(".brand").click()]) {
    await menu(page, "Run");
    await page.evaluate(() => document.activeElement.blur());
    await leave();
    await becomes(isOpen, 0);
  }
});

test("first screen: the line of the exercise works as typed, at once", async ({ newPage }) => {
  const page = await open(newPage);
  const said = await must(page, 'watercooler new jimmy:81 book "gatsby" join 8001');
  assert.equal(
    said,
    'watercooler new jimmy:81 book "gatsby" join 8001: creates node jimmy on port 81, favourite book gatsby, joining through 8001',
  );
  await becomes(() => cards(page).count(), 6);
  assert.match(await card(page, "jimmy").innerText(), /jimmy[\s\S]*gatsby/);
  await give(page, "run until converged");
  await eventually(async () => assert.ok(await allKnow(page, 6)));
  assert.equal(await agreement(page), "100%");
});

test("first screen: on a phone a card links its node to one from a list; on a projector an error is shown without it", async ({
  newPage,
}) => {
  const phone = await open(newPage, { viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
  await card(phone, "ada").click({ button: "right" });
  await act(phone, "Link to…");
  await act(phone, "edsger");
  await becomes(() => phone.locator("#echo").textContent(), /^watercooler link ada edsger:/);
  const projector = await open(newPage, { path: "?present=1" });
  await projector.keyboard.press(",");
  await projector.getByText("this is the start of the run").and(projector.locator("#echo")).waitFor();
});

test("first screen: it has no text under 13 px, and a phone keeps the headline in sight", async ({ newPage }) => {
  const page = await open(newPage, { path: "", viewport: { width: 1440, height: 790 }, reducedMotion: "reduce" });
  await run(page, "10s");
  const sizes = await page
    .locator(".app :not(.unseen, title, option)")
    .evaluateAll((all) =>
      all
        .filter((one) => one.checkVisibility() && [...one.childNodes].some((node) => node.data?.trim()))
        .map((one) => [Number.parseFloat(getComputedStyle(one).fontSize), one.textContent]),
    );
  assert.deepEqual(
    sizes.filter(([size]) => size < 12.95),
    [],
  );

  await page.setViewportSize({ width: 390, height: 664 });
  await button(page, "Kill leslie").click();
  const [toolbar, headline] = await Promise.all(
    [".room-tools", ".caption p"].map((part) => page.locator(part).boundingBox()),
  );
  assert.ok((await page.evaluate(() => scrollY)) > 600);
  assert.ok(headline.y >= toolbar.y + toolbar.height - 1 && headline.y < 120, JSON.stringify([toolbar, headline]));
  await button(page, "Undo").click();
  await becomes(() => page.locator(".card.dead").count(), 0);
});
