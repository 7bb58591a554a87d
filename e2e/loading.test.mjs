// Loading: the page during the download, and its messages if the app cannot start.

import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { basename } from "node:path";
import { axe, shot, test } from "./harness.mjs";
import { becomes, button, caption, cards, go, isPlaying, playButton, view } from "./page.mjs";

/** An address without the first picture (see first-picture.test.mjs). */
const PLAIN = "?view=both";
const WASM = /\.wasm$/;
const SCENARIOS = new URL("../scenarios/", import.meta.url);
const GLUE = /watercooler-[^/]*\.js$/;

/** Returns a promise, and the function that fulfils it. */
function gate() {
  let open;
  const promise = new Promise((resolve) => (open = resolve));
  return { promise, open };
}

const mounted = async (page) => {
  await page.locator("#app > .app").waitFor();
  assert.equal(await page.locator("#loading, #first").count(), 0);
};

test("loading: a title, a sentence and a progress bar appear meanwhile", async ({ newPage, serve }) => {
  const rest = gate();
  const site = await serve([{ match: WASM, pause: rest.promise }]);
  const page = await newPage({ site, path: PLAIN, allow: [/inline/i] });
  await page.locator("#loading").getByRole("heading", { name: "Watercooler" }).waitFor();
  await page.waitForFunction(() => {
    const bar = document.querySelector("#loading progress");
    return bar?.hasAttribute("value") && bar.value > 0.4 && bar.value < 0.6;
  });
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

test("loading: a link shows its room meanwhile", async ({ newPage, serve }) => {
  const wasm = gate();
  const site = await serve([{ match: WASM, gzip: true, pause: wasm.promise }]);
  const link = (text) => `#w2.${Buffer.from(text).toString("base64url")}.0`;
  const page = await newPage({ site, path: link("fifty-people 0a1b2c3d\n82\n-\n-\n-") });
  const words = page.locator("#loading p").first();
  await becomes(() => words.innerText(), "Opening “Fifty people”.");
  await becomes(() => page.locator("#loading .disc").count(), 50);
  assert.equal(
    await page.getByRole("progressbar").getAttribute("value"),
    null,
    "the progress of a compressed download is unknown",
  );
  await shot(page, "loading-link");
  // Other links, checked without opening a page for each.
  const says = (hash) =>
    page.evaluate((hash) => {
      location.hash = hash;
      window.announce();
      return document.querySelector("#loading p").textContent;
    }, hash);
  const files = (await readdir(SCENARIOS, { recursive: true })).filter((name) => name.endsWith(".txt"));
  assert.ok(files.length > 20);
  for (const file of files) {
    const [title] = (await readFile(new URL(file, SCENARIOS), "utf8")).split("\n");
    const slug = basename(file, ".txt");
    assert.equal(await says(link(`${slug} 0a1b2c3d\n82`)), `Opening “${title.replace("# ", "")}”.`);
  }
  for (const hash of [link("-\n82\n-\n-\n-\n0s new jos\u00e9"), link("<b>no</b> \n"), "#w2.a.0"])
    assert.equal(await says(hash), "Opening a run that was shared.");
  wasm.open();
});

// ---- The second part of the app, which loads later ----

const REST = /_rest\.wasm$/;

/** Returns the elements and attributes with missing texts. Texts that load later are zero bytes until then. */
const missing = (page) =>
  page.evaluate(() => {
    const attributes = [...document.querySelectorAll("#app *")].flatMap(({ tagName, attributes }) =>
      [...attributes].map(({ name, value }) => [`${tagName} ${name}`, value]),
    );
    return [...attributes, ["text", document.body.textContent]]
      .filter(([, value]) => value.includes("\0"))
      .map(([what]) => what);
  });

const VISITORS = {
  "at a desktop": { viewport: { width: 1280, height: 720 } },
  "with a phone, dark mode and reduced motion": {
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
    deviceScaleFactor: 3,
    colorScheme: "dark",
    reducedMotion: "reduce",
  },
};

for (const [who, options] of Object.entries(VISITORS)) {
  test(`loading: a first visitor ${who} watches gossip and adds a node without the rest of the app`, async ({
    newPage,
    serve,
  }) => {
    const rest = gate();
    const site = await serve([{ match: REST, hold: rest.promise }]);
    const page = await newPage({ site, ...options });
    const asked = [];
    page.on("request", (request) => request.resourceType() === "xhr" && asked.push(request.url()));
    await mounted(page);
    const { x, y, width, height } = await page.locator(".picture-room").first().boundingBox();
    await page.mouse.move(x, y);
    await page.mouse.move(x + width, y + height, { steps: 20 });
    if (options.reducedMotion) await playButton(page).click();
    await becomes(() => caption(page), /So far|heard|knows everything/);
    await button(page, "Add node").click();
    await becomes(() => cards(page).count(), 6);
    assert.deepEqual(asked, [], "nothing else was requested");
    assert.deepEqual(await missing(page), [], "no text is missing");
    rest.open();
    await page.locator(".in-a-moment").waitFor({ state: "detached" });
    await view(page, "Tree");
  });
}

/** What a student does first, by the address in the QR code. */
const CLASSES = {
  async "?lesson=ttl"(page) {
    await button(page, "12").tap();
    await page.locator(".lesson-verdict, .lesson-panel.playing").first().waitFor();
  },
  async "?lesson=narrow"(page) {
    for (const port of [8006, 8007]) {
      const { x, y, width, height } = await page.locator(`#disc-${port} .disc`).boundingBox();
      await page.touchscreen.tap(x + width / 2, y + height / 2);
      await button(page.locator(".thing-actions"), "Freeze").tap();
    }
    await button(page, "Play to the end").tap();
    await page.locator(".puzzle-caption.won").waitFor();
  },
  async "?lesson=the-slow-accuser,bridge"(page) {
    await button(page, "Start").tap();
    await page.getByText("Katherine needs 400 ms").first().waitFor();
  },
  async "?scenario=ping-ask-suspect"(page) {
    await playButton(page).tap();
    await becomes(() => caption(page), /Rule 2/);
  },
};

test("loading: a phone plays a lesson, a puzzle and a protocol without the rest of the app", async ({
  newPage,
  serve,
}) => {
  for (const [path, use] of Object.entries(CLASSES)) {
    const rest = gate();
    const site = await serve([{ match: REST, hold: rest.promise }]);
    // A missing function is then an error, instead of a wait.
    const init = () => delete window.XMLHttpRequest;
    const page = await newPage({
      site,
      path,
      init,
      viewport: { width: 390, height: 844 },
      hasTouch: true,
      isMobile: true,
    });
    await mounted(page);
    await use(page);
    assert.deepEqual(await missing(page), [], path);

    rest.open();
    await page.locator(".in-a-moment").waitFor({ state: "detached" });
    // A plan's menu takes the place of the links.
    if (!path.includes(",")) {
      await go(page, "Learn");
      await page.locator(".gallery").first().waitFor();
    }
    await page.close();
  }
});

/** A link to “Fifty people” with a dead node. scripts/sent.txt has no link with this seed. */
const LINK = "w2.ZmlmdHktcGVvcGxlIDZhMGNiNzNmCjMKOHMKODAwMgo4cwo0cyBraWxsIDgwMDM.c0b23fd3";

/** A link to the end of “First rumor”. */
const END = "w2.Zmlyc3QtcnVtb3IgN2RlZWFlMjUKMQo3LjE2NzI2OXMKLQo3LjE2NzI2OXM.d227c590";

/** Counts the cards at the moment when the app becomes visible. */
function noteFirstSight() {
  new MutationObserver((_, watcher) => {
    if (!document.querySelector("#app > .app") || document.querySelector("#first, #loading")) return;
    watcher.disconnect();
    window.seen = document.querySelectorAll("#app .card:not(.full)").length;
  }).observe(document, { childList: true, subtree: true });
}

test("loading: a link opens without the rest of the app, with its room drawn at once", async ({ newPage, serve }) => {
  const rest = gate();
  const site = await serve([{ match: REST, hold: rest.promise }]);
  const page = await newPage({ site, path: null, init: noteFirstSight });
  const asked = [];
  page.on("request", (request) => request.resourceType() === "xhr" && asked.push(request.url()));
  await page.goto(`${site.url}#${LINK}`);
  await becomes(() => caption(page), /The recording ends here/);
  assert.deepEqual(await page.evaluate(() => window.seen), 50);
  assert.deepEqual(asked, [], "nothing else was requested");
  assert.deepEqual(await missing(page), [], "no text is missing");
  rest.open();
});

test("loading: clicks wait for the rest of the app while gossip goes on", async ({ newPage, serve }) => {
  const rest = gate();
  const site = await serve([{ match: REST, hold: rest.promise }]);
  const page = await newPage({ site, path: `#${END}` });
  await mounted(page);
  await playButton(page).click();
  await button(page, "Spread").click();
  await playButton(page).click();
  await becomes(() => isPlaying(page), false, "time stops immediately");
  await playButton(page).click();
  assert.match(await page.locator(".in-a-moment").innerText(), /In a moment/);
  await page.keyboard.press("?");
  await becomes(() => caption(page), /So far|heard|knows everything/);
  await shot(page, "loading-in-a-moment");
  rest.open();
  await page.getByRole("dialog", { name: "Help" }).waitFor();
  await page.keyboard.press("Escape");
  await becomes(() => button(page, "Spread").getAttribute("aria-pressed"), "true");
  assert.equal(await page.locator(".in-a-moment").count(), 0);
});

test("loading: a failed download of the rest is reported, and the run is not lost", async ({ newPage, serve }) => {
  const faults = [{ match: REST, status: 503 }];
  const site = await serve(faults);
  const page = await newPage({ site, path: `#${END}`, allow: [/./] });
  await mounted(page);
  await playButton(page).click();
  await button(page, "Spread").click();
  await becomes(
    () => page.locator(".in-a-moment").innerText(),
    /could not be downloaded yet. Please check your connection/,
  );
  await becomes(() => caption(page), /So far|heard|knows everything/, "gossip goes on");
  assert.deepEqual((await axe(page)).violations, []);
  // An action that needs the second part stops the page.
  await page.locator("#scrubber").fill("0");
  const dialog = page.getByRole("alertdialog");
  assert.match(
    await dialog.innerText(),
    /could not be downloaded: please check your connection[^]*Reload with this run/,
  );
  faults.pop();
  await dialog.getByText("Reload with this run").click();
  await dialog.waitFor({ state: "detached" });
  await page.getByText("opened the link: First rumor").first().waitFor();
});

const FAILURES = [
  ["the program is missing", { match: WASM, status: 404 }, /could not be downloaded.*try again/],
  ["the connection breaks halfway", { match: WASM, cut: true }, /could not be downloaded.*try again/],
  ["its script is missing", { match: GLUE, status: 500 }, /could not be downloaded.*try again/],
  [
    "the server sends a page in the place of the program",
    { match: WASM, body: "<!doctype html>" },
    /could not be downloaded.*try again/,
  ],
  [
    "the browser cannot run the program",
    { match: WASM, body: Buffer.from("\0asm of a later time") },
    /seems to be too old.*update.*current/,
  ],
];

test("loading: a sentence says what to do if the app cannot start", async ({ newPage, serve }) => {
  for (const [what, rule, sentence] of FAILURES) {
    const page = await newPage({ site: await serve([rule]), allow: [/./] });
    assert.match(await page.getByRole("alert").innerText(), sentence, what);
    assert.equal(await page.locator("#first, progress").count(), 0, what);
    assert.ok(await page.getByRole("heading", { name: "Watercooler" }).isVisible(), what);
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
  await page.goto(new URL("../dist/index.html", import.meta.url).href);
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
