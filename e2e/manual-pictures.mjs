// `make pictures`: takes the pictures of the manual from the built site. An argument picks them by name.
//
// The pictures of the tour follow its links and its instructions, and look for what it promises: if the tour is no longer true, this fails.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { launch, serve, WAIT_TIMEOUT } from "./support/harness.mjs";
import { button, card, playButton, rest, seek } from "./support/page.mjs";

const DOCS = new URL("../docs/", import.meta.url);
const QUALITY = 60;
const FILM = { frames: 56, frameMs: 250, quality: 30, bytesMax: 1_000_000 };
/** The live figures whose stills are screenshots. The tests of src/page/essay/crowd.rs draw the others. */
const LIVE_FIGURES = ["close-flooding", "close-rumor", "close-anti-entropy", "close-swim", "race"];
const TOUR = readFileSync(new URL("tour.md", DOCS), "utf8");
const CONSUL = 'datacenter = "dc1"\n\ngossip_lan {\n  probe_interval = "700ms"\n  suspicion_mult = 3\n}\n';

/** Returns the address of a stop of the tour, by the label of its link. */
const stop = (label) => TOUR.match(new RegExp(`^\\[${label}\\]: http://[^/]+/(.*)$`, "m"))[1];
const editor = (page) => page.locator(".cm-content").waitFor();

/** Stops the page's clock, which then moves only in `pass`. That makes a picture the same on every machine. */
const hold = async (page) => page.clock.pauseAt(await page.evaluate(() => Date.now() + 5000));
const pass = (page, seconds) => page.clock.runFor(seconds * 1000);

/** Presses a button while the clock is held, and lets some seconds pass. */
async function press(page, target, seconds) {
  await target.dispatchEvent("click");
  await pass(page, seconds);
}

async function play(page, seconds) {
  await hold(page);
  await press(page, playButton(page), seconds);
}

const field = (page, label) => page.getByRole("form", { name: "Add a node" }).getByLabel(label);

/** The classic exercise: what is done before some frames of the README's film. */
const EXERCISE = {
  8: (page) => page.locator(".name-node > summary").dispatchEvent("click"),
  10: (page) => field(page, "Name").fill("jimmy"),
  12: (page) => field(page, "Port").fill("81"),
  14: (page) => field(page, "Favourite book").fill("The Great Gatsby"),
  17: (page) => field(page, "Favourite book").press("Enter"),
  36: (page) => button(page, "Freeze edsger").dispatchEvent("click"),
  46: (page) => button(page, "Kill barbara").dispatchEvent("click"),
};

/** Each picture: the address, what is done there, a text that it has to show, and the window if it is not the usual one. */
const PICTURES = {
  playground: { path: stop("watch"), act: (page) => play(page, 4.6), shows: "not heard yet" },
  moving: { path: stop("watch"), act: (page) => play(page, 1.4), save: (page, file) => film(page, file, EXERCISE) },
  message: {
    path: stop("watch"),
    async act(page) {
      await play(page, 4.6);
      await press(page, card(page, "grace").locator(".tone-new button").first(), 0.1);
    },
    shows: "stored the news",
  },
  frozen: {
    path: stop("break"),
    async act(page) {
      await play(page, 0.2);
      await press(page, button(page, "Freeze edsger"), 0.3);
      await card(page, "ada").locator(".changes").click();
      await press(page, button(page, "A random title"), 7);
    },
    shows: "Edsger is frozen",
  },
  compare: {
    path: stop("back"),
    async act(page) {
      await seek(page, 500);
      await rest(page);
      await button(page, "Thaw edsger").click();
      await play(page, 8);
      await press(page, playButton(page), 0.2);
      await press(page, button(page, "What if"), 12);
    },
    shows: "What if: run A",
  },
  puzzle: { path: stop("puzzle"), act: (page) => page.locator("#disc-8003").click(), shows: "2 moves left" },
  sixty: { path: stop("sixty"), act: (page) => play(page, 3.2), shows: "of 60" },
  swim: {
    path: stop("swim").replace("&autoplay=1", ""),
    async act(page) {
      for (let step = 0; step < 5; step += 1) await page.keyboard.press(".");
    },
    shows: "Edsger answers",
  },
  write: {
    path: stop("write"),
    act: (page) => editor(page).then(() => play(page, 5)),
    shows: "Everyone knows everything",
  },
  bug: {
    path: stop("write"),
    async act(page) {
      await button(page, "Find a bug").click();
      await page.locator(".sentences [aria-current]").first().waitFor();
      await rest(page);
    },
    shows: "Its own row is overwritten",
  },
  exercise: { path: "?write", act: (page) => editor(page).then(() => rest(page)) },
  check: {
    path: "?check",
    async act(page) {
      for (const [name, value] of Object.entries({ Nodes: "5", "Longest pause": "5" })) {
        await page.getByRole("textbox", { name }).fill(value);
        await page.keyboard.press("Enter");
      }
      await page.getByLabel("Configuration", { exact: true }).fill(CONSUL);
      await page.locator(".check-change").waitFor();
      await page.getByLabel("Configuration", { exact: true }).blur();
      await rest(page);
    },
    shows: "Not safe",
  },
  lesson: { path: "?lesson=ttl" },
  phone: { path: stop("watch"), act: (page) => play(page, 4.6), viewport: { width: 390, height: 720 } },
  ...Object.fromEntries(LIVE_FIGURES.map((name) => [`gossip-${name}`, stillOf(name)])),
};

/** Returns the picture that stands for a live figure of "How gossip works", without its controls. */
function stillOf(name) {
  const figure = (page) => page.locator(`[data-figure="gossip-${name}"] .figure-parts`);
  return {
    path: "manual-gossip.html",
    reducedMotion: "reduce",
    async act(page) {
      await figure(page).scrollIntoViewIfNeeded();
      await figure(page).locator(".figure-drawing, .race-lane:nth-child(5)").waitFor();
    },
    async save(page, file) {
      const { x, y, width } = await figure(page).boundingBox();
      const height = (await figure(page).locator(".figure-buttons").boundingBox()).y - y;
      await still(page, file, { x, y: y + (await page.evaluate(() => scrollY)), width, height, scale: 1 });
    },
  };
}

/** Playwright itself writes no WebP, which is a third of the size of a PNG. */
async function still(page, file, clip) {
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: QUALITY, clip });
  writeFileSync(file, data, "base64");
}

/** Saves the next seconds as an animated picture. `steps` has what is done before a frame, by its index. */
async function film(page, file, steps) {
  const folder = mkdtempSync(join(tmpdir(), "watercooler-film-"));
  const frames = Array.from({ length: FILM.frames }, (_, index) => join(folder, `${index}.png`));
  for (const [index, path] of frames.entries()) {
    await steps[index]?.(page);
    await pass(page, FILM.frameMs / 1000);
    await page.screenshot({ path, animations: "disabled" });
  }
  const options = ["-min_size", "-lossy", "-q", FILM.quality, "-m", 6, "-d", FILM.frameMs].map(String);
  execFileSync("img2webp", [...options, ...frames.slice(0, -1), "-d", "2000", frames.at(-1), "-o", file]);
  rmSync(folder, { recursive: true });
  if (statSync(file).size > FILM.bytesMax)
    throw new Error(`${file} has more than ${FILM.bytesMax} bytes: take fewer frames.`);
}

async function take(browser, site, name, { path, act, shows, save = still, ...options }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block", ...options });
  page.setDefaultTimeout(WAIT_TIMEOUT);
  await page.clock.install();
  await page.goto(site.url + path);
  await page.locator("#loading").waitFor({ state: "detached" });
  await page.evaluate(() => document.fonts.ready);
  await rest(page);
  await act?.(page);
  if (shows) await page.getByText(shows).filter({ visible: true }).first().waitFor();
  await page.mouse.move(0, 0);
  await save(page, fileURLToPath(new URL(`pictures/${name}.webp`, DOCS)));
  console.log(`docs/pictures/${name}.webp`);
  await page.close();
}

const wanted = process.argv.slice(2);
const [site, browser] = await Promise.all([serve(), launch()]);
try {
  for (const [name, picture] of Object.entries(PICTURES)) {
    if (wanted.length === 0 || wanted.some((word) => name.includes(word))) await take(browser, site, name, picture);
  }
} finally {
  await browser.close();
  site.close();
}
