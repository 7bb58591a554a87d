// The stage of Present, as a class sees it: what only a browser can tell.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import {
  becomes,
  button,
  cards,
  header,
  isPlaying,
  must,
  open,
  rest,
  showMore,
  typeAChange,
} from "../support/page.mjs";
import { faultsOfSight } from "../support/sight.mjs";

const PROJECTOR = { width: 1024, height: 768 };
const onStage = (newPage, lines, viewport = PROJECTOR) =>
  open(newPage, { path: `?present=1#${encodeURIComponent(lines)}`, viewport });
const boxes = (locator) => locator.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

/** Lets time pass by the command bar, as a presenter does. */
async function skipTo(page, time) {
  await page.keyboard.press("/");
  await page.locator("#command-input").fill(`run to ${time}`);
  await page.keyboard.press("Enter");
  await page.locator("#stage:focus").waitFor();
  await rest(page);
}

test("stage: twelve cards are in sight, each with the caption's row and a line of log", async ({ newPage }) => {
  const page = await onStage(newPage, "set topology line; set ttl 3; new 12; at 9s book 8007 Kim");
  await skipTo(page, "18s");
  for (const viewport of [PROJECTOR, { width: 1280, height: 720 }]) {
    await page.setViewportSize(viewport);
    await rest(page);
    await becomes(() => page.locator(".out-of-sight").count(), 0);

    const [pane] = await boxes(page.locator(".cards-room"));
    const lines = await boxes(page.locator(".card-log li:first-child"));
    assert.equal(lines.filter((line) => line.bottom <= pane.bottom).length, 12);
    assert.equal(await page.locator(".books .port", { hasText: "8007" }).count(), 12);
    assert.deepEqual(await faultsOfSight(page), []);
  }
});

test("stage: twelve cards show their whole answers", async ({ newPage }) => {
  const page = await onStage(newPage, "protocol push-sum over everyone; new 12");
  await skipTo(page, "3s");
  await page.setViewportSize(PROJECTOR);
  await rest(page);

  const [cards, answers] = [await boxes(page.locator(".card.full")), await boxes(page.locator(".answer-value"))];
  assert.equal(answers.filter((answer, index) => answer.bottom <= cards[index].bottom).length, 12);
});

test("stage: clock and messages are clear of the buttons, also under More", async ({ newPage }) => {
  const page = await onStage(newPage, "latency 400ms; set topology complete; new 5; set forget 1ms");
  await skipTo(page, "8s");
  for (const press of [rest, showMore]) {
    await press(page);
    const [time, sent] = await boxes(page.locator(".time, .sent-so-far"));
    const [tools] = await boxes(page.locator(".stage-tools"));
    assert.ok(
      sent.width > 0 && time.right <= sent.left && sent.right <= tools.left,
      JSON.stringify({ time, sent, tools }),
    );
  }
});

test("stage: Space plays after a press on Present", async ({ newPage }) => {
  const page = await open(newPage);
  await header(page, "Present");
  await page.locator("#stage:focus").waitFor();
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), true);
});

test("stage: Space pauses a protocol that was chosen in Learn", async ({ newPage }) => {
  const page = await open(newPage, { path: "?learn" });
  await header(page, "Present");
  await page.getByRole("button", { name: /^SWIM/ }).click();
  await page.locator("#stage:focus .rules").waitFor();

  const wasPlaying = await isPlaying(page);
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), !wasPlaying);
});

test("stage: a plan keeps the inset of its protocol, and has the type of its lessons", async ({ newPage }) => {
  const typeOf = (words) => words.evaluate((one) => getComputedStyle(one).fontSize);
  const insets = { averaging: ".answer-chart svg", "anti-entropy": ".compared" };
  for (const protocol of cases(["averaging"], Object.keys(insets))) {
    const page = await open(newPage, { path: `?lesson=${protocol},ttl&present=1`, viewport: PROJECTOR });
    await page.keyboard.press("PageDown");
    await page.locator(insets[protocol]).waitFor();
    assert.ok((await page.locator("#scrubber").boundingBox()).width >= 250);
  }

  const viewport = { width: 1920, height: 1080 };
  const swim = await open(newPage, { path: "?lesson=swim,ttl&present=1", viewport });
  await swim.keyboard.press("PageDown");
  assert.equal(await swim.locator(".plan-part").innerText(), "Part 1 of 2");
  const lesson = await open(newPage, { path: "?lesson=swim,ttl&part=2&present=1", viewport });
  await becomes(() => typeOf(swim.locator(".caption p")), await typeOf(lesson.locator(".lesson-main")));
});

test("stage: a race has the same seats on both sides, and its forms behind More", async ({ newPage }) => {
  const page = await onStage(
    newPage,
    "set gossip 1s; protocol anti-entropy push over everyone; new 30; at 15s book 8001 Ulysses",
  );
  await skipTo(page, "18s");
  await showMore(page);
  await typeAChange(page, "protocol anti-entropy pull over everyone");
  await button(page, "Less").click();

  const sides = [0, 1].map((side) => page.locator(".what-if-picture").nth(side));
  await becomes(() => Promise.all(sides.map((side) => side.locator(".node.heard").count())), [30, 30]);
  const seats = (side) => side.locator(".node").evaluateAll((all) => all.map((one) => one.getAttribute("transform")));
  await becomes(async () => String(await seats(sides[0])) === String(await seats(sides[1])), true);
  assert.equal(await page.locator(".what-if-tools:visible").count(), 0);
});

test("cards: short ports and early times keep the columns, and a dead or split card its port", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new jimmy:81 join ada; run 11s; kill barbara; partition ada,grace,jimmy | edsger,barbara,leslie");
  await rest(page);

  const lefts = async (part) => new Set((await boxes(cards(page).first().locator(part))).map((box) => box.left)).size;
  assert.deepEqual([await lefts("tbody .title"), await lefts(".card-log .what")], [1, 1]);
  assert.equal(await page.locator(".card-name .port:visible").count(), 6);
});

test("cards: a log that appears under a resting pointer goes on", async ({ newPage }) => {
  const page = await open(newPage);
  const [cell] = await boxes(page.locator(".free-place"));
  await page.mouse.move(cell.x + cell.width / 2, cell.bottom - 20);
  await must(page, "new jimmy:81 join ada");
  await page.locator(".play").press("Enter");

  const log = cards(page).last().locator(".card-log");
  await log.getByText("new", { exact: true }).first().waitFor();
  assert.equal(await page.locator(".card-log-waits").count(), 0);
});
