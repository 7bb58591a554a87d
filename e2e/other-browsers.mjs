// A typical visit in the browser that the argument names, firefox or webkit: the first lesson, a fault, going back, a link and a menu.
// Its style sheet is late, because browsers differ in which scripts wait for that.
// Firefox also takes the program in Brotli, and finishes a sweep in a hidden tab.

import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { launchFirefox } from "./support/bidi.mjs";
import { serve } from "./support/harness.mjs";
import { becomes } from "./support/page.mjs";
import { launchWebKit } from "./support/webkit.mjs";

const [name] = process.argv.slice(2);
const OUT = fileURLToPath(new URL("./out/", import.meta.url));
const ROOM_MENU = "Cards or picture, layout, zoom and inspector";

const clock = (page) => page.evaluate(() => document.querySelector(".time")?.title);
const badge = (page) => page.text(".badge");
const echo = (page) => page.text("#echo");
const cards = (page) => page.evaluate(() => document.querySelectorAll(".cards > .card").length);
/** Returns how many nodes of a room of five know everything, according to their cards. */
const knowing = (page) =>
  page.evaluate(
    () => [...document.querySelectorAll(".card-name")].filter(({ title }) => /knows 5 of 5/.test(title)).length,
  );
const rests = (page) => becomes(() => page.evaluate(() => document.documentElement.hasAttribute("data-busy")), false);
const isMounted = (page) =>
  becomes(
    () => page.evaluate(() => !document.getElementById("loading") && document.querySelector("#app > .app") !== null),
    true,
  );

const shortcut = (page, key) =>
  page.evaluate((key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true })), key);

/** Returns the styles of the lines under the texts of the command bar. Runs in the page. */
const underlines = () =>
  [...document.querySelectorAll("#command *")]
    .map((element) => getComputedStyle(element))
    .filter((style) => style.textDecorationLine !== "none")
    .map((style) => `${style.textDecorationLine} ${style.textDecorationStyle}`);

async function fingerprint(page) {
  if ((await page.text("#panel")) === undefined) {
    await page.press(ROOM_MENU);
    await page.press("Inspector");
  }
  await page.press("Run");
  await becomes(() => page.text("#fingerprint"), /^[0-9a-f]/);
  return page.text("#fingerprint");
}

async function walk(browser, site) {
  let first = await browser.page(site.url);
  await isMounted(first);
  await becomes(async () => Number.parseFloat(await clock(first)) > 0, true, "the playground runs");
  await first.enter("#path-title", "Kim");
  await becomes(() => first.text(".caption p"), /^Ada now likes Kim/);
  await first.shot(`${OUT}${name}-path.png`);

  first = await browser.page(`${site.url}?lesson=gossip`);
  await isMounted(first);
  await becomes(() => first.text(".lesson-main"), /^Ada has a new/);
  await first.press("10 s");
  await becomes(() => first.text(".lesson-main"), "Ada tells the four people she knows.");
  await first.shot(`${OUT}${name}-lesson.png`);

  // A room without a lesson.
  const page = await browser.page(`${site.url}?explore`);
  await isMounted(page);
  assert.equal(await cards(page), 5);
  await page.enter("#command-input", "run until converged");
  await becomes(() => knowing(page), 5);

  await page.enter("#command-input", "freeze grace");
  await becomes(() => echo(page), /^watercooler freeze grace:/);
  await page.enter("#command-input", "run 12s");
  await becomes(() => echo(page), /^watercooler run 12s/);
  await rests(page);
  const then = await clock(page);
  const print = await fingerprint(page);
  await page.shot(`${OUT}${name}-frozen.png`);

  // Going back to the start, and returning.
  await shortcut(page, "Home");
  await becomes(async () => [await badge(page), await clock(page)], ["REPLAY", "0.000 s"]);
  await becomes(() => page.evaluate(() => document.querySelectorAll(".card.frozen").length), 0);
  await shortcut(page, "End");
  await becomes(async () => [await badge(page), await clock(page)], ["LIVE", then]);
  assert.equal(await fingerprint(page), print);

  // A link to this moment.
  await page.press("Share");
  await page.press("What the link opens");
  await page.press("This moment");
  await becomes(() => page.value("#share-link"), /#w\d+\./);
  const link = await page.value("#share-link");
  const other = await browser.page(link);
  await isMounted(other);
  await becomes(() => clock(other), then);
  await rests(other);
  await becomes(() => other.evaluate(() => document.querySelectorAll(".card.frozen").length), 1);
  assert.equal(await fingerprint(other), print);

  // In Safari a click in a menu does not focus its button.
  await other.press("Close the inspector");
  await other.press(ROOM_MENU);
  await other.press("Zoom in");
  await becomes(() => other.evaluate(() => document.querySelectorAll(".picture.enlarged").length), 1);

  await other.type("#command-input", "frezee ada");
  await becomes(() => other.evaluate(underlines), ["underline wavy"], "a mistake is underlined");
  await other.shot(`${OUT}${name}-mistake.png`);
  assert.deepEqual([...page.problems, ...other.problems], [], "nothing on the console");
}

async function sweepUnseen(browser, site) {
  const page = await browser.page(`${site.url}?experiments=sweep`);
  await isMounted(page);
  await page.evaluate(() => (document.getElementById("vary").value = ""));
  await page.enter("#vary", "loss 0%..40% by 10%, ttl 5..8, seeds 200");
  await browser.page("about:blank");
  const state = () =>
    page.evaluate(() => [document.hidden, document.querySelector(".sweep [role=status]").textContent]);
  await becomes(state, [true, "All 4,000 runs are done."]);
}

async function visitOffline(browser, site) {
  const page = await browser.page(site.url);
  await becomes(() => page.evaluate(() => Boolean(navigator.serviceWorker.controller)), true);
  assert.deepEqual(
    site.asked.flatMap((path) => /\.(wasm|bin)$/.exec(path)?.[1] ?? []),
    ["bin"],
  );
  site.close();
  await isMounted(await browser.page(site.url));
}

mkdirSync(OUT, { recursive: true });
const site = await serve([{ match: /\.css$/, delay: 1_000 }]);
const browser = await { firefox: launchFirefox, webkit: launchWebKit }[name]();
let failure;
try {
  await walk(browser, site);
  if (name === "firefox") {
    await sweepUnseen(browser, site);
    const fresh = await serve();
    await visitOffline(browser, fresh).finally(fresh.close);
  }
} catch (error) {
  failure = error;
}
await browser.close();
site.close();
console.log(failure ? `not ok  ${name}: a typical visit\n${failure.stack}` : `ok      ${name}: a typical visit`);
process.exitCode = failure ? 1 : 0;
