// Loading: the page during the download, and its messages if the app cannot start.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, constants, gunzipSync, gzipSync } from "node:zlib";
import { axe, cases, DIST, shot, test } from "../support/harness.mjs";
import { becomes, button, card, cards, must, open, view } from "../support/page.mjs";

const WASM = /\.wasm$/;
const BROTLI = /\.bin$/;
const GLUE = /watercooler-[^/]*\.js$/;

/** Returns the bytes of the site's only program. */
function program() {
  const names = readdirSync(DIST).filter((name) => WASM.test(name));
  assert.equal(names.length, 1);
  return readFileSync(join(DIST, names[0]));
}

/** Returns a promise, and the function that fulfils it. */
function gate() {
  let open;
  const promise = new Promise((resolve) => (open = resolve));
  return { promise, open };
}

const mounted = async (page) => {
  await page.locator("#app > .app").waitFor();
  assert.equal(await page.locator("#loading").count(), 0);
};

test("loading: the program has less than 4.22 MB of gzip", () => {
  const { length } = gzipSync(program());
  assert.ok(length < 4_220_000, `${length} bytes`);
});

test("loading: a true percentage appears meanwhile, also under gzip, and nothing to press", async ({
  newPage,
  serve,
}) => {
  const rest = gate();
  const site = await serve([{ match: WASM, gzip: true, pause: rest.promise }]);
  const page = await newPage({ site, allow: [/inline/i] });

  const packed = gzipSync(program());
  const arrived = gunzipSync(packed.subarray(0, packed.length / 2), { finishFlush: constants.Z_SYNC_FLUSH });
  const error = async () => {
    const [, percent] = /Loading: (\d+)%/.exec(await page.locator("#loading").innerText());
    return Math.abs(percent - (100 * arrived.length) / program().length);
  };
  await becomes(async () => (await error()) < 2, true);
  assert.equal(await page.locator("body :is(a, button, input, summary)").count(), 0);
  await shot(page, "loading");
  assert.deepEqual((await axe(page)).violations, []);
  rest.open();
  await mounted(page);
  // The released page enforces its content security policy.
  const ran = await page.evaluate(() => {
    const script = document.createElement("script");
    script.textContent = "window.smuggled = true";
    document.head.append(script);
    return window.smuggled === true;
  });
  assert.equal(ran, false, "an inline script is refused");
});

test("loading: a stalled download says so, and goes on or can be tried again", async ({ newPage, serve }) => {
  for (const stall of ["hold", "pause"]) {
    const rest = gate();
    const rules = [{ match: WASM, [stall]: rest.promise }];
    const site = await serve(rules);
    // The reload interrupts the download.
    const page = await newPage({ site, path: null, allow: [/Failed to fetch/] });
    await page.clock.install();
    await page.goto(`${site.url}?explore`);
    await becomes(async () => {
      await page.clock.fastForward(15_000);
      return page.locator("#loading").innerText();
    }, /has stalled/);
    await shot(page, `loading-${stall}`);

    rules.pop();
    if (stall === "pause") rest.open();
    else await button(page, "Try again").click();
    await mounted(page);
  }
});

test("loading: a stall before the loader runs is reported too, and the page goes on", async ({ newPage, serve }) => {
  for (const match of [/\.css$/, /boot-\w+\.js$/]) {
    const rest = gate();
    const site = await serve([{ match, hold: rest.promise }]);
    const page = await newPage({ site, path: null });
    await page.clock.install();
    await page.goto(`${site.url}?explore`, { waitUntil: "commit" });

    // The stall is reported once, so the page has to be parsed before the clock jumps.
    const text = () => page.evaluate(() => document.getElementById("loading")?.innerText ?? "");
    await becomes(text, /Loading/);
    await becomes(async () => {
      await page.clock.fastForward(15_000);
      return text();
    }, /has stalled/);
    if (match.test(".css")) await becomes(text, /100%[^]*has stalled/);
    // A browser that still waits for the style sheet takes no picture.
    await page.screenshot();
    assert.equal(await page.locator("#app > .app").count(), 0);

    rest.open();
    await page.locator("#loading").waitFor({ state: "detached" });
  }
});

test("loading: trying again without a connection keeps the page and its button", async ({ newPage, serve }) => {
  const site = await serve([{ match: WASM, cut: true }]);
  const page = await newPage({ site, allow: [/./] });
  await button(page, "Try again").waitFor();

  site.close();
  await button(page, "Try again").click();
  await becomes(() => page.getByRole("alert").innerText(), /still does not answer\.\s*Try again/);
});

test("loading: once the page can be seen, it needs no network", async ({ newPage }) => {
  const page = await open(newPage, { path: "", allow: [/ERR_INTERNET_DISCONNECTED/] });
  await page.context().setOffline(true);

  await card(page, "grace").getByRole("button", { name: /^Kill/ }).click();
  await card(page, "leslie")
    .getByRole("button", { name: /^Freeze/ })
    .click();
  await button(page, "Add node").click();
  await must(page, "new jimmy:81");

  await becomes(() => cards(page).count(), 7);
  assert.match(await card(page, "grace").getAttribute("class"), /dead/);
  assert.match(await card(page, "leslie").getAttribute("class"), /frozen/);
  await view(page, "Tree");
});

/** A link to “Fifty people” with a dead node. */
const LINK = "w2.ZmlmdHktcGVvcGxlIDZhMGNiNzNmCjMKOHMKODAwMgo4cwo0cyBraWxsIDgwMDM.c0b23fd3";

/** Counts the cards at the moment when the app becomes visible. */
function noteFirstSight() {
  new MutationObserver((_, watcher) => {
    if (!document.querySelector("#app > .app") || document.querySelector("#loading")) return;
    watcher.disconnect();
    window.seen = document.querySelectorAll("#app .card:not(.full)").length;
  }).observe(document, { childList: true, subtree: true });
}

test("loading: a link opens with its room drawn at once", async ({ newPage }) => {
  const page = await open(newPage, { path: `#${LINK}`, init: noteFirstSight });
  await page.locator(".caption").getByText("Someone has shared this simulation").waitFor();
  assert.deepEqual(await page.evaluate(() => window.seen), 50);
});

const typed = (type, more) => ({ headers: { "content-type": type, ...more } });
const policy = (text) => ({ match: /./, headers: { "content-security-policy": text } });
const WEB_PAGE = { body: "<!doctype html>", ...typed("text/html") };

const failures = () => [
  [
    "a part of the program",
    { match: WASM, body: program().subarray(0, 1000) },
    /only 1000 of the \d+ bytes of \S+wasm/,
  ],
  ["no program", { match: WASM, status: 404 }, /status 404 for \S+wasm\. It must serve/],
  ["a broken connection", { match: WASM, cut: true }, /\.wasm did not arrive.*connection/],
  ["a host that is out of order", { match: GLUE, status: 500 }, /status 500 for \S+js\. Please try again/],
  ["a page for the program", { match: WASM, ...WEB_PAGE }, /a web page in place of \S+wasm/],
  ["a page for its script", { match: GLUE, ...WEB_PAGE }, /a web page in place of \S+js/],
  ["a program that is still packed", { match: WASM, body: gzipSync("\0asm") }, /\.wasm is no WebAssembly program/],
  ["scripts as text", { match: /\.js$/, ...typed("text/plain") }, /\.js with the type text\/plain.*text\/javascript/],
  ["no WebAssembly", policy("default-src 'self' 'unsafe-inline' data:"), /policy forbids.*'wasm-unsafe-eval'/],
  ["styles as text", { match: /\.css$/, ...typed("text/plain") }, /\.css with the type text\/plain.*text\/css/],
  ["no styles", policy("style-src 'none'"), /policy blocks \S+css.*'self' in style-src\./],
  ["a sign-in elsewhere", { match: WASM, redirect: () => "http://127.0.0.1:1/" }, /redirects \S+wasm.*sign in/],
  [
    "a false encoding",
    { match: WASM, headers: { "content-encoding": "gzip" } },
    /connection.*wrong to call the file gzip/,
  ],
  ["a sandbox", policy("sandbox allow-scripts"), /policy has a sandbox.*allow-same-origin/],
  ["no requests", policy("connect-src 'none'"), /policy blocks \S+wasm.*'self' in connect-src/],
  [
    "a program that the browser cannot run",
    { match: WASM, body: program().fill("\0asm of a later time") },
    /cannot be compiled.*damaged.*too old.*update/,
  ],
];

test("loading: a missing script or style sheet is named, with its status or type", async ({ newPage, serve }) => {
  const strictText = typed("text/plain", { "x-content-type-options": "nosniff" });
  for (const [rule, sentence] of [
    [{ match: /loader-\w+\.js$/, status: 403 }, /status 403 for \S+loader-/],
    [{ match: /\.js$/, redirect: () => "http://127.0.0.1:1/" }, /redirects \S+js elsewhere/],
    [{ match: /\.js$/, ...strictText }, /\.js with the type text\/plain, instead of text\/javascript/],
    [{ match: /\.css$/, ...strictText }, /\.css with the type text\/plain.*text\/css/],
  ]) {
    const page = await newPage({ site: await serve([rule]), allow: [/./] });
    await page.getByText(sentence).waitFor();
  }
});

test("loading: a missing style sheet is still named once the program has arrived", async ({ newPage, serve }) => {
  const page = await newPage({ site: await serve([{ match: /\.css$/, status: 404 }]), allow: [/./] });
  await page.getByText(/status 404 for \S+css/).waitFor();
  await page.waitForLoadState("networkidle");
  assert.match(await page.getByRole("alert").innerText(), /status 404 for \S+css/);
});

test("loading: the files that a host adds to the page do not matter", async ({ newPage, serve }) => {
  const added = `<script src="/analytics.js"></script><link rel="stylesheet" href="/university.css">
    <script defer src="http://127.0.0.1:1/beacon.js"></script></head>`;
  const body = readFileSync(join(DIST, "index.html"), "utf8").replace("</head>", added);
  const page = await newPage({
    site: await serve([{ match: /index\.html$/, body }]),
    path: "index.html",
    allow: [/./],
  });
  await page.locator("#loading").waitFor({ state: "detached" });
});

test("loading: an address without the last slash gets one, unless the host takes it away", async ({
  newPage,
  serve,
}) => {
  const rules = [{ match: /path$/, file: (path) => `${path}/` }];
  const site = await serve(rules);
  const page = await newPage({ site, path: null, allow: [/./] });
  const bare = site.url.slice(0, -1);
  await page.goto(`${bare}?explore#new 7`, { waitUntil: "commit" });
  await page.waitForURL(`${site.url}?explore#*`);
  await becomes(() => cards(page).count(), 7);

  rules.push({ match: /path\/$/, redirect: (path) => path.slice(0, -1) });
  await page.goto(bare, { waitUntil: "commit" });
  await page.getByText(/status 404 for \/some\/sub\/[\w-]+\.css/).waitFor();
});

test("loading: the copy in Brotli is the program, and a fifth smaller than in gzip", () => {
  const copy = readFileSync(
    join(
      DIST,
      readdirSync(DIST).find((name) => BROTLI.test(name)),
    ),
  );
  assert.ok(brotliDecompressSync(copy).equals(program()));
  assert.ok(copy.length < 0.8 * gzipSync(program()).length);
});

/** Runs in a page before its own scripts. Chromium cannot unpack Brotli, so gzip stands in for it. */
function withGzipAsBrotli() {
  window.DecompressionStream = class extends DecompressionStream {
    constructor(format) {
      super(format === "brotli" ? "gzip" : format);
    }
  };
}

const isStored = (page, site) => page.evaluate(async (url) => Boolean(await caches.match(url)), site.url);
const programsAsked = (site) => site.asked.flatMap((path) => /\.(wasm|bin)$/.exec(path)?.[1] ?? []);

test("loading: a first visit downloads one program once, also for offline use", async ({ newPage, serve }) => {
  const app = ["", withGzipAsBrotli, "bin", "#app > .app"];
  const essay = ["manual-gossip.html", undefined, "wasm", ".figure-parts"];
  for (const [path, init, expected, ready] of cases([app], [app, essay])) {
    const site = await serve([
      { match: /./, headers: { "cache-control": "no-store" } },
      { match: BROTLI, body: gzipSync(program(), { level: 1 }) },
    ]);
    const page = await newPage({ site, path, init, isKept: true, allow: [/ERR_CONNECTION_REFUSED/] });
    await page.waitForFunction(() => navigator.serviceWorker.controller);
    assert.ok(await isStored(page, site));
    await page.reload();
    await page.locator(ready).first().waitFor();
    assert.deepEqual(programsAsked(site), [expected]);
    assert.equal(await page.evaluate(async () => (await caches.keys()).length), 1);

    site.close();
    await page.reload();
    await page.locator(ready).first().waitFor();
  }
});

test("loading: the usual program follows a failure of its smaller copy", async ({ newPage, serve }) => {
  const short = gzipSync(program().subarray(0, 1e6));
  for (const rule of cases(
    [{ body: short }],
    [{ status: 404 }, WEB_PAGE, { body: short }, { body: short, cut: true }],
  )) {
    const site = await serve([{ match: BROTLI, ...rule }]);
    const page = await newPage({ site, init: withGzipAsBrotli, allow: [/\.bin/] });
    await page.locator("#loading").waitFor({ state: "detached" });
    assert.deepEqual([...new Set(programsAsked(site))], ["bin", "wasm"]);
  }
});

test("loading: a sentence says what to do if the app cannot start", async ({ newPage, serve }) => {
  const all = failures();
  const few = all.filter(([what]) =>
    ["no program", "a broken connection", "a page for its script", "no WebAssembly"].includes(what),
  );
  for (const [what, rule, sentence] of cases(few, all)) {
    const page = await newPage({ site: await serve([rule]), allow: [/./] });
    assert.match(await page.getByRole("alert").innerText(), sentence, what);
    assert.equal(await page.locator("progress").count(), 0, what);
    assert.ok(await page.getByRole("heading", { name: "Watercooler" }).isVisible(), what);
    assert.equal(await page.getByText(/connection|too old/).count(), Number(/connection|too old/.test(sentence)), what);
    if (rule.cut) assert.deepEqual((await axe(page)).violations, []);
  }
  const old = await newPage({ init: () => delete window.WebAssembly });
  assert.match(await old.getByRole("alert").innerText(), /needs WebAssembly.*current Firefox/);
  // Chromium reports the preloaded script as blocked, as expected.
  const still = await newPage({ javaScriptEnabled: false, allow: [/\.js csp$/] });
  // A CSS selector, because Playwright finds no text inside a noscript element.
  const sentence = still.locator("noscript p");
  await sentence.waitFor();
  assert.match(await sentence.innerText(), /needs JavaScript/);
  const page = await newPage({ path: null, allow: [/./] });
  await page.goto(new URL("../../dist/index.html", import.meta.url).href);
  assert.match(await page.getByRole("alert").innerText(), /does not run from a file.*python3 -m http\.server/);
});

test("loading: a sentence says what to do in a sandboxed frame that cannot read the host", async ({
  newPage,
  serve,
  site,
}) => {
  const body =
    `<!doctype html><html lang="en"><title>a lesson</title><main><h1>A lesson</h1>` +
    `<iframe sandbox="allow-scripts" src="${site.url}" width="800" height="600" title="Watercooler"></iframe>` +
    `</main></html>`;
  const lesson = await serve([{ match: /index\.html$/, body }]);
  const page = await newPage({ site: lesson, path: "index.html", allow: [/./] });
  const frame = page.frameLocator("iframe");
  const alert = frame.getByRole("alert");
  assert.match(
    await alert.innerText(),
    /cannot be loaded in this frame: the frame is sandboxed.*open it on its own.*allow-same-origin.*Access-Control-Allow-Origin/,
  );
  const link = alert.getByRole("link");
  assert.deepEqual(
    [await link.getAttribute("href"), await link.innerText(), await link.getAttribute("target")],
    [site.url, site.url, "_blank"],
  );
  assert.equal(await frame.getByRole("progressbar").count(), 0);
});
