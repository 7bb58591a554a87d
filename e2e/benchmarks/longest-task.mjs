// Measures the longest task of the page during actions that need little text and much work: opening links, files and stored runs,
// typing commands, and going back. `make bench` prints the results for dist/. Run alone, this file compares sites:
//
//   scripts/with.sh chromium e2e -- node e2e/benchmarks/longest-task.mjs DIST... [--only "typed"] [--rounds 1] [--why]
//
// The unit is milliseconds of processor time, not of the clock, because other programs on the machine take processor time away.
// Other pages and a cold cache still have an effect, so only compare sites within the same round.

import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { dirname, join, resolve } from "node:path";
import { launch, serve } from "../support/harness.mjs";
import { fastEmptyRoom, rest, scenario } from "../support/page.mjs";
import { fileOf, storms } from "../support/storms.mjs";
import { made, tasksOf, traced } from "./views.mjs";

const SEND = `send all {"uuid": "a", "address": "1.2.3.4", "port": "1", "version": 1, "ttl": 9, "payload": "x"}`;

const typed = async (page, line) => {
  await page.fill("#command-input", line);
  await page.press("#command-input", "Enter");
  await rest(page);
};

/** Lets an opening run load for a while, and stops it if it is still not open. */
const stopLater = async (page) => {
  await page.waitForTimeout(4_000);
  await page.click('button:text-is("Stop opening")', { timeout: 1_000 }).catch(() => {});
};

/** Waits until a run is open. A run that asks for confirmation first is confirmed, and stopped later. */
const goOn = async (page, isLong) => {
  if (!isLong) return rest(page);
  await page.click('button:text-is("Go on")', { timeout: 60_000 });
  await stopLater(page);
};

/** Measures a command typed into an empty room, after commands that are not measured. */
const line = (name, before, text) => ({
  name: `typed: ${name}`,
  prepare: async (page) => {
    await fastEmptyRoom(page);
    for (const line of before) await typed(page, line);
  },
  act: (page) => typed(page, text),
});

const CASES = [
  ...storms.map(({ name, link, isLong }) => ({
    name: `link: ${name}`,
    path: `#${link}`,
    act: (page) => goOn(page, isLong),
  })),
  ...storms.map(({ name, file, isLong }) => ({
    name: `file: ${name}`,
    act: async (page) => {
      await page.setInputFiles("#open-file", fileOf("storm.txt", file));
      await goOn(page, isLong);
    },
  })),
  ...storms.map(({ name, link }) => ({
    name: `kept: ${name}`,
    kept: link,
    act: async (page) => {
      // This button implies the confirmation.
      await page.click('button:text("Go on with A run from a link")');
      await stopLater(page);
    },
  })),
  {
    name: "file: 660,000 lines",
    act: async (page) => {
      // Use a file on the disk. A file made from a string would be built in the page first, in a single task.
      const file = join(mkdtempSync(join(tmpdir(), "watercooler-")), "long.txt");
      writeFileSync(file, "new 1\n".repeat(660_000));
      await page.setInputFiles("#open-file", file);
      await page.waitForSelector("#echo:has-text('40000 lines')", { timeout: 60_000 });
      rmSync(dirname(file), { recursive: true });
    },
  },
  line("new 5000", [], "new 5000"),
  line("new 5000, er 3%", ["set topology er 3%"], "new 5000"),
  line("new 1000 who all know all", ["set topology complete"], "new 1000"),
  line("send all, to 1000 who all know all", ["set topology complete", "new 1000"], SEND),
  line("a sweep of 50", ["new 50"], "sweep loss 0%..40% by 10%, seeds 20"),
  line("thaw of 5000", ["new 5000", "run 1s", "freeze", "run 5s"], "thaw"),
  {
    name: "from the start, after two hours of 50",
    prepare: async (page) => {
      await scenario(page, "Fifty people");
      await typed(page, "run 2h");
    },
    act: async (page) => {
      await page.press("#stage", "Home");
      await rest(page);
    },
  },
];

/** Measures the actions on all sites in turn, and prints the longest task of each. */
export async function longest(browser, sites, { only, rounds = 1, why = false } = {}) {
  console.log("\nmilliseconds of processor time of the longest task, and of the next");
  for (const { name, path = "", kept, prepare, act } of CASES.filter(({ name }) => !only || name.includes(only))) {
    const all = sites.map(() => []);
    for (let round = 0; round < rounds; round += 1) {
      for (const [at, site] of sites.entries()) {
        const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
        const page = await context.newPage();
        page.setDefaultTimeout(300_000);
        const cdp = await context.newCDPSession(page);
        if (kept) {
          await page.addInitScript(
            (run) => localStorage.setItem("watercooler.run", run),
            JSON.stringify({ version: 1, link: kept }),
          );
        }
        const isOpened = path !== "" || kept !== undefined;
        if (!isOpened) {
          // Exclude the start of the page.
          await page.goto(`${site.url}?explore`);
          await page.waitForSelector("#app > .app");
          await prepare?.(page);
          await page.waitForTimeout(1_000);
        }
        const events = await traced(page, cdp, async () => {
          if (isOpened) {
            await page.goto(site.url + path);
            await page.waitForSelector("#app > .app");
          }
          await act(page);
          await page.waitForTimeout(1_000);
        });
        all[at].push(
          tasksOf(events)
            .cpu.sort((a, b) => b - a)
            .slice(0, 2),
        );
        if (why) console.log(`      ${made(events)}`);
        await context.close();
      }
    }
    const cell = (rounds) => rounds.map((two) => two.map((ms) => ms.toFixed(0).padStart(5)).join("")).join(" /");
    console.log(`  ${all.map(cell).join("   | ")}  ${name}`);
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const options = { only: { type: "string" }, rounds: { type: "string" }, why: { type: "boolean" } };
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const sites = await Promise.all(positionals.map((dist) => serve([], `${resolve(dist)}/`)));
  const browser = await launch();
  await longest(browser, sites, { ...values, rounds: Number(values.rounds ?? 1) });
  await browser.close();
  sites.forEach((site) => site.close());
}
