// Records the animation in the README: a first visit to the built page, on a clock that moves only between two screenshots.

import { writeFileSync } from "node:fs";
import gifenc from "gifenc";
import { PNG } from "pngjs";
import { launch, serve } from "./harness.mjs";

const FRAMES = 70;
const FRAME_MS = 100;
const viewport = { width: 1280, height: 720 };

const [site, browser] = await Promise.all([serve(), launch()]);
const page = await browser.newPage({ viewport });
await page.clock.install({ time: 0 });
await page.goto(`${site.url}?explore`);
await page.locator("#loading").waitFor({ state: "detached" });
await page.evaluate(() => document.fonts.ready);
await page.clock.pauseAt(60_000);
await page.keyboard.press("Space");

const frames = [];
while (frames.length < FRAMES) {
  await page.clock.runFor(FRAME_MS);
  frames.push(PNG.sync.read(await page.screenshot()).data);
}
await browser.close();
site.close();

// All frames share a palette. Its last entry is transparent, for the pixels that stay as they were.
const palette = gifenc.quantize(Uint8Array.from(Buffer.concat(frames.filter((_, at) => at % 10 === 9))), 255);
const transparentIndex = palette.length;
const gif = gifenc.GIFEncoder();
let before;
for (const frame of frames) {
  const pixels = gifenc.applyPalette(Uint8Array.from(frame), palette);
  const changed = pixels.map((colour, at) => (colour === before?.[at] ? transparentIndex : colour));
  const options = before ? { transparent: true, transparentIndex } : { palette: [...palette, [0, 0, 0]] };
  gif.writeFrame(changed, viewport.width, viewport.height, { ...options, delay: FRAME_MS, dispose: 1 });
  before = pixels;
}
gif.finish();
writeFileSync(new URL("../docs/playground.gif", import.meta.url), gif.bytes());
