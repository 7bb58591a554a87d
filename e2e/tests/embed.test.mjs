// The page inside another page, and on a projector.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { run as runModule } from "../../package/run.mjs";
import { axe, cases, DIST, shot, test } from "../support/harness.mjs";
import { inspector } from "../support/accessibility.mjs";
import { link } from "../support/links.mjs";
import {
  badge,
  becomes,
  caption,
  card,
  clock,
  eventually,
  header,
  isPlaying,
  menu,
  must,
  open,
  run,
  scenario,
  step,
  tab,
} from "../support/page.mjs";
import { faultsOfSight } from "../support/sight.mjs";

const MOMENT = link("first-rumor", 4, "5s", 8002, ["2s freeze grace"]);

test("embed: the address chooses the parts, and axe finds nothing", async ({ newPage }) => {
  const isShown = async (page, parts) =>
    Object.fromEntries(
      await Promise.all(parts.map(async (part) => [part, await page.locator(`.${part}`).first().isVisible()])),
    );
  for (const [query, parts] of [
    [
      "embed=1&view=picture&controls=none",
      { header: false, inspector: false, command: false, transport: false, picture: true, cards: false },
    ],
    [
      "embed=1&controls=all",
      { header: false, inspector: false, command: true, transport: true, picture: true, cards: true },
    ],
  ]) {
    const page = await open(newPage, { path: `?${query}#${MOMENT}`, viewport: { width: 800, height: 500 } });
    await becomes(() => page.locator(".card.frozen, .node.frozen").first().isVisible(), true);
    assert.deepEqual(await isShown(page, Object.keys(parts)), parts, query);
    const look = inspector(page);
    await look(query);
    look.verdict();

    // Without the room's toolbar, the picture has its own menu.
    const tools = (await menu(page, "Picture")).getByRole("button");
    assert.deepEqual(
      await tools.evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent)),
      ["Zoom out", "Whole picture", "Zoom in", "Show the rules"],
      query,
    );
  }
});

test("embed: it stores nothing, and reports a wrong option", async ({ newPage }) => {
  const kept = JSON.stringify({ version: 1, link: "w1.x.y" });
  const page = await open(newPage, {
    path: "?embed=1&view=cinema",
    init: `localStorage.setItem("watercooler.run", ${JSON.stringify(kept)});`,
  });
  assert.match(await caption(page), /view=cinema in the address should be/i);
  assert.equal(await page.getByRole("button", { name: /^Go on with/ }).count(), 0);
  await step(page, "Step one round");
  await becomes(() => clock(page), "6.000 s");
  await eventually(() => assert.match(new URL(page.url()).hash, /^#w3\./));
  assert.equal(await page.evaluate(() => localStorage.getItem("watercooler.run")), kept);
});

test("embed: it works in a small sandboxed frame", async ({ newPage, serve }) => {
  const [width, height, query] = [320, 240, "embed=1&view=cards&controls=all"];
  // A sandboxed frame has no origin, so the server must allow other origins, as hosts of static pages do.
  const site = await serve([{ match: /./, headers: { "access-control-allow-origin": "*" } }]);
  const page = await newPage({ site, path: null, viewport: { width: 1000, height: 700 } });
  await page.route(`${site.origin}/embedding`, (route) =>
    route.fulfill({
      contentType: "text/html",
      body:
        `<!doctype html><title>x</title><iframe sandbox="allow-scripts" src="${site.url}?${query}#${MOMENT}" ` +
        `width="${width}" height="${height}" title="embedded" style="border: 0"></iframe>`,
    }),
  );
  await page.goto(`${site.origin}/embedding`);
  const frame = page.frameLocator("iframe");
  await frame.locator(".transport").waitFor();
  const spoken = () => frame.locator("#scrubber").getAttribute("aria-valuetext");
  await becomes(spoken, "5.0 s, live");
  await frame.getByRole("button", { name: "Step one event back", exact: true }).click();
  await becomes(spoken, /^[\d.]+ s of 5\.0 s$/);
  await frame.locator("#scrubber").press("End");
  await becomes(spoken, "5.0 s, live");
  await frame.getByRole("button", { name: "Play", exact: true }).click();
  await eventually(async () => assert.ok(Number.parseFloat(await spoken()) > 5.2));
  await frame.getByRole("button", { name: "Pause", exact: true }).click();
  await becomes(() => frame.getByRole("button", { name: "Play", exact: true }).count(), 1);
  await shot(page, "embed-frame");
  assert.deepEqual(await faultsOfSight(page.frames()[1]), []);
  assert.equal(await frame.locator("html").evaluate((root) => root.scrollHeight), height);
  const stage = await frame.locator(".stage").boundingBox();
  assert.ok(stage.width > width * 0.9 && stage.height >= height * 0.25, JSON.stringify(stage));
});

test("embed: the module runs a room from a site that is given by its path", async ({ newPage, serve }) => {
  const module = readFileSync(new URL("../../package/run.mjs", import.meta.url), "utf8");
  const site = await serve([
    { match: /manual\.html$/, body: "<!doctype html><title>x</title><link rel='icon' href='data:,' />" },
    { match: /offline\.js$/, body: module },
  ]);
  const page = await newPage({ site, path: null });
  await page.goto(`${site.url}manual.html`);
  const { pathname } = new URL(site.url);
  for (const path of [pathname, pathname.slice(0, -1), "./", site.url]) {
    const nodes = await page.evaluate(async (site) => {
      const { run } = await import("./offline.js");
      return (await run("new 12\nrun until converged", { site })).nodes;
    }, path);
    assert.equal(nodes, 12, path);
  }
});

test("embed: in Node.js, simultaneous calls of the module each return their own run", async () => {
  const runs = [3, 5, 8].map((count) => runModule(`new ${count}\nrun 1s`, { site: pathToFileURL(DIST) }));
  const counts = (await Promise.all(runs)).map(({ nodes }) => nodes);
  assert.deepEqual(counts, [3, 5, 8]);
});

test("embed: a host page hears of the run and gives commands", async ({ newPage, serve }) => {
  const site = await serve();
  // A server of its own, which has these texts in place of two of the site's files: Chromium gives fulfilled routes no
  // access to local ones.
  const body = `<!doctype html><title>x</title><link rel="icon" href="data:," /><script type="module" src="offline.js"></script>
    <water-cooler src="${site.url}" scenario="new 4; partition 8001,8002 | 8003,8004" view="picture" theme="dark" autoplay></water-cooler>`;
  const element = readFileSync(new URL("../../package/element.mjs", import.meta.url), "utf8");
  const host = await serve([
    { match: /\/$/, body },
    { match: /offline\.js$/, body: element },
  ]);
  const init = () => {
    window.heard = [];
    for (const type of ["ready", "moment", "finished", "resize"]) {
      document.addEventListener(type, ({ detail }) => window.heard.push([type, detail]), true);
    }
  };
  const page = await newPage({ site: host, init, allow: [new RegExp(`^${site.origin}/`)] });
  const last = (type) => page.evaluate((type) => window.heard.findLast(([other]) => other === type)?.[1], type);
  await eventually(async () => assert.ok((await last("moment"))?.time > 2, "it plays by itself"));
  const [{ agreement, messages }, { width, height }] = [await last("moment"), await last("resize")];
  assert.ok(agreement <= 0.5 && messages > 0, `${agreement} with ${messages} messages`);
  assert.ok(width > 500 && height > 300, `${width} x ${height}`);
  assert.equal(await last("finished"), undefined, "the room is split");
  assert.equal(await page.frameLocator("iframe").locator("html").getAttribute("data-theme"), "dark");

  // Only messages with commands count, and only those from an allowed origin.
  const frame = page.frames()[1];
  await page.evaluate((origin) => {
    for (const message of ["heal", { tell: 1 }, { tell: ["heal"] }, null])
      document.querySelector("iframe").contentWindow.postMessage(message, origin);
  }, site.origin);
  await frame.evaluate(() => postMessage({ tell: "heal" }));
  const { time } = await last("moment");
  await eventually(async () => assert.ok((await last("moment")).time > time + 1));
  assert.ok((await last("moment")).agreement <= 0.5);

  await page.evaluate(() => document.querySelector("water-cooler").tell("heal"));
  await eventually(async () => assert.equal((await last("finished"))?.agreement, 1));
});

test("embed: the module runs a room from another origin, or says what that must send", async ({ newPage, serve }) => {
  const module = readFileSync(new URL("../../package/run.mjs", import.meta.url), "utf8");
  const host = await serve([
    { match: /\/$/, body: "<!doctype html><title>x</title><link rel='icon' href='data:,' />" },
    { match: /offline\.js$/, body: module },
  ]);
  const page = await newPage({ site: host, allow: [/./] });
  const runAt = ({ url }) => page.evaluate(async (site) => (await import("./offline.js")).run("new 12", { site }), url);
  const open = await serve([{ match: /./, headers: { "access-control-allow-origin": "*" } }]);
  assert.equal((await runAt(open)).nodes, 12);
  await assert.rejects(runAt(await serve()), /could not be read.*Access-Control-Allow-Origin/);
});

// ---- In a course page ----

/**
 * Opens a long page with the focus in a field and a frame far below it. `heard` has the frame's messages. Both have one origin, because
 * Chromium itself keeps other frames from taking the focus.
 */
async function course({ newPage, serve }, query) {
  const body = `<!doctype html><title>Week 3</title><link rel="icon" href="data:," />
    <script>heard = []; onmessage = ({ data }) => heard.push(data);</script>
    <textarea></textarea><script>document.querySelector("textarea").focus();</script><div style="height: 2500px"></div>
    <iframe src="./?${query}" width="900" height="560"></iframe>`;
  const page = await newPage({ site: await serve([{ match: /manual\.html$/, body }]), path: "manual.html" });
  const frame = page.frameLocator("iframe");
  await frame.locator("#app > .app").waitFor({ state: "attached" });
  await frame.locator("#loading").waitFor({ state: "detached" });
  const heard = (name) => page.evaluate((name) => window.heard.filter((data) => data.watercooler === name), name);
  return { page, frame, heard };
}

/** Returns the host's focus and scroll position, after the timers by which the frame moves its focus. */
async function hostState(page) {
  await page.frames()[1].evaluate(async () => {
    for (let turn = 0; turn < 5; turn += 1) await new Promise((later) => setTimeout(later));
  });
  return page.evaluate(() => [document.activeElement.localName, scrollY]);
}

/** For each documented parameter, a query with it and what the frame then shows. */
const IN_A_FRAME = [
  ["embed=1&explore&controls=all&view=cards&theme=dark&seen=e30", "[data-theme=dark] #command-input"],
  ["embed=1&scenario=a-flood&view=lanes&autoplay=1", "[aria-label=Pause]"],
  ["embed=1&present=1&view=compare&remote=host&host=https://example.org", "[data-room=projector] .what-if-stage"],
  ["embed=1&lesson=ttl", ".app.lesson"],
  ["embed=1&lesson=ttl,swim", ".app.lesson"],
  ["embed=1&lesson=bridge&room=2&moves=", ".app.puzzle"],
  ["embed=1&check", "text=Is my setting safe?"],
  ["embed=1&experiments=sweep", "#vary"],
  ["embed=1&crowd&book=Kim", "text=Kim"],
  ["crowd", "text=A rumor among 100,000"],
  ["learn", "main[aria-label=Learn]"],
  ["write", "code-editor .cm-content"],
];

test("embed: each documented parameter is tested in a frame", () => {
  const manual = readFileSync(new URL("../../docs/embed.md", import.meta.url), "utf8");
  const [, table] = /## Parameters([^]*?)\n## /.exec(manual);
  const documented = Array.from(table.matchAll(/^\| `(\w+)`/gm), ([, name]) => name);
  const tested = IN_A_FRAME.flatMap(([query]) => [...new URLSearchParams(query).keys()]);
  assert.deepEqual(new Set(tested), new Set(documented));
});

/** The room, a lesson, and the places that have a field to focus. */
const MAIN_FRAMES = IN_A_FRAME.filter(([query]) => /explore|lesson=ttl,|check|write/.test(query));

for (const [query, shown] of cases(MAIN_FRAMES, IN_A_FRAME)) {
  test(`embed: ${query} works in a frame, and leaves the focus alone`, async (tools) => {
    const { page, frame, heard } = await course(tools, query);
    await frame.locator(shown).first().waitFor({ state: "attached" });
    if (query.includes("embed")) {
      await eventually(async () => assert.ok((await heard("resize"))[0]?.height >= 500));
      assert.equal((await heard("ready")).length, 1);
      assert.ok((await heard("moment")).length > 0);
    }
    assert.deepEqual(await hostState(page), ["textarea", 0]);
  });
}

test("embed: a lesson tells its host how it goes on", async (tools) => {
  const { frame, heard } = await course(tools, "embed=1&lesson=ttl");
  await frame.getByRole("button", { name: "Start", exact: true }).click();
  await eventually(async () => assert.ok((await heard("moment")).at(-1).messages > 0));
});

test("embed: a frame does not take the focus back when its focused button goes", async (tools) => {
  const { page, frame } = await course(tools, "embed=1&view=cards#new ada; new grace");
  await card(frame, "grace")
    .getByRole("button", { name: /^Freeze/ })
    .focus();
  await page.locator("textarea").click();
  await page.frames()[1].evaluate(() => dispatchEvent(new CustomEvent("told", { detail: "remove grace" })));
  await card(frame, "grace").waitFor({ state: "detached" });
  assert.deepEqual(await hostState(page), ["textarea", 0]);
});

test("embed: with remote=host, a clicker's keys go to the slides", async (tools) => {
  for (const [query, keys, time] of [
    ["remote=host", ["PageDown"], /^0\.0 s/],
    ["", [], /^[1-9]/],
  ]) {
    const { page, frame, heard } = await course(tools, `embed=1&present=1&${query}`);
    await frame.locator(".narration").click({ position: { x: 5, y: 5 } });
    await page.keyboard.press("PageDown");
    await becomes(async () => (await heard("key")).map(({ key }) => key), keys);
    await becomes(() => frame.locator("#scrubber").getAttribute("aria-valuetext"), time);
  }
});

// ---- On a projector ----

/** Returns the texts that are too small for a projector. */
const smallTexts = (page, least) =>
  page.evaluate((size) => {
    const found = new Map();
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    for (let text = walker.nextNode(); text; text = walker.nextNode()) {
      const element = text.parentElement;
      if (
        !text.data.trim() ||
        !element.checkVisibility() ||
        // A title shrinks a little before it is cut.
        element.closest("[style*='--title-scale'] .title") ||
        element.closest(
          "title, script, .unseen, .skip, [role=status], #loading, dialog:not([open]), details:not([open]) > :not(summary)",
        )
      )
        continue;
      const { width, height } = element.getBoundingClientRect();
      const px = Number.parseFloat(getComputedStyle(element).fontSize);
      if (width > 1 && height > 1 && px < size - 0.05)
        found.set(
          `${element.localName}.${element.getAttribute("class") ?? ""} ${px.toFixed(1)}`,
          text.data.trim().slice(0, 20),
        );
    }
    return [...found].map(([what, says]) => `${what}: ${says}`);
  }, least);

test("present: text is large, whole and light at 1280 x 720", async ({ newPage }) => {
  const page = await open(newPage, { path: "?present=1", colorScheme: "dark" });
  assert.equal(await page.locator("html").getAttribute("data-theme"), "light", "projectors wash dark colours out");
  assert.equal(await page.locator(".inspector").count(), 0);
  const look = async (when) => {
    await shot(page, `present-${when}`);
    assert.deepEqual(await faultsOfSight(page), [], when);
    // At least a fortieth of the picture's height.
    assert.deepEqual(await smallTexts(page, 18), [], when);
    const low = await page
      .locator(".transport .buttons button:visible, .transport .buttons summary:visible")
      .evaluateAll((all) =>
        all
          .map((one) => [one.ariaLabel ?? one.textContent, one.getBoundingClientRect()])
          .filter(([, { height, width }]) => height < 40 || width < 32)
          .map(([name, { width, height }]) => `${name} ${width} x ${height}`),
      );
    assert.deepEqual(low, [], when);
    const { height } = await page.locator(".stage").boundingBox();
    assert.ok(height >= 250, `the stage is ${height} high`);
  };
  await look("five at the start");
  for (const title of cases(["Fifty people"], ["First rumor", "Fifty people"])) {
    if (title !== "First rumor") await scenario(page, title);
    await run(page, "9s");
    await must(page, "freeze 8002");
    await page.locator("#scrubber").fill("300");
    await becomes(() => badge(page), "REPLAY");
    await look(`${title} later`);
  }
  assert.deepEqual((await axe(page)).violations, []);
});

test("present: a remote control goes from mark to mark, plays, and shows the code", async ({ newPage }) => {
  const page = await open(newPage);
  const room = () => page.locator("html").getAttribute("data-room");
  assert.equal(await room(), "desk");
  await tab(page, "Run");
  await page.locator("#stage").focus();
  await page.keyboard.press("PageDown");
  await header(page, "Present");
  await becomes(room, "projector");
  await becomes(() => page.locator(".inspector").count(), 0);
  assert.equal(await clock(page), "0.000 s", "elsewhere these keys are the browser's");
  await must(page, "at 2s freeze ada");
  await must(page, "at 4s thaw ada");
  await page.locator("#stage").focus();
  await page.keyboard.press("PageDown");
  await becomes(() => clock(page), "2.000 s");
  await page.keyboard.press("PageDown");
  await becomes(() => clock(page), "4.000 s");
  await page.keyboard.press("PageUp");
  await becomes(() => clock(page), "2.000 s");
  await becomes(() => badge(page), "REPLAY");
  await page.keyboard.press("F5");
  await becomes(() => isPlaying(page), true);
  await page.keyboard.press("b");
  await becomes(() => isPlaying(page), false);
  // The whole code is visible and fills most of the screen, even below the warning about a local address.
  const box = await page.getByRole("img", { name: "The link as a QR code" }).boundingBox();
  const { width, height } = page.viewportSize();
  assert.ok(
    box.y >= 0 && box.y + box.height <= height && box.x >= 0 && box.x + box.width <= width,
    JSON.stringify(box),
  );
  assert.ok(box.height >= 0.6 * height, `${box.height} of ${height}`);
  await page.keyboard.press("b");
  await becomes(() => page.getByRole("img", { name: "The link as a QR code" }).count(), 0);
  await page.keyboard.press("p");
  await becomes(room, "desk");
  await header(page, "Present");
  await becomes(room, "projector");
});

test("embed: a sandbox without forms takes commands, also in Safari 16.4", async ({ newPage, serve }) => {
  const body =
    `<!doctype html><title>a course</title><link rel="icon" href="data:,">` +
    `<iframe sandbox="allow-scripts allow-same-origin" width="1200" height="650" ` +
    `src="./?embed=1&controls=all&host=https://example.org&host=https://"></iframe>`;
  const init = () => {
    delete URL.canParse;
    addEventListener("message", ({ data }) => (window.isReady ||= data.watercooler === "ready"));
  };
  const site = await serve([{ match: /index\.html$/, body }]);
  // The browser warns because this course has the frame's origin.
  const page = await newPage({ site, path: "index.html", init, allow: [/can escape its sandboxing/] });
  await page.waitForFunction(() => window.isReady);

  const frame = page.frameLocator("iframe");
  await frame.locator("#command-input").fill("freeze ada");
  await frame.locator("#command-input").press("Enter");
  await frame.locator(".card.frozen").waitFor();
});

test("embed: the address chooses the view of its commands, also without a frame", async ({ newPage }) => {
  const page = await newPage({ path: "?view=matrix#new 12" });
  await page.getByText("opened the link").first().waitFor();
  await page.locator(".matrix-stage").waitFor();
});
