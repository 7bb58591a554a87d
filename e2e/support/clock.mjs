// A clock that a test moves by hand. With it the page does the same work in each frame, on any machine and under any load.
//
// Playwright's clock cannot do that. It stands still within a frame, where the page works until its time is up, and it also holds back
// the timers without a delay, by which Yew renders.

import { eventually, open } from "./page.mjs";

/** Runs in a page before its own scripts. It replaces all that differs between two visits: time, workers and random numbers. */
function installClock() {
  const FRAME_MS = 50;
  /** Each look at the clock takes this long, so a frame has room for a fixed amount of work. */
  const LOOK_MS = 1;
  const HELD_AT_MS = 1e9;

  const { setTimeout: set, clearTimeout: clear, requestAnimationFrame: realFrame } = window;
  const [timers, frames] = [new Map(), new Map()];
  // The ids stay clear of the browser's own.
  let [now, lastId, draws, isHeld] = [0, 1e9, 0, false];
  const add = (list, item) => {
    lastId += 1;
    list.set(lastId, item);
    return lastId;
  };

  performance.now = () => (now += LOOK_MS);
  Date.now = () => now;
  window.setTimeout = (does, ms) => (ms > 0 ? add(timers, { does, at: now + ms }) : set(does, ms));
  window.clearTimeout = (id) => timers.delete(id) || clear(id);
  window.requestAnimationFrame = (does) => add(frames, does);
  window.cancelAnimationFrame = (id) => frames.delete(id);
  window.Worker = undefined;
  crypto.getRandomValues = (bytes) => bytes.fill((draws += 1));

  const tick = () => {
    now += FRAME_MS;
    const began = now;
    for (const [id, { does, at }] of [...timers]) if (at <= began && timers.delete(id)) does();
    for (const [id, does] of [...frames]) if (frames.delete(id)) does(began);
  };
  const runFreely = () => {
    if (isHeld) return;
    tick();
    realFrame(runFreely);
  };
  realFrame(runFreely);

  window.clock_ = {
    hold() {
      [isHeld, now] = [true, HELD_AT_MS];
    },
    async pass(count) {
      for (let frame = 0; frame < count; frame += 1) {
        tick();
        await window.drawn_();
      }
      // The browser reports scrolling and closed dialogs with its own frames.
      await new Promise(realFrame);
      await window.drawn_();
    },
    release() {
      isHeld = false;
      realFrame(runFreely);
    },
  };
}

/** Opens the page like `open`, and holds its clock. */
export async function openHeld(newPage, options) {
  const page = await open(newPage, { init: installClock, ...options });
  await page.evaluate(() => window.clock_.hold());
  return page;
}

/** Lets some frames pass, and waits until they are drawn. */
export const pass = (page, frames) => page.evaluate((count) => window.clock_.pass(count), frames);

/** Lets frames pass, one at a time, until `check` no longer throws. */
export const passUntil = (page, check) =>
  eventually(async () => {
    await pass(page, 1);
    await check();
  });

/** Lets the clock run by itself. */
export const release = (page) => page.evaluate(() => window.clock_.release());
