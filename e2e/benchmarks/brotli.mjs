// Measures what the program's copy in Brotli saves in Firefox: a first and a second visit at 10 Mbit/s, from a host that sends gzip.
//
//   scripts/with.sh firefox e2e -- node e2e/benchmarks/brotli.mjs
//
// The two variants take turns, each with a new profile.

import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { launchFirefox } from "../support/bidi.mjs";
import { DIST, serve } from "../support/harness.mjs";
import { becomes } from "../support/page.mjs";
import { quantile } from "./views.mjs";

const ROUNDS = 7;
const BYTES_PER_MS = 1250;

/** Is added to the loader. It notes when the loading screen goes. */
const NOTE_START = `new MutationObserver(() => {
  if (!document.getElementById("loading")) window.startedMs ??= performance.now();
}).observe(document.body, { childList: true });`;

/** Serves the site in gzip. With another `format` than "brotli", the loader finds that the browser cannot unpack the copy. */
function host(format) {
  const rules = readdirSync(DIST).map((name) => {
    const file = readFileSync(join(DIST, name));
    const loader = () => file.toString().replace('"brotli"', `"${format}"`) + NOTE_START;
    return {
      match: name === "index.html" ? /\/$/ : new RegExp(`/${name.replaceAll(".", "\\.")}$`),
      body: gzipSync(name.startsWith("loader-") ? loader() : file),
      headers: { "content-encoding": "gzip", "cache-control": "max-age=600" },
    };
  });
  return serve(rules);
}

/** Starts a proxy to a site, whose connections share one slow line. */
async function slowLine(site) {
  const url = new URL(site.url);
  const sitePort = url.port;
  let freeAtMs = 0;
  async function relay(from, to) {
    for await (const chunk of from) {
      freeAtMs = Math.max(freeAtMs, performance.now()) + chunk.length / BYTES_PER_MS;
      await sleep(freeAtMs - performance.now());
      to.write(chunk);
    }
    to.end();
  }
  const proxy = createServer((client) => {
    const server = connect(sitePort, "127.0.0.1");
    client.on("error", () => server.destroy()).pipe(server);
    relay(server, client).catch(() => client.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  url.port = proxy.address().port;
  proxy.unref();
  return url.href;
}

/** Returns the seconds until the page is there, and waits until it is stored. */
async function visit(browser, url) {
  const page = await browser.page(`${url}?explore`);
  await becomes(() => page.evaluate(() => Boolean(window.startedMs && navigator.serviceWorker.controller)), true);
  return (await page.evaluate(() => window.startedMs)) / 1000;
}

const variants = [];
for (const format of ["brotli", "none"]) {
  const site = await host(format);
  variants.push({ format, site, url: await slowLine(site), first: [], second: [] });
}
for (let round = 0; round < ROUNDS; round += 1) {
  for (const { url, first, second } of variants) {
    const browser = await launchFirefox();
    first.push(await visit(browser, url));
    second.push(await visit(browser, url));
    await browser.close();
  }
}

const spread = (times) => [0.5, 0, 1].map((share) => quantile(times, share).toFixed(2)).join(" ");
console.log(`seconds until the page is there: median, least and most of ${ROUNDS}`);
for (const { format, site, first, second } of variants) {
  console.log(`  ${format === "brotli" ? "Brotli" : "gzip"}: first visit ${spread(first)}; second ${spread(second)}`);
  site.close();
}
