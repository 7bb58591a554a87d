// Free play by mouse: what a fault looks like, the way back, and the small things on the way.

import assert from "node:assert/strict";
import { axe, test } from "../support/harness.mjs";
import { becomes, button, caption, card, cards, must, open, run, settled } from "../support/page.mjs";

test.inBothBuilds(
  "free play: a kill breaks links, has its button at the caption's end, and Start afresh ends it",
  async ({ newPage }) => {
    const page = await open(newPage, { viewport: { width: 1920, height: 945 } });
    assert.ok(await button(page, "Start afresh").isDisabled());
    await run(page, "9s");
    await button(page, "Kill grace").click();

    await becomes(() => caption(page), /can still go round by Leslie/);
    assert.equal(await page.locator(".link.broken").count(), 2);
    const end = async (part) => part.evaluate((element) => element.getBoundingClientRect().right);
    assert.equal(await end(button(page, "Try it: give Ada a new book")), await end(page.locator(".narration")));
    assert.deepEqual((await axe(page)).violations, []);

    await button(page, "Add node").click();
    await becomes(() => page.locator(".caption .book-title").innerText(), "We");
    await button(page, "Start afresh").click();
    await becomes(() => cards(page).count(), 5);
  },
);

test("free play: a click on the background deselects, and leaves a typed title as a draft", async ({ newPage }) => {
  const page = await open(newPage);
  await card(page, "grace").locator(".changes").click();
  await page.keyboard.type("Holes");
  assert.equal(await page.locator(".card.selected").count(), 1);
  await page.locator(".picture").click({ position: { x: 4, y: 4 } });

  await becomes(() => page.locator(".favourite-field, .card.selected").count(), 0);
  await card(page, "grace").locator(".changes", { hasText: "draft" }).click();
  assert.equal(await page.locator(".favourite-field input").inputValue(), "Holes");
});

test("free play: the partner of a protocol is chosen under More", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1440, height: 900 } });
  await must(page, "protocol plumtree over swim");
  await button(page.locator(".rules"), "More").click();
  await page.getByRole("combobox", { name: "Books travel by" }).selectOption("Piggyback");
  await becomes(() => page.locator("button.protocol .chosen").innerText(), "SWIM + piggyback");
});

test("free play: a long run is labelled in hours and minutes", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "set gossip off");
  await run(page, "320m");
  await becomes(() => page.locator(".clock .time").innerText(), "5 h 20 min");
});

test("free play: on a phone, the verdict on an example is in sight", async ({ newPage }) => {
  const page = await open(newPage, { path: "?check", viewport: { width: 390, height: 664 } });
  await page.getByRole("button", { name: /Valkey/ }).click();
  const isInSight = async () => {
    const { y, height } = await page.locator(".check-verdict").first().boundingBox();
    return y > 40 && y + height < 664;
  };
  await becomes(isInSight, true);
});

test("free play: Find a bug on the starter script says what to write, and offers an example", async ({ newPage }) => {
  const page = await open(newPage, { path: "?write" });
  await button(page, "Find a bug").click();
  await button(page, "Open an example with a bug").click();
  await becomes(() => page.locator(".cm-content").innerText(), /fn on_/);
});

test("free play: nobody moves under a pressed pointer, and then all glide to their seats", async ({ newPage }) => {
  const page = await open(newPage);
  const seat = () => page.locator("#disc-8003").getAttribute("transform");
  await page.locator(".picture").hover({ position: { x: 4, y: 4 } });
  await page.mouse.down();
  const before = await seat();
  await button(page, "Add node").dispatchEvent("click");
  await page.locator("#disc-8006").waitFor();
  await settled(page);
  assert.equal(await seat(), before);

  await page.evaluate(() => {
    const picture = document.querySelector(".picture");
    new MutationObserver(() => (window.hasGlided ||= picture.matches(".settling"))).observe(picture, {
      attributes: true,
    });
  });
  await page.mouse.up();
  await becomes(async () => (await seat()) !== before, true);
  assert.ok(await page.evaluate(() => window.hasGlided));
});

test("free play: Ctrl+Z right after a typed line undoes it", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "kill ada");
  await page.locator("#command-input").press("Control+z");
  await button(page, "Kill ada").waitFor();
});
