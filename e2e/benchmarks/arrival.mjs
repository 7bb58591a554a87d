// Measures how long a first visitor waits until Kill works, on three lines, with a server that sends gzip. `make bench` prints it.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { DIST, serve } from "../support/harness.mjs";
import { card } from "../support/page.mjs";
import { quantile } from "./views.mjs";

const ROUNDS = 3;
const MEGABITS = [1.6, 10, 50];
const LATENCY_MS = 40;

/** Serves the site with its files compressed beforehand. */
const compressed = () =>
  serve(
    readdirSync(DIST).map((name) => ({
      match: name === "index.html" ? /\/$/ : new RegExp(`/${name.replaceAll(".", "\\.")}$`),
      body: gzipSync(readFileSync(join(DIST, name))),
      headers: { "content-encoding": "gzip" },
    })),
  );

/**
 * Opens the page with a new profile, and kills a node as soon as that is possible.
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 * @param {number} megabits
 * @returns {Promise<{seconds: number, bytes: number}>}
 */
async function visit(browser, url, megabits) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 } });
  const cdp = await page.context().newCDPSession(page);
  const rate = (megabits * 1e6) / 8;
  await cdp.send("Network.enable");
  await cdp.send("Network.emulateNetworkConditions", {
    offline: false,
    latency: LATENCY_MS,
    downloadThroughput: rate,
    uploadThroughput: rate,
  });

  await page.goto(url);
  await page.waitForFunction(() => !document.getElementById("loading"), undefined, { timeout: 120_000 });
  await card(page, "grace").getByRole("button", { name: /^Kill/ }).click();
  await page.locator(".card.dead").waitFor();

  const result = await page.evaluate(() => ({
    seconds: performance.now() / 1000,
    bytes: performance.getEntries().reduce((sum, { encodedBodySize = 0 }) => sum + encodedBodySize, 0),
  }));
  await page.close();
  return result;
}

/**
 * Prints the wait on each line.
 * @param {import("playwright-core").Browser} browser
 */
export async function arrival(browser) {
  const site = await compressed();
  console.log(`\na first visit, until Kill has worked (median of ${ROUNDS})`);

  for (const megabits of MEGABITS) {
    const visits = [];
    while (visits.length < ROUNDS) visits.push(await visit(browser, site.url, megabits));

    const times = visits.map(({ seconds }) => seconds);
    console.log(`  ${megabits} Mbit/s: ${quantile(times, 0.5).toFixed(1)} s, ${Math.round(visits[0].bytes / 1000)} kB`);
  }
  site.close();
}
