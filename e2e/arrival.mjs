// Measures how long a first visitor waits: bytes and milliseconds until the first picture, until the room is drawn, and until the app runs,
// over a 10 Mbit/s connection, with a compressing server and a throttled processor. `make bench` prints the results for dist/ and a
// bare Yew page. Run alone, this file compares sites:
//
//   scripts/with.sh chromium e2e -- node e2e/arrival.mjs DIST...

import { readdirSync, readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { launch, serve } from "./harness.mjs";
import { quantile } from "./views.mjs";

const ROUNDS = 9;
const RATE = 4;
/** Bytes per second, and milliseconds of latency. */
const LINE = { offline: false, latency: 40, downloadThroughput: 10e6 / 8, uploadThroughput: 10e6 / 8 };

/** Serves a built site with the best compression, computed once. */
const compressed = (dist) =>
  serve(
    readdirSync(dist).map((name) => ({
      match: name === "index.html" ? /\/$/ : new RegExp(`/${name.replaceAll(".", "\\.")}$`),
      body: brotliCompressSync(readFileSync(join(dist, name))),
      headers: { "content-encoding": "br" },
    })),
    `${dist}/`,
  );

/** Records when the room is drawn and when the app runs. */
function note() {
  window.times = {};
  const watcher = new MutationObserver(() => {
    if (document.querySelector("#app .room"))
      window.times.room ??= new Promise((resolve) =>
        requestAnimationFrame(() => setTimeout(() => resolve(performance.now()))),
      );
    if (!document.querySelector("button.primary") || document.querySelector("#first, #loading")) return;
    watcher.disconnect();
    requestAnimationFrame(() => {
      window.times.app = performance.now();
    });
  });
  watcher.observe(document, { childList: true, subtree: true });
}

async function visit(browser, url) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 } });
  const page = await context.newPage();
  await page.addInitScript(note);
  const cdp = await context.newCDPSession(page);
  await cdp.send("Network.enable");
  await cdp.send("Network.emulateNetworkConditions", LINE);
  await cdp.send("Emulation.setCPUThrottlingRate", { rate: RATE });
  await page.goto(url);
  await page.waitForFunction(
    () => window.times.app && performance.getEntriesByName("first-contentful-paint").length > 0,
    undefined,
    { timeout: 120_000 },
  );
  const seen = await page.evaluate(async () => {
    const paint = performance.getEntriesByName("first-contentful-paint")[0].startTime;
    const files = [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")];
    const bytes = (of) => of.reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0) / 1000;
    return {
      paint,
      room: (await window.times.room) ?? paint,
      app: window.times.app,
      first: bytes(files.filter(({ responseEnd }) => responseEnd <= paint)),
      all: bytes(files),
    };
  });
  await context.close();
  return seen;
}

/** Measures all sites in turn and prints the results, with ratios to the first site. */
export async function arrival(browser, dists) {
  const sites = await Promise.all(dists.map(compressed));
  const visits = sites.map(() => []);
  for (let round = 0; round < ROUNDS; round += 1) {
    for (const [at, site] of sites.entries()) visits[at].push(await visit(browser, site.url));
  }
  sites.forEach((site) => site.close());
  const median = (at, of) => quantile(visits[at].map(of), 0.5);
  console.log(
    `\na first visit over 10 Mbit/s, the processor throttled ${RATE} times: ` +
      `milliseconds and kilobytes (median of ${ROUNDS}; in brackets against the first)`,
  );
  console.log("  something is seen     the room is seen    the app is there   kB by then seen, in all");
  for (const at of sites.keys()) {
    const times = ["paint", "room", "app"].map((what) => {
      const ratio = quantile(
        visits[at].map((visit, round) => visit[what] / visits[0][round][what]),
        0.5,
      );
      return `${median(at, (visit) => visit[what])
        .toFixed(0)
        .padStart(10)} (${ratio.toFixed(2)})`;
    });
    const sizes = ["first", "all"].map((what) =>
      median(at, (visit) => visit[what])
        .toFixed(0)
        .padStart(6),
    );
    console.log(`  ${times.join("    ")}    ${sizes.join(" ")}   ${basename(dists[at])}`);
  }
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  const browser = await launch();
  await arrival(
    browser,
    process.argv.slice(2).map((dist) => resolve(dist)),
  );
  await browser.close();
}
