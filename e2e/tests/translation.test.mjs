// The page under a browser's translation, which is imitated: its language is English in capitals.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { cases, test } from "../support/harness.mjs";
import { becomes, card, eventually, must, open, run } from "../support/page.mjs";
import { skip } from "../support/playing.mjs";

const SOLUTION = readFileSync(new URL("../../tests/protocols/solution.rhai", import.meta.url), "utf8");

/** Runs in the page. Replaces each text by two <font> elements. In a sentence it also merges texts, and copies the elements between. */
function translator() {
  const font = (child) => {
    const element = document.createElement("font");
    element.append(child);
    return element;
  };
  const texts = () => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) found.push(walker.currentNode);
    const skipped = "font, svg, code, textarea, select, script, [translate=no]";
    return found.filter((text) => /\p{L}/u.test(text.data) && !text.parentElement.closest(skipped));
  };

  window.translateNow = () => {
    for (const sentence of new Set(texts().map((text) => text.parentElement.closest("p:not(:has(button, a))")))) {
      sentence?.replaceChildren(...sentence.cloneNode(true).childNodes);
      sentence?.normalize();
    }
    for (const text of texts()) text.replaceWith(font(font(text.data.toUpperCase())));
  };
  addEventListener("DOMContentLoaded", () => setInterval(window.translateNow, 100));
}

/** Opens a page with translation and one without. `both` does the same in each, and then compares the words of a part. */
async function twins(newPage, path, part) {
  // In a smaller window the capitals give the toolbar a second row, and the cards arrange their parts differently.
  const viewport = { width: 1920, height: 1080 };
  const plain = await open(newPage, { path, viewport });
  const translated = await open(newPage, { path, viewport, init: translator });
  // Translated words take more space, which may leave a log fewer lines.
  const textsOf = (parts) =>
    parts.map((one) => {
      const copy = one.cloneNode(true);
      copy.querySelectorAll(".card-log li + li").forEach((line) => line.remove());
      return copy.textContent;
    });
  const words = async (page) => (await page.locator(part).evaluateAll(textsOf)).join().toUpperCase();

  const both = async (act) => {
    await translated.evaluate(() => window.translateNow());
    await Promise.all([act(plain), act(translated)]);
    await eventually(async () => assert.equal(await words(translated), await words(plain)));
  };
  return { both, translated };
}

test("translation: the home page shows the same facts, and keeps its names and books", async ({ newPage }) => {
  const { both, translated } = await twins(newPage, "?explore", "main, .standing");
  const joins = ["new jimmy:81", "new tod:82 join ada", "link jimmy tod"];
  for (const line of [
    ...cases(["new tod:82 join ada"], [...joins, "freeze grace"]),
    "kill leslie",
    'book ada "Emma"',
  ]) {
    await both((page) => must(page, line));
    await both((page) => run(page, "4s"));
  }

  await becomes(() => card(translated, "ada").innerText(), /FREEZE.*\bada\b.*Emma/s);
  await becomes(() => translated.locator(".caption p").innerText(), /^Ada NOW LIKES Emma/);
});

test("translation: a short plan shows the same facts at every stop", async ({ newPage }) => {
  const plan = cases("gossip,bridge", "gossip,bridge,the-blast-amplifier");
  const { both, translated } = await twins(newPage, `?lesson=${plan}`, ".lesson main");
  while (await translated.locator(".lesson").count()) {
    await both(async (page) => {
      await page.keyboard.press("PageDown");
      await skip(page);
    });
  }
});

test("translation: a step of Write ends with the same results", async ({ newPage }) => {
  const { both } = await twins(newPage, "?write", ".task-pane");
  await both(async (page) => {
    await page.locator("code-editor .cm-content").click();
    await page.keyboard.press("ControlOrMeta+a");
    await page.keyboard.insertText(SOLUTION);
  });
  await both((page) => page.getByRole("button", { name: "Next step" }).click());
});
