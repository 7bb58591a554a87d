// The lessons: the path from the first screen to the last lesson, by keyboard, from files and links.

import assert from "node:assert/strict";
import { axe, cases, shot, test } from "../support/harness.mjs";
import { linkOf } from "../support/links.mjs";
import { becomes, button, caption, cards, focused, isPlaying, rest, showMore } from "../support/page.mjs";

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
async function goOn(page, press = () => next(page).click()) {
  const before = await text(page);
  await press();
  // Read and pressed in one go: afterwards the same button leads on.
  await next(page).evaluate((button) => button.innerText === "Skip ahead" && button.click());
  await becomes(async () => (await text(page)) !== before && (await next(page).innerText()) !== "Skip ahead", true);
}

/** Returns the people whom the caption names, but who lack a ring of the same colour in the picture. */
const unmarked = (page) =>
  page.evaluate(() => {
    const caption = document.querySelector(".lesson-main");
    return [...document.querySelectorAll(".figure .figure-person")].flatMap((person) => {
      const name = person.querySelector("title").textContent.split(" ")[0];
      if (!new RegExp(`\\b${name}\\b`, "i").test(caption.innerText)) return [];
      const word = [...caption.querySelectorAll(".named")].find((it) => it.innerText.toLowerCase() === name);
      const ring = person.querySelector(".figure-ring");
      return word && ring && getComputedStyle(word).color === getComputedStyle(ring).stroke ? [] : [name];
    });
  });

// phone.test.mjs walks them on a phone.
test("lessons: by Page Down alone to the end of the last, with everything to try, on a projector", async ({
  newPage,
}) => {
  // The first lesson of the walk, its number, and the things to try from there on. Among all nine, the wall is one of them.
  const [name, first, tries] = cases(["detector", 8, 2], ["gossip", 1, 12]);
  const page = await lesson(newPage, { path: `?lesson=${name}&present=1` });
  const { height, width } = page.viewportSize();
  const pageDown = () => page.keyboard.press("PageDown");
  const pressed = [];
  for (let at = first; at <= 9; at += 1) {
    await becomes(() => place(page), new RegExp(`^Lesson ${at} of 9`));
    const buttons = await page.locator(".lesson-steps").boundingBox();
    for (let step = 0; !/^(Next lesson|Explore freely)$/.test(await next(page).innerText()); step += 1) {
      assert.ok(step < 9, "the lesson ends");
      if (at === 1 || at === 7) await shot(page, `lesson-${at}-${step}`);
      assert.deepEqual(await unmarked(page), []);
      const { y, height: high } = await page.locator(".figure-room, .race").boundingBox();
      assert.ok(high > height / 4 && y + high <= height, `the picture has ${high} pixels`);
      pressed.push(await next(page).innerText());
      await goOn(page, pageDown);
      // Everything is visible, and the button does not move.
      assert.ok((await page.evaluate(() => document.documentElement.scrollHeight)) <= height, "nothing to scroll to");
      assert.ok((await page.evaluate(() => document.documentElement.scrollWidth)) <= width);
      const now = await page.locator(".lesson-steps").boundingBox();
      assert.equal(Math.round(now.y + now.height), Math.round(buttons.y + buttons.height), "the buttons do not move");
    }
    if (at < 9) await pageDown();
  }
  assert.equal(pressed.filter((label) => !/^(Start|Next)$/.test(label)).length, tries);
  assert.equal(await page.locator(".lesson-recap ol > li").count(), 9);
  assert.equal(await page.locator(".lesson-recap .gallery button").count(), 3);
  assert.deepEqual((await axe(page)).violations, []);
  await pageDown();
  await page.locator(".transport").waitFor();
  await becomes(() => page.locator(".room g.node").count(), 5);
  assert.equal(await isPlaying(page), true);
});

test.inBothBuilds(
  "lessons: a guess starts the news, which stops by itself, and is judged at the end",
  async ({ newPage }) => {
    const page = await lesson(newPage);
    assert.match(await text(page), /^Ada has a new favourite book/);
    assert.equal(await count(page), "0 of 19 have heard");
    assert.equal(await page.locator(".transport, .command, .inspector").count(), 0, "nothing else to learn first");
    await button(page, "10 s").click();
    await becomes(() => text(page), "Ada tells the four people she knows.");
    await next(page).click();
    await becomes(() => text(page), /12 have heard\.$/);
    assert.equal(
      await page.locator(".figure .figure-person.is-full").count(),
      13,
      "Ada and those who have heard are coloured",
    );
    await button(page, "Back").click();
    await becomes(() => text(page), "Ada tells the four people she knows.");
    for (let step = 0; step < 3; step += 1) await goOn(page);
    assert.match(await page.locator(".lesson-lead").first().innerText(), /^You guessed 10\ss\. It was 4\ss\.$/);
    await button(page, "Kill Seymour, who told four people").click();
    await next(page).click();
    await becomes(() => text(page), /^The other 18 have heard/);
    assert.deepEqual((await axe(page)).violations, []);
    await button(page, "Open it in the playground").click();
    await becomes(() => cards(page).count(), 5);
    assert.match(await page.locator(".room-tools").innerText(), /Scuttlebutt/);
  },
);

test("lessons: a show of hands ends in bars beside the answer", async ({ newPage }) => {
  const page = await lesson(newPage);
  await button(page, "Show of hands").click();
  await page.getByRole("spinbutton", { name: "4 s" }).fill("3");
  await page.getByRole("spinbutton", { name: "20 s" }).fill("12");
  assert.deepEqual((await axe(page)).violations, []);
  for (let step = 0; step < 4; step += 1) await goOn(page, () => page.keyboard.press("PageDown"));
  assert.match(
    await page.locator(".hands").innerText(),
    /^3 of 15 guessed right\s+4 s\s*, right\s+3\s+10 s\s+0\s+20 s\s+12$/,
  );
  assert.deepEqual(await page.locator(".hands i").evaluateAll((bars) => bars.map((bar) => bar.style.width)), [
    "25%",
    "0%",
    "100%",
  ]);
  await button(page, "Next lesson").click();
  await becomes(() => page.getByRole("spinbutton", { name: "about 60" }).inputValue(), "");
});

test("lessons: a worksheet has one page without answers, and the handout has all nine on three", async ({
  newPage,
}) => {
  const page = await lesson(newPage);
  const pages = async () => (await page.pdf({ format: "A4" })).toString("latin1").match(/\/Type \/Page\b/g).length;
  assert.equal(await pages(), 2);
  await page.evaluate(
    () => (window.print = () => (document.body.dataset.printed = document.querySelectorAll(".worksheet").length)),
  );
  await page.locator(".print-menu > summary").click();
  await button(page, "All 9 as a handout").click();
  await becomes(() => page.locator("body").getAttribute("data-printed"), "9");
  await page.emulateMedia({ media: "print" });
  const first = page.locator(".worksheet").first();
  assert.match(
    await first.innerText(),
    /^1\. One tells a few\s.*How long until the last one has heard\?.*4 s\s+10 s\s+20 s/s,
  );
  assert.equal(await first.locator(".figure-person").count(), 20);
  assert.match(
    await page.locator(".worksheet-answers").innerText(),
    /^Answers\s+1\. One tells a few\s+4\ss\. Everyone/,
  );
  assert.equal(await page.locator(".lesson-panel").isVisible(), false);
  assert.match(await page.locator(".handout-top").first().innerText(), /^http:.*\?learn .*Name$/s);
  assert.equal(await pages(), 4);
});

test("lessons: a double click presses the button once", async ({ newPage }) => {
  const page = await lesson(newPage);
  for (let step = 0; step < 3; step += 1) await goOn(page);
  assert.match(await text(page), /^Everyone has heard/);
  await next(page).dblclick();
  await becomes(() => text(page), /this is gossip/);
  assert.equal(await next(page).innerText(), "Kill Seymour, who told four people");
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
  await page
    .getByRole("dialog")
    .getByRole("img", { name: /QR code/ })
    .waitFor();
  assert.equal(await page.locator(".code-address").innerText(), page.url());
  assert.match(await page.locator(".code-warning").innerText(), /^Phones cannot reach/);
  await page.keyboard.press("Escape");
  await next(page).focus();
  assert.equal(await focused(page), "Next");
});

test("lessons: Learn shows what is done, also at the next visit, and continues from there", async ({
  newPage,
  site,
}) => {
  const page = await lesson(newPage);
  for (let step = 0; step < 4; step += 1) await goOn(page);
  await page.goto(`${site.url}?learn`);
  await page.getByRole("heading", { name: "The basics 1 of 9 done" }).waitFor();
  assert.match(await page.locator(".gallery .done").innerText(), /^1\. One tells a few/);
  await button(page, "Continue with lesson 2").click();
  await becomes(() => place(page), /^Lesson 2/);
});

test("lessons: Page Down follows a plan through every kind of part, and the address keeps the place", async ({
  newPage,
}) => {
  const page = await lesson(newPage, {
    path: "?lesson=detector,bridge,mail,the-message-that-never-dies,write&present=1",
  });
  const part = async () => {
    await showMore(page);
    return (await page.locator(".plan-menu summary").allInnerTexts()).join().trim();
  };
  const seen = [];
  for (let presses = 0; await part(); presses += 1) {
    assert.ok(presses < 80, "the plan ends");
    const words = await page.locator("#stage").innerText();
    seen.push(await part(), ...(words.match(/Hint 1|A solution|You tried|last lesson/) ?? []));
    await page.keyboard.press("PageDown");
    await rest(page);
  }
  assert.deepEqual(
    [...new Set(seen)],
    [
      "Part 1 of 5: Who is dead?",
      "Part 2 of 5: One pair of scissors",
      "Hint 1",
      "A solution",
      "Part 3 of 5: Direct mail",
      "You tried",
      "Part 4 of 5: The message that never dies",
      "Part 5 of 5: Write it yourself",
    ],
  );
  assert.equal(new URL(page.url()).search, "?learn&present=1");
  assert.match(await page.locator(".lesson-recap").innerText(), /Bridge\s+2\. One pair of scissors/);

  await page.goBack();
  await becomes(part, /^Part 5/);
  await page.keyboard.press("PageUp");
  await becomes(part, /^Part 4/);
  await becomes(() => text(page), "What really happened");
  await page.locator(".plan-menu summary").click();
  await button(page, "3. Direct mail").click();
  await becomes(part, /^Part 3/);
  await page.reload();
  await becomes(part, /^Part 3/);
  await page.locator("#loading").waitFor({ state: "detached" });
  assert.deepEqual((await axe(page)).violations, []);
});

test("lessons: Learn has the protocols between puzzles and real failures, and opens their scenarios", async ({
  newPage,
}) => {
  const page = await newPage({ path: "?learn" });
  await becomes(
    () => page.locator(".place h3").allInnerTexts(),
    /^The basics.*,Puzzles.*,Protocols.*,Real failures.*,Writing/,
  );
  await page.getByRole("button", { name: /^SWIM/ }).locator(".thumbnail").click();
  await page.getByText("SWIM: the rules").waitFor();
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
  const choose = (text) =>
    page.locator("#open-file").setInputFiles({ name: "own.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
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
  await becomes(
    () =>
      page
        .getByRole("status")
        .allInnerTexts()
        .then((all) => all.join(" ")),
    /own\.txt: line 12: nine is not a time/,
  );
  await choose(`${OWN.replace("{heard}", "{herd}")}# try: Stop him -> kill bobb\n# after 9s: Gone.\n`);
  await becomes(
    () => page.locator(".lesson-problems").innerText(),
    /2 problems\s+Line 12: .*did you mean \{heard\}\?\s+Line 14: .*did you mean bob\?/,
  );
  assert.deepEqual((await axe(page)).violations, []);
  await choose(OWN.replace("question", "qestion"));
  await becomes(() => page.locator(".narration").innerText(), /no lesson yet: line 9: .*did you mean # question:\?/);
  await choose("# No lesson\nnew 3\n");
  await becomes(() => cards(page).count(), 3, "another file closes the lesson");
});

test("lessons: Share has a whole lecture", async ({ newPage }) => {
  const page = await newPage({ path: "?learn" });
  const buffer = Buffer.from(`${OWN}# part: swim\n${OWN.replace("Two people", "lesson: Again")}`);
  await page.locator("#open-file").setInputFiles({ name: "lecture.txt", mimeType: "text/plain", buffer });
  await becomes(() => text(page), "Who hears?");
  await button(page, "Share").click();
  const link = new URL(await page.locator("#share-link").inputValue());

  const guest = await lesson(newPage, { path: link.search + link.hash });
  await becomes(() => guest.locator(".plan-menu summary").innerText(), /^\s*Part 1 of 3: Two people/);
});
