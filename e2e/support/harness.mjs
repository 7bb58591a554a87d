// The test harness for the built site: a static server that can simulate faults, a browser that reports all problems, accessibility
// checks, and a small test runner.
//
//   import { test, axe, shot } from "./harness.mjs";
// test("area: the expected behaviour", async ({ newPage, serve }) => {
//     const page = await newPage({ viewport: { width: 360, height: 740 } });
//     ...
//   });
//
// A test fails if its pages report any problem (see `watch`).

import { createServer } from "node:http";
import { createRequire } from "node:module";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { execFileSync } from "node:child_process";
import { availableParallelism } from "node:os";
import { extname, join, normalize } from "node:path";
import { fileURLToPath } from "node:url";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { chromium } from "playwright-core";

const here = (path) => fileURLToPath(new URL(path, import.meta.url));
/** The site under test: the released one, or with `make e2e BUILD=dev` the build of `make serve`. */
export const DIST = here(process.env.BUILD === "dev" ? "../../target/dev-site/" : "../../dist/");
const OUT = here("../out/");

/** The site is served below a path, as most static hosts do for a project. */
const BASE = "/some/sub/path/";
/** The factor by which the browser's processor is throttled. */
const SLOW = Number(process.env.SLOW || 1);
/** The longest random delay of a response, in milliseconds. It shows tests that rely on the order in which files arrive. */
const LAG = Number(process.env.LAG || 0);
/** Whether tests try all their cases, as in `make test-all`. */
const HAS_ALL_CASES = process.env.CASES === "all";
/** A timeout for failures. Tests wait for changes of the page, never for a fixed time. */
export const TEST_TIMEOUT = 180_000 * SLOW;
export const WAIT_TIMEOUT = 60_000 * SLOW;
/** The number of parallel tests. More tests than cores would slow each other down. */
const AT_ONCE = Math.min(2, availableParallelism());

// ---- The server ----

const MIME = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".woff2": "font/woff2",
  ".wasm": "application/wasm",
  ".webp": "image/webp",
  ".webmanifest": "application/manifest+json",
};

/**
 * Serves dist/, or another built site, on a free port. Each rule changes the responses to the paths that its `match` fits:
 * `hold` (a promise to await before the response), `pause` (a promise to await after half of the body), `delay` (ms),
 * `status`, `body`, `headers`, `gzip: true`, `cut: true` (the connection breaks after half of the body).
 * `file` maps the path to that of another file, `rewrite` changes the text, and `redirect` maps the path to that of a 308.
 * Assigning another `dist` updates the site. `asked` has the paths of all requests.
 */
export async function serve(rules = [], dist = DIST) {
  const site = { dist, asked: [] };
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url, "http://localhost");
    site.asked.push(pathname);
    const rule = Object.assign({}, ...rules.filter(({ match }) => match.test(pathname)));
    if (rule.delay || LAG) await sleep((rule.delay ?? 0) + Math.random() * LAG);
    await rule.hold;

    if (rule.redirect) return response.writeHead(308, { location: rule.redirect(pathname) }).end();

    const path = rule.file?.(pathname) ?? pathname;
    const file = path.startsWith(BASE) && fileOf(site.dist, path.slice(BASE.length));
    if (!file || rule.status >= 400) return response.writeHead(rule.status ?? 404).end();
    let body = rule.body ?? readFileSync(file);
    if (rule.rewrite) body = Buffer.from(rule.rewrite(body.toString()));
    const headers = { "content-type": MIME[extname(file)] ?? "application/octet-stream", ...rule.headers };
    if (rule.gzip) {
      body = gzipSync(body);
      headers["content-encoding"] = "gzip";
    }
    headers["content-length"] = Buffer.byteLength(body);
    response.writeHead(rule.status ?? 200, headers);
    if (!rule.pause && !rule.cut) return response.end(body);

    const half = Math.floor(body.length / 2);
    response.write(body.subarray(0, half));
    await rule.pause;
    if (!rule.cut) return response.end(body.subarray(half));
    // Wait, so that the first half reaches the browser before the connection breaks.
    await sleep(100);
    response.destroy();
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  const origin = `http://127.0.0.1:${server.address().port}`;
  const close = () => {
    server.close();
    server.closeAllConnections();
  };
  return Object.assign(site, { origin, url: origin + BASE, close });
}

/** Returns the file of a built site for a path, or nothing if there is none. */
function fileOf(dist, path) {
  const file = join(dist, normalize(decodeURIComponent(path)), path === "" || path.endsWith("/") ? "index.html" : "");
  return file.startsWith(dist) && existsSync(file) ? file : undefined;
}

// ---- The browser ----

const FLAGS = [
  "--disable-gpu",
  "--font-render-hinting=none",
  "--disable-lcd-text",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];

/** Starts Chromium with a fresh profile. */
export async function launch({ hasBackForwardCache = false } = {}) {
  const ignoreDefaultArgs = hasBackForwardCache ? ["--disable-back-forward-cache"] : [];
  // The headless shell has no such cache.
  return chromium.launch({ executablePath: browserPath(hasBackForwardCache), args: FLAGS, ignoreDefaultArgs });
}

function browserPath(mustBeWhole) {
  const names = [
    process.env.WATERCOOLER_CHROME,
    "chromium",
    "google-chrome",
    "google-chrome-stable",
    "chromium-browser",
  ];
  for (const name of names.filter(Boolean)) {
    if (mustBeWhole && name.includes("headless-shell")) continue;
    try {
      return execFileSync("sh", ["-c", 'command -v "$1"', "sh", name], { encoding: "utf8" }).trim();
    } catch {
      // Try the next name.
    }
  }
  throw new Error(
    "No Chromium was found: run this through 'make e2e', which installs one, or name one in WATERCOOLER_CHROME.",
  );
}

/**
 * Collects all problems of a page in `page.problems`: console warnings and errors, uncaught errors, requests that fail or
 * leave the site, and violations of the content security policy.
 * `page.assertClean()` fails if there are any. Patterns in `allow` excuse problems that a test causes on purpose.
 */
async function watch(page, origin, allow) {
  const problems = [];
  const report = (kind, text) => {
    if (!allow.some((pattern) => pattern.test(text))) problems.push(`${kind}: ${text}`);
  };
  page.on("console", (message) => {
    if (["warning", "error"].includes(message.type())) {
      report(`console ${message.type()}`, `${message.text()} (${message.location().url})`);
    }
  });
  page.on("pageerror", (error) => report("uncaught", error.stack ?? String(error)));
  page.on("requestfailed", (request) => {
    const { errorText } = request.failure();
    // Leaving a page aborts its pending requests.
    if (errorText !== "net::ERR_ABORTED") report("request", `${request.url()} ${errorText}`);
  });
  page.on("response", (response) => {
    if (response.status() >= 400) report("response", `${response.status()} for ${response.url()}`);
  });
  page.on("request", (request) => {
    const url = new URL(request.url());
    if (url.protocol.startsWith("http") && url.origin !== origin) report("foreign origin", request.url());
  });
  await page.exposeFunction("reportPolicyViolation", (text) => report("policy", text));
  await page.addInitScript(() => {
    addEventListener("securitypolicyviolation", (event) => {
      window.reportPolicyViolation(`${event.violatedDirective} forbids ${event.blockedURI || "an inline part"}`);
    });
  });
  page.problems = problems;
  page.assertClean = () => {
    if (problems.length > 0) throw new Error(`The page is not clean:\n  ${problems.join("\n  ")}`);
  };
}

/**
 * Runs in a page before its own scripts and defines `drawn_`, which waits until no timer without a delay is pending. Yew renders
 * in steps and continues with such timers. The page also uses them to move the focus and to compute layouts. If an element
 * that the page measures has changed its size, it also waits for the frame in which the page hears of that.
 */
function countPutOff() {
  const [set, clear] = [window.setTimeout, window.clearTimeout];
  const putOff = new Set();
  window.setTimeout = (does, ms, ...rest) => {
    const id = set(() => {
      putOff.delete(id);
      does(...rest);
    }, ms);
    if (!(ms > 0)) putOff.add(id);
    return id;
  };
  window.clearTimeout = (id) => {
    putOff.delete(id);
    clear(id);
  };
  const { ResizeObserver } = window;
  const measured = new Set();
  window.ResizeObserver = class extends ResizeObserver {
    observe(element, options) {
      measured.add(new WeakRef(element));
      super.observe(element, options);
    }
  };
  let sizes = "";
  const isResized = () => {
    const before = sizes;
    sizes = Array.from(measured, (element) => [
      element.deref()?.clientWidth ?? 0,
      element.deref()?.clientHeight ?? 0,
    ]).join();
    return sizes !== before;
  };
  // A new observer is called after those of the page, even where a test holds frames or the clock back.
  const afterMeasuring = (then) =>
    new ResizeObserver((_, observer) => {
      observer.disconnect();
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = then;
      port2.postMessage(null);
    }).observe(document.documentElement);
  window.drawn_ = () =>
    new Promise((drawn) => {
      const look = () => {
        if (putOff.size > 0) set(look, 0);
        else if (isResized()) afterMeasuring(look);
        else drawn();
      };
      look();
    });
}

/** Waits until all changes are drawn. Before that, parts of the page may contradict each other. */
export const drawn = (page) =>
  page
    .evaluate(() => window.drawn_?.())
    .catch(() => {
      // The page was closed or has navigated meanwhile.
    });

const ACTIONS = [
  [
    (page) => page.locator("x"),
    (locator) => locator.page(),
    [
      "blur",
      "check",
      "click",
      "dblclick",
      "dispatchEvent",
      "fill",
      "focus",
      "hover",
      "press",
      "pressSequentially",
      "scrollIntoViewIfNeeded",
      "selectOption",
    ],
  ],
  [(page) => page, (page) => page, ["dispatchEvent", "emulateMedia", "setViewportSize"]],
  [({ keyboard }) => keyboard, ({ _page }) => _page, ["down", "press", "type", "up"]],
  [({ mouse }) => mouse, ({ _page }) => _page, ["click", "down", "move", "up", "wheel"]],
];

/** Makes every action of a test wait until the page has drawn its effect, so that the next read sees the final state. */
function waitForDrawing(page) {
  for (const [part, pageOf, names] of ACTIONS) {
    const kind = Object.getPrototypeOf(part(page));
    for (const name of names.filter((name) => !kind[name].waits)) {
      const act = kind[name];
      kind[name] = async function (...all) {
        const outcome = await act.apply(this, all);
        await drawn(pageOf(this));
        return outcome;
      };
      kind[name].waits = true;
    }
  }
}

// ---- Accessibility and screenshots ----

const AXE = readFileSync(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");
const AXE_TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/**
 * Checks a page with axe-core, or with only some of its rules. Returns readable lines: `violations`, and `incomplete`,
 * the colour contrasts that axe could not judge.
 */
export async function axe(page, rules) {
  if (!(await page.evaluate(() => "axe" in window))) await page.evaluate(AXE);
  // Right after a change of theme, a background that fades still has the old theme's colour.
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) if (animation instanceof CSSTransition) animation.finish();
  });
  const runOnly = rules ? { type: "rule", values: rules } : { type: "tag", values: AXE_TAGS };
  const { violations, incomplete } = await page.evaluate(
    // Without `resultTypes` axe also describes every element that passes.
    (only) => window.axe.run(document, { runOnly: only, resultTypes: ["violations", "incomplete"] }),
    runOnly,
  );
  const lines = ({ id, impact, help, nodes }) =>
    nodes.map(({ target, failureSummary, any }) => {
      const why = failureSummary?.split("\n").slice(1).join("; ").replace(/\s+/g, " ") ?? any[0]?.message;
      return `${id} (${impact}): ${help} | ${target.join(" ")} | ${why}`;
    });
  return {
    violations: violations.flatMap(lines),
    incomplete: incomplete.filter(({ id }) => id === "color-contrast").flatMap(lines),
  };
}

/** Saves a screenshot for a person to look at, but only with `make e2e SHOTS=1`: no test reads it. */
export async function shot(page, name, options) {
  if (process.env.SHOTS) await saveScreenshot(page, name, options);
}

/** Saves a screenshot as e2e/out/NAME.png, and returns its path. */
export async function saveScreenshot(page, name, options = {}) {
  const path = join(OUT, `${name.replace(/[^\w.-]+/g, "-")}.png`);
  await page.screenshot({ path, ...options });
  return path;
}

// ---- The runner ----

const tests = [];

/** Thrown by a test that cannot judge here, with the reason. */
export class Skipped extends Error {}

/** Adds a test. */
export function test(name, fn) {
  tests.push({ name, fn });
}

/** Returns the cases that a test tries: a few in CI, and all with `CASES=all`. */
export const cases = (few, all) => (HAS_ALL_CASES ? all : few);

/** Adds a test that `make e2e-dev` also runs on the development build, in which Yew and our own code check more. */
test.inBothBuilds = (name, fn) => tests.push({ name, fn, isForBothBuilds: true });

/**
 * Runs the tests whose names contain `filter`, or one of its parts between `|`, in parallel browsers, and returns whether all passed.
 * Each browser runs one test at a time.
 */
export async function run(filter = "", { onlyForBothBuilds = false } = {}) {
  if (!existsSync(join(DIST, "index.html"))) throw new Error("dist/ is missing: run 'make dist' first.");
  rmSync(OUT, { recursive: true, force: true });
  mkdirSync(OUT, { recursive: true });
  const wanted = tests
    .filter(({ name }) => filter.split("|").some((words) => name.toLowerCase().includes(words.toLowerCase())))
    .filter(({ isForBothBuilds }) => isForBothBuilds || !onlyForBothBuilds);
  const began = performance.now();
  const site = await serve();

  const waiting = [...wanted];
  const outcomes = { passed: [], failed: [], skipped: [] };
  const worker = async () => {
    const browser = await launch();
    for (let next = waiting.shift(); next; next = waiting.shift()) {
      outcomes[await runOne(next, browser, site)].push(next.name);
    }
    await browser.close();
  };
  await Promise.all(Array.from({ length: Math.min(AT_ONCE, wanted.length) }, worker));

  site.close();
  const { passed, failed, skipped } = outcomes;
  for (const name of failed) console.log(`failed: ${name}`);
  const seconds = Math.round((performance.now() - began) / 1000);
  console.log(`e2e: ${passed.length} passed, ${failed.length} failed, ${skipped.length} skipped, ${seconds} s`);
  return wanted.length > 0 && failed.length === 0;
}

/** Runs a test, and returns its outcome: "passed", "failed" or "skipped". */
async function runOne({ name, fn }, browser, site) {
  const began = performance.now();
  const pages = [];
  const sites = [];
  let slowed, caching;
  const tools = {
    site,
    /** Starts a server for this test only; see `serve`. */
    serve: async (rules) => {
      const served = await serve(rules);
      sites.push(served);
      return served;
    },
    /**
     * Opens a page in a fresh context. `path` ("" by default, such as "?embed=1#s=...") is opened unless it is null; `site` is
     * the server; `init` is a function that runs in the page before its own scripts; `allow` lists the problems to excuse; `isKept`
     * lets the page start its service worker; `hasBackForwardCache` lets Back bring it back as it was left. Other options go to
     * Playwright's newContext: viewport, colorScheme, reducedMotion, forcedColors, ...
     */
    newPage: async ({
      path = "",
      site: from = site,
      init,
      allow = [],
      isKept = false,
      hasBackForwardCache,
      ...options
    } = {}) => {
      if (hasBackForwardCache) caching ??= await launch({ hasBackForwardCache });
      const context = await (hasBackForwardCache ? caching : browser).newContext({
        viewport: { width: 1280, height: 720 },
        ...options,
      });
      const page = await context.newPage();
      pages.push(page);
      page.setDefaultTimeout(WAIT_TIMEOUT);
      waitForDrawing(page);
      await page.addInitScript(countPutOff);
      // It would answer requests whose failure a test simulates.
      if (!isKept) await page.addInitScript(() => delete Navigator.prototype.serviceWorker);
      if (SLOW > 1) {
        // Throttle one page at a time. A throttled page uses a whole core even when idle, and would slow the others down.
        await slowed?.send("Emulation.setCPUThrottlingRate", { rate: 1 }).catch(() => {});
        slowed = await context.newCDPSession(page);
        await slowed.send("Emulation.setCPUThrottlingRate", { rate: SLOW });
      }
      await watch(page, from.origin, allow);
      if (init) await page.addInitScript(init);
      if (path !== null) await page.goto(from.url + path, { waitUntil: "commit" });
      return page;
    },
  };

  let failure;
  const timer = new AbortController();
  const timeout = sleep(TEST_TIMEOUT, undefined, { signal: timer.signal }).then(() => {
    throw new Error(`It took more than ${TEST_TIMEOUT / 1000} s.`);
  });
  try {
    await Promise.race([fn(tools), timeout]);
    for (const page of pages) page.assertClean();
  } catch (error) {
    failure = error;
    for (const [index, page] of pages.entries()) {
      await saveScreenshot(page, `FAILED-${name}-${index}`).catch(() => {});
    }
  }
  timer.abort();
  timeout.catch(() => {});
  await Promise.all(pages.map((page) => page.context().close()));
  await caching?.close();
  for (const served of sites) served.close();

  const time = `(${Math.round(performance.now() - began)} ms)`;
  if (failure instanceof Skipped) {
    console.log(`skipped ${name}: ${failure.message}`);
    return "skipped";
  }
  console.log(failure ? `not ok  ${name} ${time}` : `ok      ${name} ${time}`);
  if (failure) console.log((failure.stack ?? String(failure)).replace(/^/gm, "        "));
  return failure ? "failed" : "passed";
}
