// Planned commands.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import { linesOf } from "../support/links.mjs";
import { badge, becomes, button, choose, clock, commands, echo, must, open, share, tab } from "../support/page.mjs";

const stops = (page) =>
  page
    .getByRole("toolbar", { name: "Commands on the timeline" })
    .getByRole("button")
    .evaluateAll((all) => all.map((stop) => stop.ariaLabel));
const planned = async (page) => {
  await tab(page, "Run");
  return page.locator(".planned code").allInnerTexts();
};
const DEMONSTRATION = ["partition ada,grace | edsger,barbara,leslie", 'book ada "Solaris"', "heal"];
const TIMES = ["5s", "8s", "15s"];

/** Plans the commands of the demonstration. */
async function plan(page) {
  for (const [at, line] of DEMONSTRATION.entries()) await must(page, `at ${TIMES[at]} ${line}`);
}

/** Returns the link to the whole run. */
async function shared(page, much = "With my commands") {
  await share(page);
  await button(page, much).click();
  await becomes(() => button(page, much).getAttribute("aria-pressed"), "true");
  const address = await page.getByLabel("Link", { exact: true }).inputValue();
  await button(page, "Close").click();
  return address;
}

test("timetable: planned commands are listed, shared, stepped through and undone", async ({ newPage, site }) => {
  const page = await open(newPage);
  await page.locator("#command-input").fill("at 5s heal");
  await becomes(() => echo(page), "At 5s this repairs every partition, cut and isolation.");
  await page.locator("#command-input").fill("");
  await plan(page);
  assert.match(await echo(page), /^watercooler at 15s heal: at 15s this repairs every partition/);
  const marks = [
    "0.0 s: the beginning",
    ...["5.0 s", "8.0 s", "15.0 s"].map((at, n) => `to come at ${at}: ${DEMONSTRATION[n]}`),
  ];
  await becomes(() => stops(page), marks);
  await becomes(() => planned(page), DEMONSTRATION);
  assert.equal(await page.locator("#panel h3", { hasText: "Planned commands" }).innerText(), "Planned commands: 3");
  const address = await shared(page);
  assert.deepEqual(
    linesOf(address).slice(5),
    DEMONSTRATION.map((line, at) => `${TIMES[at]} ${line}`),
  );

  const other = await open(newPage, { path: address.slice(site.url.length) });
  await becomes(() => stops(other), marks, "planned commands are marked in advance");
  assert.equal(await other.locator("#scrubber").getAttribute("aria-valuetext"), "0.0 s of 15.0 s, live");
  for (const [n, at] of ["5.000 s", "8.000 s", "15.000 s"].entries()) {
    await choose(other, "Speed", "Next mark");
    await becomes(() => clock(other), at);
    await becomes(() => echo(other), `${at.replace(".000", ".0")}: ${DEMONSTRATION[n]}`);
    assert.deepEqual((await commands(other))[0], DEMONSTRATION[n]);
  }
  await choose(other, "Speed", "Next mark");
  await becomes(() => echo(other), "there is no mark after this instant");
  await choose(other, "Speed", "Previous mark");
  await becomes(async () => [await clock(other), await badge(other)], ["8.000 s", "REPLAY"]);
  await button(other, "Undo").click();
  await becomes(() => echo(other), /^undid book ada "?Solaris"?$/);
  await becomes(() => planned(other), ["heal"]);
});
