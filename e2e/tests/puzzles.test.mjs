// The puzzles: played by mouse, finger and keyboard, with hints, progress and sharing, and from a teacher's file.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, cases, shot, test } from "../support/harness.mjs";
import { becomes, button, go, must, settled } from "../support/page.mjs";
import { skip } from "../support/playing.mjs";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const [ADA, GRACE, EDSGER, BARBARA, LESLIE, FRANCES, TONY, DONALD] = [8001, 8002, 8003, 8004, 8005, 8006, 8007, 8008];

const says = (page, words) => becomes(() => page.locator(".puzzle-caption").innerText(), words);
const action = (page, name) => button(page.locator(".thing-actions"), name);

/** Presses a button that lets time pass, and skips to the next stop. */
async function play(page, name, how = "click") {
  await button(page, name)[how]();
  await skip(page);
}

async function puzzle(newPage, path, options = {}) {
  const page = await newPage({ path, ...options });
  await page.locator("#app .puzzle-room .disc").first().waitFor();
  await page.locator("#loading").waitFor({ state: "detached" });
  return page;
}

/** Returns the point at a share of the way between two people. */
async function point(page, from, to = from, share = 0.5) {
  await settled(page);
  const [a, b] = await Promise.all([from, to].map((port) => page.locator(`#disc-${port} .disc`).boundingBox()));
  const between = (start, end) => start + (end - start) * share;
  return [between(a.x + a.width / 2, b.x + b.width / 2), between(a.y + a.height / 2, b.y + b.height / 2)];
}

test.inBothBuilds(
  "puzzles: a loss shows why, Undo gives the move back, and a win is kept and shared",
  async ({ newPage }) => {
    const page = await puzzle(newPage, "?lesson=late");
    const delay = async (from, to) => {
      await page.mouse.click(...(await point(page, from, to, 0.35)));
      await shot(page, "puzzle-turn");
      await action(page, "Delay by 2 s").click();
      await play(page, "Play to the end");
    };

    const nextTurn = async (number) => {
      await play(page, "Next turn");
      await becomes(() => page.locator(".puzzle-turn").innerText(), `Turn ${number} of 5`);
    };

    await nextTurn(2);
    await nextTurn(3);
    await delay(TONY, DONALD);
    await says(page, /^Not solved\. Barbara has Solaris\. It came from Ada through Grace, Leslie, Frances and Radia\./);
    await shot(page, "puzzle-lost");
    assert.deepEqual((await axe(page)).violations, []);

    await button(page, "Undo").click();
    await delay(LESLIE, FRANCES);
    await says(page, /^Solved!/);

    await button(page, "Share").click();
    await button(page, "My solution").click();
    await shot(page, "puzzle-share");
    const guest = await puzzle(newPage, new URL(await page.locator(".code-address").innerText()).search);

    await says(guest, /delay the message from Leslie to Frances/);

    await page.keyboard.press("Escape");
    await button(page, "Next puzzle").click();
    await becomes(() => new URL(page.url()).search, "?lesson=scenic");
    await go(page, "Learn");
    assert.match(await page.locator(".gallery .done").innerText(), /^11\. Better never than late/);
    await shot(page, "puzzle-learn");
    await go(page, "Playground");
    await button(page, "Kill ada").waitFor();
  },
);

test("puzzles: a finger adds a link on a phone", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=shortcut", PHONE);
  await page.touchscreen.tap(...(await point(page, GRACE)));
  await action(page, "Link to…").tap();
  await page.touchscreen.tap(...(await point(page, FRANCES)));
  await says(page, /^You linked Grace and Frances\./);
  await play(page, "Play to the end", "tap");
  await says(page, /^Solved! Everyone has Solaris\./);
  await shot(page, "puzzle-phone");
});

test("puzzles: Learn has the chapters, and moves of two kinds meet several goals", async ({ newPage }) => {
  const page = await newPage({ path: "?learn" });
  await becomes(() => page.locator(".gallery-heading").allInnerTexts(), /^Links,Time,Memory,Suspicion/);
  await page
    .getByRole("button", { name: /A window in time/ })
    .locator(".thumbnail")
    .click();
  await play(page, "Next turn");
  await becomes(() => page.locator(".puzzle-turn").innerText(), "Turn 2 of 4");

  await page.mouse.click(...(await point(page, GRACE)));
  await action(page, "Kill").click();
  await page.mouse.click(...(await point(page, BARBARA, LESLIE)));
  await action(page, "Heal").click();
  await says(page, /^You healed the link between Barbara and Leslie, and killed Grace/);
  await play(page, "Play to the end");
  await says(page, /^Solved! Barbara and Donald have Solaris. Barbara and Donald never get Dune/);
});

test("puzzles: a finger heals a link between people who think each other dead", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=exile", PHONE);
  const move = async (name) => {
    await page.touchscreen.tap(...(await point(page, ADA, GRACE)));
    await action(page, name).tap();
  };

  await move("Cut");
  for (const turn of [2, 3]) {
    // Two taps so soon after each other would be a double tap.
    await play(page, "Next turn");
    await becomes(() => page.locator(".puzzle-turn").textContent(), `Turn ${turn} of 3`);
  }
  await says(page, /Grace thinks Barbara dead\./);
  await button(page, "Link between ada and grace, cut").waitFor({ state: "attached" });
  await move("Heal");
  await play(page, "Play to the end", "tap");
  await says(page, /^Solved!/);
});

test("puzzles: the keyboard wins in a frame, where only the moves are offered", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=narrow&embed=1", { viewport: { width: 800, height: 500 } });
  assert.equal(await page.getByRole("button", { name: /^(Kill|Freeze|More for)/ }).count(), 0);

  for (const port of [TONY, FRANCES]) {
    await page.locator(`#disc-${port}`).press("Enter");
    await action(page, "Freeze").press("Enter");
  }
  await page.keyboard.press("PageDown");
  await says(page, /^Solved!/);
  await shot(page, "puzzle-frame");
});

test("puzzles: two hints, a solution, and the real failure, on a projector", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=amnesia&present=1");
  await button(page, "Hint").click();
  await button(page, "Hint").click();
  await says(page, /Hint 1: .*Hint 2: /s);
  await shot(page, "puzzle-projector");

  await button(page, "Show a solution").click();
  await says(page, /restart Ada/);
  await play(page, "Play on");
  await button(page, "Restart with amnesia").click();
  await page.locator(".lesson-lead", { hasText: "You are on call" }).waitFor();
});

test("puzzles: no button turns into another under the pointer or the focus", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=exile");
  await button(page, "Hint").dblclick();
  await button(page, "Next turn").click();
  await becomes(() => page.locator(".puzzle-turn").innerText(), "Turn 2 of 3");
  await button(page, "Next turn").click();
  await button(page.locator(".puzzle-caption"), "Skip ahead").click();
  await becomes(() => page.locator(".puzzle-turn").innerText(), "Turn 3 of 3");

  await button(page, "Begin again").press("Enter");
  await becomes(() => page.evaluate(() => document.activeElement.textContent), "Next turn");
});

test("puzzles: a question of life and death shows no books, and every link can be picked", async ({ newPage }) => {
  const queue = await puzzle(newPage, "?lesson=queue");
  await queue.getByRole("heading", { name: "A fixed timeout: the rules" }).waitFor();
  assert.doesNotMatch(await queue.locator(".puzzle-room .card").first().innerText(), /φ|not heard yet/);
  assert.equal(await queue.locator(".person-notes text", { hasText: / of / }).count(), 0);

  const page = await puzzle(newPage, "?lesson=hearsay");
  for (const [from, to] of [
    [FRANCES, GRACE],
    [LESLIE, EDSGER],
  ]) {
    await page.mouse.click(...(await point(page, from, to)));
    await action(page, "Cut").click();
  }
  await says(page, /^You cut/);
});

test("puzzles: a teacher's file is checked", async ({ newPage }) => {
  const page = await puzzle(newPage, "?lesson=bridge");
  const narrow = readFileSync(new URL("../../lessons/puzzles/narrow.txt", import.meta.url), "utf8");

  for (const [text, verdict] of [
    [narrow, /^The puzzle takes 2 moves, and is won in 1 of 37 ways/],
    [narrow.replace("2 freeze", "1 freeze"), /^The puzzle cannot be won/],
  ]) {
    await page
      .locator("#open-file")
      .setInputFiles({ name: "own.txt", mimeType: "text/plain", buffer: Buffer.from(text) });
    await becomes(() => page.locator(".puzzle-check").innerText(), verdict);
  }
});

test("puzzles: a lesson ends with its own", async ({ newPage }) => {
  const page = await newPage({ path: "?lesson=ttl" });
  await page.locator("#app .lesson-panel").waitFor();
  while (!(await button(page, "Solve its puzzle").count())) await page.keyboard.press("PageDown");
  await button(page, "Solve its puzzle").click();
  await becomes(() => page.locator(".lesson-place").innerText(), "Puzzle 4 of 24: One introduction");
});

test("puzzles: the playground's dare ends with a button to the first", async ({ newPage }) => {
  const page = await newPage({ path: "?autoplay=1" });
  const offer = (name) => page.locator(".caption").getByRole("button", { name }).click();
  await offer(/a new favourite$/);
  await offer(/^Can you keep the next one from Barbara/);
  for (const outcome of cases(["lost"], ["lost", "won"])) {
    if (outcome === "won") {
      await offer("Try again");
      await must(page, "isolate barbara");
    }
    await offer(/a new favourite$/);
    await button(page, "Try the puzzles").waitFor();
    await shot(page, `puzzle-dare-${outcome}`);
  }
  await offer("Try the puzzles");
  await becomes(() => new URL(page.url()).searchParams.get("lesson"), "bridge");
});
