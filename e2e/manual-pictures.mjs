// `make pictures`: takes the pictures of the manual from the built site. An argument picks them by name.
//
// The pictures of the tour follow its links and its instructions, and wait for what it promises: if the page has changed, this fails.

import { mkdirSync, writeFileSync } from "node:fs";
import { launch, serve } from "./harness.mjs";
import { playButton } from "./page.mjs";

const FOLDER = new URL("../docs/pictures/", import.meta.url);
const QUALITY = 65;

/** Plays for some seconds and holds that frame. The page's clock moves only meanwhile, so a picture is the same on every machine. */
async function play(page, seconds) {
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 2000));
  await playButton(page).click();
  await page.clock.runFor(seconds * 1000);
}

/** Each picture: the address, what is done there, and the window if it is not the usual one. */
const PICTURES = {
  playground: { path: "?explore", act: (page) => play(page, 4.6) },
};

async function take(browser, site, name, { path, act, ...options }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: "block", ...options });
  await page.clock.install();
  await page.goto(site.url + path);
  await page.locator("#loading").waitFor({ state: "detached" });
  await page.evaluate(() => document.fonts.ready);
  await act?.(page);
  await page.mouse.move(0, 0);
  // Playwright itself writes no WebP, which is a third of the size of a PNG.
  const session = await page.context().newCDPSession(page);
  const { data } = await session.send("Page.captureScreenshot", { format: "webp", quality: QUALITY });
  writeFileSync(new URL(`${name}.webp`, FOLDER), data, "base64");
  console.log(`docs/pictures/${name}.webp`);
  await page.close();
}

const wanted = process.argv.slice(2);
const [site, browser] = await Promise.all([serve(), launch()]);
try {
  mkdirSync(FOLDER, { recursive: true });
  for (const [name, picture] of Object.entries(PICTURES)) {
    if (wanted.length === 0 || wanted.some((word) => name.includes(word))) await take(browser, site, name, picture);
  }
} finally {
  await browser.close();
  site.close();
}
