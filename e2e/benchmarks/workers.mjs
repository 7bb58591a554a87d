// Measures the duration of repeated runs: in slices between frames without workers, in one worker, and in two.
// `make bench` prints the results for dist/. Run alone, this file measures any built site:
//
//   scripts/with.sh chromium e2e -- node e2e/benchmarks/workers.mjs [DIST] [--rounds 3]
//
// The three variants take turns, because the load of the machine changes within minutes. Only the ratios are meaningful.

import { parseArgs } from "node:util";
import { pathToFileURL } from "node:url";
import { resolve } from "node:path";
import { launch, serve } from "../support/harness.mjs";
import { button, must, run, scenario, view, sweepOver } from "../support/page.mjs";
import { quantile } from "./views.mjs";

/** Scripts that run in a page before its own, and set the number of workers. */
const WORKERS = {
  slices: () => delete window.Worker,
  one: () => Object.defineProperty(navigator, "hardwareConcurrency", { value: 1 }),
  two: () => Object.defineProperty(navigator, "hardwareConcurrency", { value: 2 }),
};

/** Runs in a page before its own scripts. Records how long each worker takes to start. */
function noteBeginnings() {
  const { Worker } = window;
  if (!Worker) return;
  window.beginnings = [];
  window.Worker = class extends Worker {
    constructor(...all) {
      super(...all);
      const hired = performance.now();
      this.addEventListener("message", () => window.beginnings.push(performance.now() - hired), { once: true });
    }
  };
}

/** Presses a button, and returns the seconds until the text of the page matches. */
async function timed(page, press, selector, fits) {
  await press();
  const began = performance.now();
  await page.waitForFunction(
    ([selector, fits]) => new RegExp(fits).test(document.querySelector(selector)?.textContent),
    [selector, fits],
    { polling: 10 },
  );
  return (performance.now() - began) / 1000;
}

const WORK = [
  {
    name: "200 other seeds of “Fifty people”",
    runs: 200,
    measure: async (page) => {
      await scenario(page, "Fifty people");
      await run(page, "10s");
      await view(page, "Spread");
      return timed(page, () => button(page, "Was it luck? 200 runs").click(), ".seeds-part", "^Hide");
    },
  },
  {
    // Four runs of each of the 36 points; the other 46 would repeat the same work. With fewer runs, the measurement would mostly cover
    // the start, while the browser still compiles the module.
    name: "the first 144 runs of a sweep of 6 × 6 × 50, 100 nodes",
    runs: 144,
    measure: async (page) => {
      await scenario(page, "Empty room");
      for (const line of [
        "latency uniform 100ms..500ms",
        "set gossip 10s",
        "set peers 4",
        "set topology random 1",
        "new 100",
      ])
        await must(page, line);
      return timed(
        page,
        () => sweepOver(page, "loss 0%..25% by 5%, ttl 7..12, seeds 50"),
        ".sweep [role=status]",
        "^(14[4-9]|1[5-9]\\d|[2-9]\\d\\d|\\d{4}) of 1,800",
      );
    },
  },
];

/** Measures all variants, and prints the medians and the spread between rounds. */
export async function workers(browser, site, rounds = 3) {
  console.log(`\nseconds in slices, in one worker and in two (median of ${rounds}, from least to most)`);
  const beginnings = [];
  for (const { name, runs, measure } of WORK) {
    const times = Object.fromEntries(Object.keys(WORKERS).map((variant) => [variant, []]));
    for (let round = 0; round < rounds; round += 1) {
      for (const [variant, limit] of Object.entries(WORKERS)) {
        const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
        const page = await context.newPage();
        page.setDefaultTimeout(600_000);
        await page.addInitScript(limit);
        await page.addInitScript(noteBeginnings);
        await page.goto(`${site.url}?explore`);
        await page.waitForSelector("#loading", { state: "detached" });
        times[variant].push(await measure(page));
        beginnings.push(...(await page.evaluate(() => window.beginnings ?? [])));
        await context.close();
      }
    }
    const of = (variant, q) => quantile(times[variant], q).toFixed(1);
    const speed = (variant) => `${(runs / quantile(times[variant], 0.5)).toFixed(0)} runs a second`;
    const cells = Object.keys(WORKERS).map(
      (variant) => `${variant} ${of(variant, 0.5)} (${of(variant, 0)} to ${of(variant, 1)}; ${speed(variant)})`,
    );
    const faster = (one, other) =>
      quantile(
        times[one].map((time, round) => time / times[other][round]),
        0.5,
      ).toFixed(2);
    console.log(
      `  ${name}\n    ${cells.join(", ")}; one worker against slices ${faster("slices", "one")}, two against one ${faster("one", "two")}`,
    );
  }
  console.log(`  a worker can begin after ${quantile(beginnings, 0.5).toFixed(0)} ms`);
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const { values, positionals } = parseArgs({ options: { rounds: { type: "string" } }, allowPositionals: true });
  const site = await serve([], positionals[0] && `${resolve(positionals[0])}/`);
  const browser = await launch();
  await workers(browser, site, Number(values.rounds ?? 3));
  await browser.close();
  site.close();
}
