// A typed change in What if: two runs on one clock.

import assert from "node:assert/strict";
import { shot, test } from "../support/harness.mjs";
import {
  badge,
  becomes,
  button,
  card,
  clock,
  commands,
  fingerprint,
  must,
  numbers,
  open,
  rest,
  run,
  runName,
  runs,
  seek,
  shortcut,
  tab,
  typeAChange,
} from "../support/page.mjs";
import { sideways } from "../support/accessibility.mjs";

const is = (page, says, at) => becomes(async () => [await badge(page), await clock(page)], [says, at]);

/** Returns the sentences on the differences, once they are complete. */
async function sentences(page) {
  await rest(page);
  await page.locator(".compare-words p").first().waitFor();
  return page.locator(".compare-words p").allInnerTexts();
}

/** Restarts the current run ("current") or the other one with different commands. */
async function under(page, side, lines) {
  const field = page.locator(`#under-${side}`);
  await field.fill(lines);
  await field.press("Enter");
  await rest(page);
}

/** Returns the selected run of each side. */
const chosen = (page) =>
  page.locator(".compare-head select").evaluateAll((all) => all.map((one) => one.selectedOptions[0].textContent));

/** Returns the labels at the ends of the lines. */
const ends = (page) => page.locator(".compare-chart .line-label").allTextContents();

/** Returns the numbers of the current run in the Run tab. */
async function told(page) {
  const { Sent, "Lost on the way": lost, Agreement } = await numbers(page);
  return { sent: Sent, lost, agreement: Agreement };
}

/** Makes the run with that label the current one. */
async function take(page, label) {
  await page.locator("#compare-current").selectOption({ label });
  await rest(page);
  await becomes(() => chosen(page).then(([hand]) => hand), label);
}

test.inBothBuilds("compare: two losses on one clock, with the words and numbers of each run", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "run 12s");
  const before = await fingerprint(page);
  await typeAChange(page);
  await becomes(() => page.evaluate(() => document.activeElement.id), "under-other");
  await under(page, "other", "loss 200%");
  await becomes(() => page.locator("#compare-refused").innerText(), /200%/);
  await under(page, "other", "loss 30%");
  assert.deepEqual(await chosen(page), ["A: as begun", "B: loss 30%"]);
  assert.equal(await fingerprint(page), before, "the current run is unchanged");
  await under(page, "current", "loss 10%");
  assert.deepEqual(await chosen(page), ["C: loss 10%", "B: loss 30%"]);
  await is(page, "LIVE", "12.000 s");
  const offered = (side) => page.locator(`#compare-${side} option`).allTextContents();
  assert.deepEqual(await offered("current"), ["A: as begun", "B: loss 30%", "C: loss 10%"]);
  assert.deepEqual(await offered("other"), ["A: as begun", "B: loss 30%"], "a run is not compared with itself");
  // Both pictures show the same five nodes. Only that of the current run has their ids and takes input.
  const parts = [".node", ".node[id]", "[inert] .node", "[inert] .node[id]", ".picture-tools"];
  const countOf = (part) => page.locator(`.compare-picture ${part}`).count();
  assert.deepEqual(await Promise.all(parts.map(countOf)), [10, 5, 5, 0, 0]);
  assert.equal(await page.locator(".compare-chart path.share").count(), 2);
  const [, standing, parting] = await sentences(page);
  assert.match(parting, /^They first differ at [\d.]+ s\. /);
  assert.match(standing, /^At 12\.0 s: /);
  const counts = await page.locator(".compare-messages td").allInnerTexts();
  const [sent, lost, otherSent, otherLost] = [0, 3, 5, 8].map((cell) => counts[cell].replaceAll(",", ""));
  const curves = await ends(page);
  const ten = await told(page);
  assert.deepEqual([sent, lost, curves[0]], [ten.sent, ten.lost, `C ${ten.agreement}`]);
  // Both runs go back, and forward again.
  await seek(page, 500);
  await becomes(async () => (await sentences(page))[1], /^At 6\.0 s: /);
  await shortcut(page, "End");
  await becomes(async () => (await sentences(page))[1], standing);
  // Run B was only displayed. As the current run it is at the same instant, with the same results.
  await take(page, "B: loss 30%");
  await is(page, "LIVE", "12.000 s");
  const thirty = await told(page);
  assert.deepEqual([otherSent, otherLost, curves[1]], [thirty.sent, thirty.lost, `B ${thirty.agreement}`]);
  assert.deepEqual(await chosen(page), ["B: loss 30%", "C: loss 10%"], "the runs have changed places");
  const given = await commands(page);
  assert.ok(given.includes("loss 30%") && !given.includes("loss 10%"), given.join("; "));
  await take(page, "A: as begun");
  assert.equal(await fingerprint(page), before);
});

test("compare: buttons try a change, choose the other run, and go to the first difference", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "12s");
  await typeAChange(page);
  await button(page, "loss 30%").click();
  await becomes(() => chosen(page), ["A: as begun", "B: loss 30%"]);
  await under(page, "other", "at 3s kill ada");
  await becomes(() => chosen(page), ["A: as begun", "C: at 3s kill ada"]);
  await button(page.locator(".compare-words"), "Go to 3.0 s").click();
  await is(page, "REPLAY", "3.000 s");

  await button(await runs(page), "Compare with Run B").click();
  await becomes(() => chosen(page), ["A: as begun", "B: loss 30%"]);
  const panel = await runs(page);
  await button(panel, "Delete Run C").click();
  await becomes(() => panel.locator(".run-row strong").allInnerTexts(), ["Run A", "Run B"]);
});

test("compare: a title, a mark and a run's name with markup in them stay text", async ({ newPage }) => {
  const page = await open(newPage);
  const assertNoMarkup = async () => assert.equal(await page.locator("#app :is(img, b, i)").count(), 0);
  const title = "<img src=x onerror=alert(1)>";
  await run(page, "6s");
  await must(page, `book ada "${title}"`);
  await run(page, "6s");
  for (const name of ["ada", "grace"])
    assert.equal(await card(page, name).locator(".books tbody .title").first().textContent(), title, name);
  const mark = page.locator(".stop").last();
  for (const name of ["aria-label", "title"]) assert.equal(await mark.getAttribute(name), `6.0 s: book ada "${title}"`);
  await assertNoMarkup();

  await typeAChange(page);
  await under(page, "other", 'book ada "<b>We</b>"');
  await (await runs(page)).getByLabel("Name of this run").fill("<i>A</i>");
  await page.keyboard.press("Enter");
  await becomes(() => chosen(page), ["<i>A</i>: as begun", 'B: book ada "<b>We</b>"']);
  assert.equal((await sentences(page))[0], 'The only difference: in B you gave ada a new favourite, "<b>We</b>".');
  assert.equal(await runName(page), "run <i>A</i>");
  const panel = await runs(page);
  assert.deepEqual(await panel.locator(".run-row strong").allInnerTexts(), ["Run <i>A</i>", "Run B"]);
  await assertNoMarkup();
});

test("compare: it fits a desktop with the inspector and a phone", async ({ newPage }) => {
  for (const [name, people, size] of [
    ["desk", 12, { width: 1280, height: 720 }],
    ["telephone", 5, { width: 390, height: 844 }],
  ]) {
    const page = await open(newPage, { path: "?view=compare", viewport: size });
    if (people > 5) await must(page, `new ${people - 5}`);
    await button(page, "Type a change").click();
    await under(page, "other", "loss 30%");
    if (name === "desk") await tab(page, "Run");
    await sentences(page);
    assert.deepEqual(await sideways(page), [], name);
    const {
      pictures,
      transport,
      page: tall,
    } = await page.evaluate(() => {
      const box = (one) => one.getBoundingClientRect().toJSON();
      return {
        pictures: [...document.querySelectorAll(".compare-picture .picture")].map(box),
        transport: box(document.querySelector(".transport")),
        page: document.documentElement.scrollHeight,
      };
    });
    assert.equal(pictures.length, 2, name);
    for (const picture of pictures)
      assert.ok(picture.width > 150 && picture.height > 110, `${name}: ${JSON.stringify(picture)}`);
    assert.deepEqual(pictures[0].width, pictures[1].width, `${name}: the pictures have the same width`);
    assert.ok(transport.bottom <= size.height + 1 && transport.top > 0, `${name}: the time controls are visible`);
    if (name === "desk") {
      assert.equal(tall, size.height, "the page does not scroll");
      assert.ok(Math.abs(pictures[0].top - pictures[1].top) < 1, "side by side");
      const words = await page.locator(".compare-below").evaluate((one) => one.getBoundingClientRect().bottom);
      assert.ok(words <= transport.top, "the text ends above the time controls");
    } else {
      assert.ok(pictures[1].top > pictures[0].bottom, "one below the other");
    }
    await shot(page, `compare-${name}`);
  }
});

for (const [current, other] of [
  ["push-sum", "flooding"],
  ["flooding", "push-sum"],
]) {
  test(`compare: only the run that spreads books counts them, with ${current} on the left`, async ({ newPage }) => {
    const page = await open(newPage, { path: `?explore#protocol ${current}; new 5; run 1s` });
    await typeAChange(page);
    await under(page, "other", `protocol ${other}`);
    const countsBooks = () =>
      page.locator(".compare-picture").evaluateAll((all) => all.map((one) => /knows \d+ of/.test(one.innerHTML)));
    await becomes(countsBooks, [current === "flooding", other === "flooding"]);
  });
}
