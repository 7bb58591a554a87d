// What a protocol's story needs of the screen: its cost, its links, and the words that say what the page is.

import assert from "node:assert/strict";
import { cases, shot, test } from "../support/harness.mjs";
import { becomes, button, go, must, open, rest } from "../support/page.mjs";

const LAPTOP = { width: 1280, height: 720 };
const PROJECTOR = { width: 1024, height: 768 };

/** Opens the playground on a small laptop, and fits its room to a protocol. */
async function under(newPage, protocol) {
  const page = await open(newPage, { viewport: LAPTOP });
  await page.locator(".protocol").click();
  const dialog = page.getByRole("dialog", { name: "Protocol" });
  await dialog.getByRole("button", { name: protocol }).click();
  await button(dialog, "Use it in my room").click();
  await must(page, "run 20s");
  return page;
}

test("stories: the chosen protocol's cost is in sight beside its result", async ({ newPage }) => {
  const costs = [
    ["crdt", /^CRDT/, /^1\.\d messages\/s$/],
    ["cyclon", /^Cyclon/, /^[45]\.\d own messages\/s$/],
  ];
  for (const [name, protocol, cost] of cases(costs.slice(0, 1), costs)) {
    const page = await under(newPage, protocol);
    await becomes(() => page.locator(".sent-so-far").innerText(), cost);
    const [meter, figure] = await Promise.all([".figures", ".sent-so-far"].map((it) => page.locator(it).boundingBox()));
    assert.ok(figure.y < meter.y + meter.height / 2, "it has not left the meter's only line");
    if (name === "crdt") assert.equal((await page.locator(".further-cost").boundingBox()).y, figure.y);
    await shot(page, `stories-${name}`);
  }
});

test("stories: the links outside a mesh are faint lines", async ({ newPage }) => {
  const page = await under(newPage, /^Gossipsub/);
  await must(page, "kill edsger");
  await becomes(() => page.locator(".picture .implied-links").getAttribute("d"), /^M/);
});

test("stories: a small laptop has the sentence that says what the page is", async ({ newPage }) => {
  const page = await open(newPage, { path: "", viewport: LAPTOP });
  await becomes(() => page.locator(".caption").innerText(), /Computers tell their neighbours .*: a gossip protocol\./);
  assert.equal(await page.locator(".caption-text").getAttribute("tabindex"), null, "it needs no scrolling");
});

test("stories: a projector has room for names beside the editor, and for a log's recipients", async ({ newPage }) => {
  const writing = await open(newPage, { path: "?write&present=1", viewport: PROJECTOR });
  await rest(writing);
  assert.ok((await writing.locator(".stage.picture").boundingBox()).height > 240);
  await shot(writing, "stories-write");

  const page = await open(newPage, { path: "?explore&present=1", viewport: PROJECTOR });
  await must(page, "run 9s");
  await becomes(() => page.locator(".card-log").last().innerText(), /ada, barbara: The Odyssey/);
});

test("stories: Write it yourself has the five steps, also after a challenge", async ({ newPage }) => {
  const page = await open(newPage, { path: "?learn" });
  await page.getByRole("button", { name: /One sum, although/ }).click();
  await page.locator(".writing-panel").waitFor();
  await go(page, "Learn");
  await page.getByRole("button", { name: /Five steps to your own protocol/ }).click();
  await page.getByText("Step 1 of 5").waitFor();
});
