// Short inputs that cause much work: the page asks before it continues, and can be stopped. Native tests are in
// src/tests/simulation/hostile.

import assert from "node:assert/strict";
import { openHeld, passUntil, release } from "../support/clock.mjs";
import { test } from "../support/harness.mjs";
import { link } from "../support/links.mjs";
import {
  becomes,
  button,
  caption,
  cards,
  clock,
  echo,
  eventually,
  give,
  isPlaying,
  must,
  open,
} from "../support/page.mjs";
import { fileOf, storms } from "../support/storms.mjs";

const [instant, , , restarts] = storms;

/** Lets frames pass until the caption matches. The work then waits, however long the test takes to stop it. */
const passUntilCaption = (page, words) => passUntil(page, async () => assert.match(await caption(page), words));

test("hostile: a link that causes much work asks, continues, and can be stopped without loss", async ({ newPage }) => {
  const page = await openHeld(newPage, { path: `#${restarts.link}` });
  await passUntilCaption(page, /^This may take a while\. .*Setting up: \d+%\.$/);
  await button(page, "Go on").click();
  await passUntilCaption(page, /^Opening A run from a link\. Setting up: \d+%\.$/);
  await button(page, "Stop opening").click();
  await release(page);
  await becomes(() => echo(page), /^stopped opening A run from a link; /);
  await becomes(() => cards(page).count(), 5);
  await must(page, "run 1s");
  assert.equal(await clock(page), "1.000 s");
});

test("hostile: a link to a distant moment asks, and can be stopped", async ({ newPage }) => {
  const page = await open(newPage, { path: `#${link("fifty-people", 4, "8000000s", 8003)}` });
  await becomes(() => caption(page), /^This may take a while\. /);
  await button(page, "Stop").click();
  await becomes(() => isPlaying(page), false);
  const at = await clock(page);
  await must(page, "loss 1%");
  assert.equal(await clock(page), at);
});

test("hostile: an endless instant can be stopped", async ({ newPage }) => {
  const page = await openHeld(newPage);
  await page.locator("#open-file").setInputFiles(fileOf("storm.txt", instant.first.slice(0, -1).join("\n")));
  await passUntil(page, async () => assert.match(await echo(page), /^opened storm\.txt/));
  await give(page, "at 0s freeze");
  await passUntilCaption(page, /^Running to freeze: .*0\.000 s, [\d,]+ events\.$/);
  await button(page, "Stop here").click();
  await release(page);
  await becomes(() => page.getByRole("button", { name: "Stop here", exact: true }).count(), 0);
  assert.equal(await clock(page), "0.000 s");
});

test("hostile: a stored run is offered without being run", async ({ newPage }) => {
  const kept = JSON.stringify({ version: 1, link: restarts.link });
  const page = await open(newPage, { init: `localStorage.setItem("watercooler.run", ${JSON.stringify(kept)})` });
  await button(page, "Go on with A run from a link, 0.0 s").waitFor();
  await must(page, "run 1s");
  await eventually(async () => assert.equal(await clock(page), "1.000 s"));
});
