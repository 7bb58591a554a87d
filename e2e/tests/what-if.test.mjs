// The view What if: one question, two rooms, and the charts of the danger and the price.

import assert from "node:assert/strict";
import { sideways } from "../support/accessibility.mjs";
import { axe, test } from "../support/harness.mjs";
import {
  becomes,
  button,
  caption,
  card,
  commands,
  fingerprint,
  must,
  open,
  rest,
  run,
  runName,
  runs,
  seek,
  typeAChange,
  view,
} from "../support/page.mjs";

const path = "?scenario=tell-a-few";
const titles = (page) => page.locator(".what-if-panel h2").allInnerTexts();
const hasAllRuns = (page) => page.locator(".value-chart.price").waitFor();

test.inBothBuilds(
  "what if: a number in the rules leads to its question, and Undo takes back the change",
  async ({ newPage }) => {
    const page = await open(newPage, { path, reducedMotion: "reduce" });
    await page.getByRole("combobox", { name: "Fanout" }).selectOption({ label: "Why 4?" });
    await becomes(
      () => caption(page),
      /^With fanout 2, somebody is left out in \d+ of 20 runs, when one message in five/,
    );

    await page.getByRole("combobox", { name: "Its condition" }).selectOption({ label: "in your room as it is" });
    await page.getByRole("combobox", { name: "Its other value" }).selectOption({ label: "8" });
    await becomes(async () => (await titles(page)).slice(0, 2), ["Your room: fanout 4", "What if: fanout 8"]);
    await hasAllRuns(page);
    assert.deepEqual((await axe(page)).violations, []);

    await button(page, "Keep this change").click();
    await button(page, "Infect and die: the rules").click();
    await becomes(() => page.getByRole("combobox", { name: "Fanout" }).inputValue(), "8");
    await button(page, "Undo").click();
    await becomes(() => page.getByRole("combobox", { name: "Fanout" }).inputValue(), "4");
  },
);

// The start of the page takes much of the stack, most of all in the development build.
test.inBothBuilds("what if: the page can start with it", async ({ newPage }) => {
  const page = await open(newPage, { path: `${path}&view=compare`, reducedMotion: "reduce" });
  await hasAllRuns(page);
});

test("what if: a value of a chart opens one of its runs, by keyboard and on a phone", async ({ newPage }) => {
  const page = await open(newPage, { path, reducedMotion: "reduce", viewport: { width: 390, height: 844 } });
  await page.locator(".what-if-tab").click();
  await hasAllRuns(page);
  assert.deepEqual(await sideways(page), []);

  await page.getByText("Type a change").click();
  assert.ok((await page.locator("#typed-change").boundingBox()).width > 200, "what is typed can be read");
  await page.keyboard.press("Escape");

  await page.getByRole("region", { name: "The danger" }).getByRole("button", { name: /: 1$/ }).press("Enter");
  await page.locator(".what-if").waitFor({ state: "detached" });
  assert.match((await commands(page)).join("\n"), /fanout 1\b/);
});

test.inBothBuilds(
  "what if: a typed change is refused with its reason, or becomes the question",
  async ({ newPage }) => {
    const page = await open(newPage, { reducedMotion: "reduce" });
    await must(page, "run 12s");
    const before = await fingerprint(page);
    await typeAChange(page, "loss 200%");
    await becomes(() => page.locator(".what-if-refusal").innerText(), /200%/);
    await typeAChange(page, "loss 30%");
    await becomes(async () => (await titles(page))[1], "What if: “loss 30%”");
    assert.equal(await page.locator(".what-if-refusal").count(), 0);

    // Both pictures show the same five nodes. Neither takes input, and no id is there twice.
    const counts = ["[inert] .node", ".node[id]", ".picture-tools"].map((part) =>
      page.locator(`.what-if ${part}`).count(),
    );
    assert.deepEqual(await Promise.all(counts), [10, 5, 0]);
    assert.equal(await fingerprint(page), before);
  },
);

test("what if: a title, a mark and a run's name with markup in them stay text", async ({ newPage }) => {
  const page = await open(newPage, { reducedMotion: "reduce" });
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

  await typeAChange(page, 'book grace "<b>We</b>"');
  await becomes(async () => (await titles(page))[1], 'What if: “book grace "<b>We</b>"”');
  await assertNoMarkup();

  await (await runs(page)).getByLabel("Name of this run").fill("<i>A</i>");
  await page.keyboard.press("Enter");
  await view(page, "Both");
  await seek(page, 250);
  await must(page, "kill grace");
  assert.equal(await runName(page), "run B");
  await button(await runs(page), "Compare with Run <i>A</i>").click();
  await rest(page);
  await becomes(async () => (await titles(page))[1], "What if: run <i>A</i>");
  await assertNoMarkup();
});

test("what if: a double click on a protocol's button is one action", async ({ newPage }) => {
  const page = await open(newPage, { reducedMotion: "reduce" });
  const before = await fingerprint(page);
  await page.locator(".protocol").click();
  await page.getByRole("dialog", { name: "Protocol" }).getByRole("button", { name: /^SWIM/ }).click();
  await button(page, "Use it in my room").dblclick();
  await rest(page);
  await button(page, "Undo").click();
  await becomes(() => fingerprint(page), before);
});
