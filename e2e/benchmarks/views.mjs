// Measures the speed of the views on a slow machine: the tasks of the page during playback in each view, frames per second, and
// the response time of the scrubber, with a throttled processor. `make bench` prints the results for dist/. Run alone, this file
// compares sites:
//
//   scripts/with.sh chromium e2e -- node e2e/benchmarks/views.mjs DIST... [--rate 4] [--only "200 Knowledge"] [--seconds 4] [--rounds 1]
//
// Chromium throttles a processor by interrupting the page's thread and spinning in a signal handler. `calibrate` measures how much of
// this spinning counts as processor time of the thread.

import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { resolve } from "node:path";
import { launch, serve } from "../support/harness.mjs";
import { fastEmptyRoom, view as show } from "../support/page.mjs";

const VIEWS = ["Cards", "Picture", "Both", "Knowledge", "Messages", "Spread", "Tree"];
/** The rooms by name, each with its commands. */
const ROOMS = {
  50: ["new 50"],
  200: ["new 200"],
  "500 roles": ["set topology regular 5", "protocol plumtree over hyparview", "new 500"],
};
/** The trace categories for tasks, and the names of task events in different browsers. */
const CATEGORIES = ["toplevel", "blink.user_timing", "devtools.timeline", "disabled-by-default-devtools.timeline"];
const TASKS = ["ThreadControllerImpl::RunTask", "RunTask"];

const sorted = (values) => [...values].sort((a, b) => a - b);
export const quantile = (values, q) => sorted(values)[Math.min(values.length - 1, Math.floor(values.length * q))];

/** Traces a page during `act`, and returns all events of its main thread. */
export async function traced(page, cdp, act) {
  const events = [];
  const collect = ({ value }) => events.push(...value);
  cdp.on("Tracing.dataCollected", collect);
  await cdp.send("Tracing.start", { transferMode: "ReportEvents", traceConfig: { includedCategories: CATEGORIES } });
  await page.evaluate(() => performance.mark("traced"));
  await act();
  const over = new Promise((done) => cdp.once("Tracing.tracingComplete", done));
  await cdp.send("Tracing.end");
  await over;
  cdp.off("Tracing.dataCollected", collect);
  const { pid, tid } = events.find(({ name, cat }) => name === "traced" && cat.includes("blink.user_timing"));
  return events.filter((event) => event.pid === pid && event.tid === tid);
}

/** Returns the duration of each task in milliseconds, by the clock and in processor time. */
export function tasksOf(events) {
  const name = TASKS.find((name) => events.some((event) => event.name === name));
  const tasks = events.filter((event) => event.name === name && event.ph === "X");
  return { wall: tasks.map(({ dur }) => dur / 1000), cpu: tasks.map(({ tdur }) => (tdur ?? 0) / 1000) };
}

/** Returns the parts of the longest tasks, as an explanation. */
export function made(events) {
  const name = TASKS.find((name) => events.some((event) => event.name === name));
  const worst = events.filter((event) => event.name === name && event.ph === "X").sort((a, b) => b.tdur - a.tdur)[0];
  const total = {};
  for (const { name: part, tdur } of events.filter(
    ({ ph, ts }) => ph === "X" && ts > worst.ts && ts < worst.ts + worst.dur,
  )) {
    if (tdur > 1000) total[part] = (total[part] ?? 0) + tdur / 1000;
  }
  return Object.entries(total)
    .sort((a, b) => b[1] - a[1])
    .slice(0, 7)
    .map(([part, ms]) => `${part} ${ms.toFixed(0)}`)
    .join(", ");
}

/** Returns the slowdown of a known task under throttling, by the clock and in processor time. */
async function calibrate(browser, rate) {
  const page = await (await browser.newContext()).newPage();
  const cdp = await page.context().newCDPSession(page);
  const measure = async (rate) => {
    await cdp.send("Emulation.setCPUThrottlingRate", { rate });
    const work = () =>
      page.evaluate(() => {
        let n = 1;
        for (let i = 0; i < 3e7; i += 1) n = (n * 48271) % 2147483647;
        return n;
      });
    await work();
    const events = await traced(page, cdp, async () => {
      for (let n = 0; n < 3; n += 1) await work();
    });
    const { wall, cpu } = tasksOf(events);
    return { wall: quantile(sorted(wall).slice(-3), 0.5), cpu: quantile(sorted(cpu).slice(-3), 0.5) };
  };
  const [free, slow] = [await measure(1), await measure(rate)];
  await page.context().close();
  return { wall: slow.wall / free.wall, cpu: slow.cpu / free.cpu };
}

/** Opens a page with a room that has run for 20 simulated seconds. */
async function open(browser, site, room, rate) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
  const page = await context.newPage();
  page.setDefaultTimeout(600_000);
  const cdp = await context.newCDPSession(page);
  await page.goto(`${site.url}?explore`);
  await page.waitForSelector("#app > .app");
  await fastEmptyRoom(page);
  for (const line of [...ROOMS[room], "run 20s"]) {
    await page.fill("#command-input", line);
    await page.press("#command-input", "Enter");
    await page.locator("html:not([data-busy])").waitFor({ state: "attached" });
  }
  await cdp.send("Emulation.setCPUThrottlingRate", { rate });
  return { page, cdp };
}

/** Plays the run. Restarts playback if it stops because all nodes agree. */
async function play(page) {
  do {
    if ((await page.getAttribute(".play", "aria-label")) !== "Pause") await page.click(".play");
    await page.waitForTimeout(1_500);
  } while ((await page.getAttribute(".play", "aria-label")) !== "Pause");
}

const isDue = (only, name) =>
  !only ||
  only.split(",").some((words) =>
    words
      .trim()
      .split(" ")
      .every((word) => name.split(" ").includes(word)),
  );

/**
 * Goes to several places of the run. Returns for each the time until the first response was drawn, the distance of that response
 * from the place in percent of the run, and the time until the place itself was drawn.
 */
async function scrub(page, places) {
  return page.evaluate(async (places) => {
    const scrubber = document.querySelector("#scrubber");
    const { port1, port2 } = new MessageChannel();
    const drawn = () =>
      new Promise((done) =>
        requestAnimationFrame(() => {
          port2.onmessage = done;
          port1.postMessage(0);
        }),
      );
    const set = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set;
    const shown = () => Number.parseFloat(document.querySelector(".time").title);
    const whole = shown();
    const measured = { answered: [], off: [], there: [] };
    for (let n = 0; n < places; n += 1) {
      // Places from the whole run in scattered order, but never its end.
      const place = Math.floor(((n * 0.618034) % 1) * 990) + 5;
      const [before, began] = [shown(), performance.now()];
      set.call(scrubber, String(place));
      scrubber.dispatchEvent(new InputEvent("input", { bubbles: true }));
      // The response may come after the next frame. If the displayed time does not change, the loop ends after 100 frames.
      await drawn();
      for (let frame = 0; frame < 100 && shown() === before; frame += 1) await drawn();
      measured.answered.push(performance.now() - began);
      measured.off.push(Math.abs(shown() / whole - place / 1000) * 100);
      while (document.documentElement.hasAttribute("data-busy")) await drawn();
      measured.there.push(performance.now() - began);
      await new Promise((rested) => setTimeout(rested, 50));
    }
    return measured;
  }, places);
}

/** Measures all views of all sites in turn, and prints the results. */
export async function views(
  browser,
  sites,
  { rate = 4, seconds = 4, rounds = 1, only, places = 100, why = false } = {},
) {
  const { wall, cpu } = await calibrate(browser, rate);
  console.log(
    `\nthe processor throttled ${rate} times: a task of known work takes ${wall.toFixed(1)} times as long by ` +
      `the clock, ${cpu.toFixed(1)} times as much processor time`,
  );
  console.log(
    "milliseconds of the page's tasks while a room plays: the longest and the 99th of a hundred longer than 1 ms by processor time,",
  );
  console.log("the longest by the clock; frames a second");
  const line = (name, cells) => console.log(`  ${name.padEnd(16)} ${cells.join("   | ")}`);
  for (const room of Object.keys(ROOMS)) {
    for (const view of VIEWS.filter((view) => isDue(only, `${room} ${view}`))) {
      const all = sites.map(() => ({ wall: [], cpu: [], frames: [], why: "" }));
      for (let round = 0; round < rounds; round += 1) {
        for (const [at, site] of sites.entries()) {
          const { page, cdp } = await open(browser, site, room, rate);
          await show(page, view);
          await play(page);
          let frames = 0;
          const events = await traced(page, cdp, async () => {
            frames = await page.evaluate(
              (ms) =>
                new Promise((done) => {
                  const began = performance.now();
                  let count = 0;
                  const step = () => {
                    count += 1;
                    if (performance.now() - began < ms) requestAnimationFrame(step);
                    else done((count * 1000) / (performance.now() - began));
                  };
                  requestAnimationFrame(step);
                }),
              seconds * 1000,
            );
          });
          if ((await page.getAttribute(".play", "aria-label")) !== "Pause") console.log("      it stopped");
          const tasks = tasksOf(events);
          all[at].wall.push(...tasks.wall);
          all[at].cpu.push(...tasks.cpu);
          all[at].frames.push(frames);
          all[at].why = made(events);
          await page.context().close();
        }
      }
      line(
        `${room} ${view}`,
        all.map(({ wall, cpu, frames }) => {
          const busy = cpu.filter((ms) => ms > 1);
          return (
            [Math.max(...cpu), quantile(busy, 0.99), Math.max(...wall)]
              .map((ms) => ms.toFixed(0).padStart(4))
              .join(" ") + `  ${quantile(frames, 0.5).toFixed(0).padStart(3)}/s`
          );
        }),
      );
      if (why) for (const { why } of all) console.log(`      ${why}`);
    }
  }
  console.log(
    "milliseconds from the scrubber's input until something is drawn: half, 99 of 100, how far off that is at most, in percent of the run;",
  );
  console.log("until the place itself is: half, 99 of 100; the longest task by processor time");
  for (const room of Object.keys(ROOMS)) {
    for (const view of VIEWS.filter((view) => isDue(only, `${room} ${view} scrub`))) {
      const cells = [];
      for (const site of sites) {
        const { page, cdp } = await open(browser, site, room, rate);
        await show(page, view);
        let measured;
        const events = await traced(page, cdp, async () => {
          measured = await scrub(page, places);
        });
        const both = (times) => [0.5, 0.99].map((q) => quantile(times, q).toFixed(0).padStart(4)).join(" ");
        cells.push(
          `${both(measured.answered)} (${Math.max(...measured.off).toFixed(1)}%) ${both(measured.there)}  ${Math.max(
            ...tasksOf(events).cpu,
          )
            .toFixed(0)
            .padStart(4)}`,
        );
        if (why) console.log(`      ${made(events)}`);
        await page.context().close();
      }
      line(`${room} ${view}`, cells);
    }
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const options = {
    rate: { type: "string" },
    seconds: { type: "string" },
    rounds: { type: "string" },
    places: { type: "string" },
    only: { type: "string" },
    why: { type: "boolean" },
  };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const { only, why, ...numbers } = values;
  const sites = await Promise.all(positionals.map((dist) => serve([], `${resolve(dist)}/`)));
  const browser = await launch();
  await views(browser, sites, {
    ...Object.fromEntries(Object.entries(numbers).map(([key, value]) => [key, Number(value)])),
    only,
    why,
  });
  await browser.close();
  sites.forEach((site) => site.close());
}
