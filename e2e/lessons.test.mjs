// The lessons: the path from the first screen to the last lesson, at every size, by keyboard, from files and links.

import assert from "node:assert/strict";
import { axe, shot, test } from "./harness.mjs";
import { linkOf } from "./links.mjs";
import { becomes, button, caption, cards, focused, isPlaying } from "./page.mjs";

const text = (page) => page.locator(".lesson-main").innerText();
const count = async (page) => (await page.locator(".lesson-count > :not(small)").allInnerTexts()).join(" ");
const next = (page) => page.locator(".lesson-steps .primary");
const place = (page) => page.locator(".lesson-place").innerText();

/** Opens a lesson and waits for its question. */
async function lesson(newPage, options = {}) {
  const page = await newPage({ path: "?lesson=gossip", ...options });
  await page.locator("#app .lesson-panel").waitFor();
  await page.locator("#loading").waitFor({ state: "detached" });
  return page;
}

/** Presses the button that continues, and skips to the next caption. */
async function goOn(page) {
  const before = await text(page);
  await next(page).click();
  // Read and pressed in one go: afterwards the same button leads on.
  await next(page).evaluate((own) => own.innerText === "Skip ahead" && own.click());
  await becomes(async () => (await text(page)) !== before, true);
}

const SIZES = {
  "at a desk": {},
  "on a telephone": { viewport: { width: 360, height: 640 }, hasTouch: true, isMobile: true },
  "on a projector": { path: "?lesson=gossip&present=1" },
};

for (const [where, options] of Object.entries(SIZES)) {
  test(`lessons: all eight, from the first question to the last button, ${where}`, async ({ newPage }) => {
    const page = await lesson(newPage, options);
    const { height, width } = page.viewportSize();
    for (let at = 1; at <= 8; at += 1) {
      assert.match(await place(page), new RegExp(`^Lesson ${at} of 8`));
      const buttons = await page.locator(".lesson-steps").boundingBox();
      for (let step = 0; !/^(Next lesson|Explore freely)$/.test(await next(page).innerText()); step += 1) {
        assert.ok(step < 8, "the lesson ends");
        if (at === 1 || at === 7) await shot(page, `lesson-${where}-${at}-${step}`);
        await goOn(page);
        // Everything is visible, and the button does not move.
        assert.ok((await page.evaluate(() => document.documentElement.scrollHeight)) <= height, "nothing to scroll to");
        const { y, height: high } = await page.locator(".picture-room > .picture").boundingBox();
        assert.ok(high > height / 4 && y + high <= height, `the picture has ${high} pixels`);
        const now = await page.locator(".lesson-steps").boundingBox();
        assert.equal(Math.round(now.y + now.height), Math.round(buttons.y + buttons.height), "the buttons do not move");
      }
      assert.equal(await page.locator(".lesson-main strong").count() > 0, true, "the lesson names the concept");
      assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
      if (at < 8) await next(page).click();
    }
    const stays = where === "on a telephone";
    await (stays ? page.locator(".lesson-choices .stay") : next(page)).click();
    await page.locator(".transport").waitFor();
    await becomes(() => page.locator(".room g.node").count(), stays ? 12 : 5);
    assert.equal(await isPlaying(page), !stays);
  });
}

test("lessons: a guess starts the news, which stops by itself, and is judged at the end", async ({ newPage }) => {
  const page = await lesson(newPage);
  assert.match(await text(page), /^Ada has a new favourite book/);
  assert.equal(await count(page), "0 of 19 have heard");
  assert.equal(await page.locator(".transport, .command, .inspector").count(), 0, "nothing else to learn first");
  await button(page, "10 s").click();
  await becomes(() => text(page), "Ada tells the four people she knows.");
  await next(page).click();
  await becomes(() => text(page), /12 have heard\.$/);
  assert.equal(await page.locator(".room g.node.lit").count(), 13, "Ada and those who have heard are coloured");
  await button(page, "Back").click();
  await becomes(() => text(page), "Ada tells the four people she knows.");
  for (let step = 0; step < 3; step += 1) await goOn(page);
  assert.match(await page.locator(".lesson-lead").first().innerText(), /^You guessed 10\ss\. It was 4\ss\.$/);
  await button(page, "Kill Seymour, who told four people").click();
  await next(page).click();
  await becomes(() => text(page), /^The other 18 have heard/);
  assert.deepEqual((await axe(page)).violations, []);
  await page.emulateMedia({ media: "print" });
  assert.match(await page.locator(".worksheet").innerText(), /How long until the last one has heard\?\s+4 s/);
});

test("lessons: a double click presses the button once", async ({ newPage }) => {
  const page = await lesson(newPage);
  for (let step = 0; step < 3; step += 1) await goOn(page);
  assert.match(await text(page), /^Everyone has heard/);
  await next(page).dblclick();
  await becomes(() => text(page), /this is gossip/);
  assert.equal(await next(page).innerText(), "Next lesson");
});

test("lessons: by keyboard, and by the four keys of a remote control", async ({ newPage }) => {
  const page = await lesson(newPage);
  await page.keyboard.press(" ");
  await becomes(() => text(page), "Ada tells the four people she knows.");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await becomes(() => text(page), /12 have heard\.$/);
  await page.keyboard.press("PageUp");
  await becomes(() => text(page), "Ada tells the four people she knows.");
  await page.keyboard.press("b");
  await page.getByRole("dialog").getByRole("img", { name: /QR code/ }).waitFor();
  await page.keyboard.press("Escape");
  await next(page).focus();
  assert.equal(await focused(page), "Next");
});

test("lessons: Learn shows what is done, also at the next visit, and continues from there", async ({ newPage, site }) => {
  const page = await lesson(newPage);
  for (let step = 0; step < 4; step += 1) await goOn(page);
  await page.goto(`${site.url}?learn`);
  await page.getByRole("heading", { name: "The basics 1 of 8 done" }).waitFor();
  assert.match(await page.locator(".gallery .done").innerText(), /^1\. One tells a few/);
  await button(page, "Continue with lesson 2").click();
  await becomes(() => place(page), /^Lesson 2/);
});

test("lessons: Explore freely opens First rumor with its cards; the smaller choice keeps the room", async ({ newPage }) => {
  for (const reducedMotion of ["no-preference", "reduce"]) {
    const page = await lesson(newPage, { reducedMotion });
    await button(page, "Explore freely").click();
    await becomes(() => cards(page).count(), 5);
    assert.equal(await page.locator(".run-title").innerText(), "First rumor");
    assert.match(await cards(page).first().innerText(), /Freeze\s+Kill/);
    assert.equal(await isPlaying(page), reducedMotion !== "reduce");
  }
  const page = await lesson(newPage);
  await button(page, "Keep this room").click();
  await becomes(() => cards(page).count(), 20);
  assert.equal(await isPlaying(page), false);
});

const OWN = `# Two people
#
# Why it matters.

new ada
new bob join 8001
run 20s

# question: Who hears?
# guesses: *Bob* / nobody
# about: ada
# at 9s: {heard} has heard.
# answer: This is *talking*.
`;

test("lessons: your own, from a file and from its link; a mistake is reported with its line", async ({ newPage }) => {
  const page = await lesson(newPage);
  const choose = (text) => page.locator("#open-file").setInputFiles({ name: "own.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
  await choose(OWN);
  await becomes(() => text(page), "Who hears?");
  await goOn(page);
  assert.equal(await text(page), "1 has heard.");
  const link = linkOf(OWN, 2n).replace("w", "lesson.");
  const guest = await lesson(newPage, { path: `#${link}` });
  assert.equal(await text(guest), "Who hears?");
  const cut = await newPage({ path: `#${link.slice(0, -9)}` });
  await becomes(() => caption(cut), "The link to this lesson is cut off; copy it whole; this is First rumor instead.");
  const old = await lesson(newPage, { path: `?theme=x#lesson.${Buffer.from(OWN.slice(0, -6)).toString("base64url")}` });
  assert.match(await old.locator(".lesson-trouble").innerText(), /a part may be missing.*theme=x/);
  await choose(OWN.replace("at 9s", "at nine"));
  await becomes(() => page.getByRole("status").allInnerTexts().then((all) => all.join(" ")), /own\.txt: line 12: nine is not a time/);
  await choose("# No lesson\nnew 3\n");
  await becomes(() => cards(page).count(), 3, "another file closes the lesson");
});
