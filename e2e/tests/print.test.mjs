// Printing: everything shown, in light colours, without controls.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import { button, card, help, open, run, tab, view as look } from "../support/page.mjs";

/** Returns printed controls, and elements that hide a part of their content. */
const wrong = (page) =>
  page.evaluate(() => {
    const isShown = (one) => one.checkVisibility({ visibilityProperty: true }) && one.getBoundingClientRect().width > 1;
    const named = (one) =>
      `${one.tagName} ${one.className.baseVal ?? one.className} ${one.textContent.trim().slice(0, 20)}`;
    const controls = [...document.querySelectorAll("button, summary, input, select, textarea")];
    const pressed = controls.filter(
      (one) =>
        isShown(one) &&
        !one.matches(
          ".card-name, .line, .why, .chip, .fold-rules, .rule-value, .lane-name, .matrix *, .row *, [data-point], td button, th button",
        ),
    );
    const around = [
      ...document.querySelectorAll(
        "#stage, .stage, .cards-room, .panel, .rows, .matrix-scroll, .lanes-scroll, .tree-scroll, .view-scroll, .table-room",
      ),
    ];
    const clipped = around.filter(
      (one) =>
        isShown(one) &&
        ["auto", "scroll", "hidden"].includes(getComputedStyle(one).overflowY) &&
        one.scrollHeight > one.clientHeight + 1,
    );
    return { pressed: pressed.map(named), clipped: clipped.map(named) };
  });

test("print: views are printed whole, light and without controls", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await card(page, "ada").locator(".card-name").click();
  await tab(page, "Log");
  const views = ["Both", "Cards", "Picture", "Knowledge", "Messages", "Spread", "Tree"];
  for (const view of cases(["Both", "Messages"], views)) {
    await look(page, view);
    await page.emulateMedia({ media: "print" });
    assert.deepEqual(await wrong(page), { pressed: [], clipped: [] }, view);
    assert.ok(await page.locator(".clock .time").isVisible(), "the time is printed");
    assert.ok(await page.locator(".caption p").first().isVisible());
    assert.ok(await page.locator(".log tbody tr").last().isVisible());
    await page.emulateMedia({ media: null });
  }

  // A dark page is printed in light colours, and breaks across pages where needed.
  await look(page, "Both");
  await help(page, "Display");
  await page.getByLabel("Colours").selectOption({ label: "dark" });
  await button(page, "Close").click();
  const text = () =>
    page.evaluate(() => getComputedStyle(document.querySelector(".card-name")).color.match(/\d+/g).map(Number));
  assert.ok(
    (await text()).every((part) => part > 150),
    "on the screen it is light on dark",
  );
  await page.emulateMedia({ media: "print" });
  assert.ok(
    (await text()).every((part) => part < 120),
    "on paper it is dark on light",
  );
  await page.emulateMedia({ media: null });
  const pdf = (await page.pdf({ format: "A4", printBackground: true })).toString("latin1");
  const pages = pdf.match(/\/Type \/Page\b/g).length;
  assert.ok(pages >= 2 && pages <= 4, `${pages} pages`);
});

test("print: the cards come to rest on paper", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await page.emulateMedia({ media: "print" });
  const heights = await page.evaluate(async () => {
    const seen = [];
    while (seen.length < 10) {
      await new Promise(requestAnimationFrame);
      seen.push(document.querySelector(".cards-room").offsetHeight);
    }
    return seen;
  });
  assert.equal(new Set(heights.slice(5)).size, 1, `the heights of the pane: ${heights}`);
});
