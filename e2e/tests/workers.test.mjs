// Long computations must give the same results with and without workers, and in a hidden tab.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "../support/harness.mjs";
import { becomes, button, open, rest, sweepOver } from "../support/page.mjs";

/**
 * Runs in a page before its own scripts. Sets the number of cores (no workers if it is 0), and counts the messages of the workers.
 * After `stopAfter` messages it presses Stop, because the test itself could be too late. From the start of the first worker until one of
 * them has failed or Stop is pressed, the page gets no frame. Otherwise it might do all the work itself.
 */
function withCores([cores, stopAfter]) {
  Object.defineProperty(navigator, "hardwareConcurrency", { value: cores });
  window.said = 0;
  const { Worker, requestAnimationFrame } = window;
  if (cores === 0) {
    delete window.Worker;
    return;
  }
  let hasStarted = false;
  let held = null;
  window.requestAnimationFrame = (frame) => (held ? held.push(frame) : requestAnimationFrame(frame));
  const release = () => {
    held?.forEach((frame) => requestAnimationFrame(frame));
    held = null;
  };
  window.Worker = class extends Worker {
    constructor(...all) {
      super(...all);
      if (!hasStarted) held = [];
      hasStarted = true;
      this.addEventListener("error", release);
      this.addEventListener("message", () => {
        window.said += 1;
        if (window.said !== stopAfter) return;
        [...document.querySelectorAll("main button")].find(({ textContent }) => textContent === "Stop").click();
        release();
      });
    }
  };
}

const dialog = (page) => page.getByRole("main", { name: "Try many settings" });
const status = (page) => dialog(page).getByRole("status").innerText();

/** Opens a page with a number of cores and starts a sweep of a few seconds. */
async function sweep(newPage, cores, { site, stopAfter, ...options }) {
  const page = await newPage({ site, path: null, ...options });
  await page.addInitScript(withCores, [cores, stopAfter]);
  await page.goto(`${site.url}?explore`);
  await page.locator("#loading").waitFor({ state: "detached" });
  await sweepOver(page, "loss 0%..40% by 10%, ttl 2..5, seeds 25");
  return page;
}

/** Waits for the end of the sweep, and returns the table. */
async function table(page) {
  await becomes(() => status(page), "All 500 runs are done.");
  const [saved] = await Promise.all([page.waitForEvent("download"), button(dialog(page), "Save as a table").click()]);
  return readFile(await saved.path(), "utf8");
}

test("workers: slices and workers give the same table, also after a stop", async ({ newPage, site }) => {
  const slices = await sweep(newPage, 0, { site });
  const expected = await table(slices);
  assert.equal(expected.split("\n").length, 502);
  const page = await sweep(newPage, 2, { site, stopAfter: 10 });
  await button(dialog(page), "Go on").waitFor();
  await rest(page);
  await becomes(() => page.workers().length, 0, "the workers are still running");
  assert.match(await status(page), /^\d+ of 500 runs are done\.$/);
  await button(dialog(page), "Go on").click();
  assert.equal(await table(page), expected, "runs are missing or repeated");
  await becomes(() => page.workers().length, 0, "the workers are still running");
});

test("workers: without workers the page computes everything", async ({ newPage, serve }) => {
  const site = await serve([{ match: /worker-/, status: 404 }]);
  const page = await sweep(newPage, 2, { site, allow: [/worker|404|NetworkError/] });
  assert.equal((await table(page)).split("\n").length, 502);
  assert.equal(await page.evaluate(() => window.said), 0);
});

/**
 * Runs in a page before its own scripts. After `hide()`, the page gets no frame and no timer, which is harsher than any browser. Each look
 * at `Date` is a second later, so Yew always wants to wait for a timer. `longestQueue` is the most pieces that a worker has had.
 */
function withHiding() {
  window.hide = () => {
    Object.defineProperty(document, "hidden", { value: true });
    window.requestAnimationFrame = window.setTimeout = () => 0;
    let now = Date.now();
    Date.now = () => (now += 1000);
    document.dispatchEvent(new Event("visibilitychange"));
  };
  window.longestQueue = 0;
  if (!window.Worker) return;
  // On a busy machine the page could do all the work before a worker has started, so its wake-ups wait for the first answer.
  const { postMessage } = MessagePort.prototype;
  let held = null;
  MessagePort.prototype.postMessage = function (...all) {
    if (held) held.push(() => postMessage.apply(this, all));
    else postMessage.apply(this, all);
  };
  window.Worker = class extends Worker {
    #queue = 0;
    constructor(...all) {
      super(...all);
      held ??= [];
      this.addEventListener("message", () => {
        this.#queue -= 1;
        held?.forEach((wake) => wake());
        held = null;
      });
    }
    postMessage(message) {
      if (!message.js) window.longestQueue = Math.max(window.longestQueue, (this.#queue += 1));
      super.postMessage(message);
    }
  };
}

/** Presses a button and hides the tab in the same moment. Returns a function that reads the text of the page. */
async function pressAndHide(page, locator) {
  await locator.evaluate((pressed) => {
    pressed.click();
    window.hide();
  });
  return () => page.evaluate(() => document.getElementById("app").textContent);
}

for (const [who, init] of [
  ["workers", withHiding],
  ["the page", `delete window.Worker; (${withHiding})()`],
]) {
  test(`workers: in a hidden tab, ${who} can finish a sweep`, async ({ newPage }) => {
    const page = await open(newPage, { path: "?experiments=sweep", init });
    await page.locator("#vary").fill("loss 0%..40% by 10%, ttl 2..5, seeds 50");
    await becomes(await pressAndHide(page, button(page, "Run")), /All 1,000 runs are done/);
    const longest = await page.evaluate(() => window.longestQueue);
    assert.ok(who === "workers" ? longest >= 2 && longest <= 64 : longest === 0, `${longest} pieces`);
  });
}

test("workers: in a hidden tab, a search goes on to shrink its case, and a script is graded", async ({ newPage }) => {
  const search = await open(newPage, { path: "?experiments=bugs", init: withHiding });
  await search.locator("#hunted").selectOption({ label: "infect-and-die" });
  await becomes(await pressAndHide(search, button(search, "Find a bug")), /The nodes never agree/);

  const grading = await open(newPage, { path: "?learn", init: withHiding });
  await grading.getByRole("button", { name: /^Counter/ }).click();
  const tryRooms = grading.getByRole("button", { name: /^Try / });
  await becomes(await pressAndHide(grading, tryRooms), /answers 0, but the sum is/);
});
