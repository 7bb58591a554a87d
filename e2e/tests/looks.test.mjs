// Comparison of screenshots at fixed seeds and instants with the pictures in looks/.
//
// Both pictures are averaged over small blocks, and a block may match any neighbour of its counterpart. This ignores differences in
// font smoothing between machines. Differences are counted per window, not over the whole page, so that a single missing mark or label
// is noticed. `make looks` replaces the pictures with the current ones; check them before you commit them. Each test saves its
// screenshot in full size as out/look-NAME.png, and the differences as
// out/look-NAME-differs.png.
//
// With the flags of `launch` and `drawTextExactly`, Chromium and its headless shell draw text alike. A browser that still draws
// a sample of text differently skips the comparisons.

import assert from "node:assert/strict";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { cases, saveScreenshot, Skipped, test } from "../support/harness.mjs";
import {
  becomes,
  fastEmptyRoom,
  inspect,
  menu,
  must,
  open,
  rest,
  run,
  scenario,
  settled,
  view,
} from "../support/page.mjs";

const here = (path) => fileURLToPath(new URL(path, import.meta.url));

/** The width and height of a block in pixels. */
const BLOCK = 2;
/** The tolerance of a block's red, green and blue, of 255, beyond the range of its neighbours. */
const NEAR = 24;
/** The width and height of a window in blocks, and the number of different blocks that it may contain. */
const WINDOW = 8;
const UNEQUAL = 2;

const WIDE = { viewport: { width: 1280, height: 720 } };
const NARROW = { viewport: { width: 360, height: 740 } };
const LOOKS = [
  ["first-visit", { ...WIDE, path: "" }, async () => {}],
  ["first-visit-dark", { ...WIDE, path: "", colorScheme: "dark" }, async () => {}],
  ["first-visit-narrow", { ...NARROW, path: "" }, async () => {}],
  ["learn", { ...WIDE, path: "?learn" }, async () => {}],
  ["experiments", { ...WIDE, path: "?experiments" }, async () => {}],
  ["a-lesson", { ...WIDE, path: "?lesson=gossip" }, async () => {}],
  ["first-rumor", WIDE, async () => {}],
  [
    "both-of-twelve",
    WIDE,
    async (page) => {
      await scenario(page, "Lossy room");
      await run(page, "4s");
    },
  ],
  [
    "picture-of-fifty-dark",
    { ...WIDE, colorScheme: "dark" },
    async (page) => {
      await scenario(page, "Fifty people");
      await run(page, "2.2s");
      await view(page, "Picture");
    },
  ],
  [
    "broken-room-on-a-projector",
    { ...WIDE, path: "?present=1" },
    async (page) => {
      await run(page, "3s");
    },
  ],
  [
    "cut-frozen-and-dead",
    WIDE,
    async (page) => {
      await run(page, "3s");
      for (const line of ["freeze grace", "kill barbara", "cut ada -> leslie", "hold edsger -> grace"])
        await must(page, line);
      await run(page, "1s");
      await view(page, "Picture");
    },
  ],
  [
    "matrix-of-twelve",
    WIDE,
    async (page) => {
      await scenario(page, "Lossy room");
      await run(page, "4s");
      await view(page, "Knowledge");
    },
  ],
  [
    "lanes-of-five",
    WIDE,
    async (page) => {
      await run(page, "6s");
      await must(page, "freeze grace");
      await run(page, "2s");
      await view(page, "Messages");
    },
  ],
  [
    "lanes-of-fifty-dark",
    { ...WIDE, colorScheme: "dark" },
    async (page) => {
      await scenario(page, "Fifty people");
      await run(page, "4s");
      await view(page, "Messages");
    },
  ],
  [
    "curves-of-ten-cities",
    WIDE,
    async (page) => {
      await scenario(page, "Ten cities");
      await run(page, "2.3s");
      await view(page, "Spread");
    },
  ],
  [
    "tree-of-twelve-dark",
    { ...WIDE, colorScheme: "dark" },
    async (page) => {
      await scenario(page, "Lossy room");
      await run(page, "6s");
      await view(page, "Tree");
    },
  ],
  [
    "groups-behind-a-wall",
    WIDE,
    async (page) => {
      await scenario(page, "A partition that comes and goes");
      await run(page, "9s");
      await view(page, "Picture");
      await (
        await menu(page, "Room")
      )
        .getByRole("combobox", { name: "Layout", exact: true })
        .selectOption({ label: "Groups" });
      await page.keyboard.press("Escape");
      await becomes(() => page.locator(".cluster").count(), 2);
    },
  ],
  [
    "two-hundred-by-force",
    WIDE,
    async (page) => {
      await fastEmptyRoom(page);
      await must(page, "new 200");
      await run(page, "3s");
      await view(page, "Picture");
      await settled(page);
    },
  ],
  [
    "faults-menu-dark",
    { ...WIDE, colorScheme: "dark" },
    async (page) => {
      await run(page, "3s");
      for (const line of ["every 5s for 2s isolate ada", "slow grace 300ms", "loss 10%"]) await must(page, line);
      await run(page, "3s");
      await menu(page, "Faults");
    },
  ],
  [
    "a-node-in-the-inspector",
    WIDE,
    async (page) => {
      await run(page, "6s");
      await inspect(page, "grace");
    },
  ],
];

/**
 * Averages a picture over blocks, and finds the window with the most differences from a reference that was averaged
 * before. Runs in a page, and leaves it as it is. Each block must lie between the darkest and the lightest neighbours
 * of its counterpart, in both directions, so that added and missing parts count equally.
 */
const compare = (page, seen, kept) =>
  page.evaluate(
    async ([seen, kept, block, near, span]) => {
      const pixels = async (base64, scale) => {
        const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
        const bitmap = await createImageBitmap(new Blob([bytes], { type: "image/png" }));
        const canvas = new OffscreenCanvas(bitmap.width, bitmap.height);
        const context = canvas.getContext("2d");
        context.drawImage(bitmap, 0, 0);
        const { data } = context.getImageData(0, 0, canvas.width, canvas.height);
        if (scale === 1) return { width: canvas.width, height: canvas.height, data };
        const [width, height] = [Math.floor(canvas.width / scale), Math.floor(canvas.height / scale)];
        const small = new Uint8ClampedArray(width * height * 4);
        for (let y = 0; y < height; y++) {
          for (let x = 0; x < width; x++) {
            for (let channel = 0; channel < 4; channel++) {
              let sum = 0;
              for (let dy = 0; dy < scale; dy++)
                for (let dx = 0; dx < scale; dx++)
                  sum += data[((y * scale + dy) * canvas.width + x * scale + dx) * 4 + channel];
              small[(y * width + x) * 4 + channel] = Math.round(sum / (scale * scale));
            }
          }
        }
        return { width, height, data: small };
      };
      const png = async ({ width, height, data }) => {
        const canvas = new OffscreenCanvas(width, height);
        canvas.getContext("2d").putImageData(new ImageData(data, width, height), 0, 0);
        const bytes = new Uint8Array(await (await canvas.convertToBlob({ type: "image/png" })).arrayBuffer());
        return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
      };
      const now = await pixels(seen, block);
      const small = await png(now);
      if (kept === undefined) return { small };
      const then = await pixels(kept, 1);
      const { width, height } = now;
      if (width !== then.width || height !== then.height)
        return { small, most: Infinity, where: `${width} x ${height} blocks, and not ${then.width} x ${then.height}` };

      /** Returns whether a block of one picture is outside the range of its neighbourhood in the other. */
      const isAlien = (one, other, x, y) => {
        for (let channel = 0; channel < 3; channel++) {
          let [least, most] = [255, 0];
          for (let ny = Math.max(0, y - 1); ny <= Math.min(height - 1, y + 1); ny++) {
            for (let nx = Math.max(0, x - 1); nx <= Math.min(width - 1, x + 1); nx++) {
              const value = other.data[(ny * width + nx) * 4 + channel];
              least = Math.min(least, value);
              most = Math.max(most, value);
            }
          }
          const value = one.data[(y * width + x) * 4 + channel];
          if (value < least - near || value > most + near) return true;
        }
        return false;
      };
      // A summed-area table of the different blocks, which gives the count of any window in four look-ups.
      const sums = new Uint32Array((width + 1) * (height + 1));
      const differs = new Uint8ClampedArray(now.data);
      for (let y = 0; y < height; y++) {
        for (let x = 0; x < width; x++) {
          const isUnequal = isAlien(now, then, x, y) || isAlien(then, now, x, y);
          if (isUnequal) differs.set([255, 0, 160, 255], (y * width + x) * 4);
          const at = (y + 1) * (width + 1) + x + 1;
          sums[at] = sums[at - 1] + sums[at - width - 1] - sums[at - width - 2] + Number(isUnequal);
        }
      }
      let [most, where] = [0, ""];
      for (let y = span; y <= height; y++) {
        for (let x = span; x <= width; x++) {
          const at = y * (width + 1) + x;
          const inside = sums[at] - sums[at - span] - sums[at - span * (width + 1)] + sums[at - span * (width + 2)];
          if (inside > most) [most, where] = [inside, `around ${(x - span / 2) * block}, ${(y - span / 2) * block}`];
        }
      }
      return { small, most, where, differs: await png({ width, height, data: differs }) };
    },
    [seen, kept, BLOCK, NEAR, WINDOW],
  );

/** Runs in a page: its text gets the same pixels in Chromium and in its headless shell, also on a canvas. */
function drawTextExactly() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { text-rendering: geometricPrecision !important; }");
  document.adoptedStyleSheets = [sheet];
  const { fillText } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.fillText = function (...given) {
    this.textRendering = "geometricPrecision";
    fillText.apply(this, given);
  };
}

/** Takes a screenshot without anything that depends on the current time. */
async function looks(page, name) {
  await page.mouse.move(0, 0);
  await page.evaluate(() => document.activeElement?.blur());
  const path = await saveScreenshot(page, `look-${name}`, { animations: "disabled", caret: "hide" });
  return readFileSync(path).toString("base64");
}

/** Compares a page with its picture in looks/, or replaces the picture; returns where they differ, if they do. */
async function difference(page, name) {
  const seen = await looks(page, name);
  const kept = here(`../looks/${name}.png`);
  assert.ok(process.env.BLESS || existsSync(kept), `looks/${name}.png is missing; 'make looks' creates it`);
  const before = process.env.BLESS ? undefined : readFileSync(kept).toString("base64");
  const { small, most, where, differs } = await compare(page, seen, before);
  if (process.env.BLESS) {
    mkdirSync(here("../looks/"), { recursive: true });
    writeFileSync(kept, Buffer.from(small, "base64"));
  }
  if (process.env.BLESS || most <= UNEQUAL) return undefined;
  if (differs) writeFileSync(here(`../out/look-${name}-differs.png`), Buffer.from(differs, "base64"));
  return where;
}

/** Returns whether this browser draws text as the one that made the pictures. The sample has none of the page's styles. */
async function drawsTextAlike(newPage) {
  const page = await newPage({ path: null, viewport: { width: 480, height: 120 } });
  const font = readFileSync(here("../../static/inter.woff2")).toString("base64");
  const line = "Ada now likes Solaris → Grace ← 5.2 s ✓";
  await page.setContent(`<style>@font-face { font-family: Inter; src: url(data:font/woff2;base64,${font}); }</style>
    <p style="font: 13px Inter, system-ui, sans-serif">${line}</p>
    <p style="font: 13px ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace">${line}</p>`);
  await page.evaluate(drawTextExactly);
  await page.evaluate(() => document.fonts.ready.then(() => {}));
  return (await difference(page, "sample-of-text")) === undefined;
}

/** CI leaves these out: other pictures have the same view, in another theme or with another number of nodes. */
const VARIANTS = ["first-visit-dark", "first-rumor", "lanes-of-fifty-dark", "two-hundred-by-force"];
const MAIN_LOOKS = LOOKS.filter(([name]) => !VARIANTS.includes(name));

/** A promise, which tests that begin together share: they would otherwise write and read the same file at once. */
let isComparable;
for (const [name, options, arrange] of cases(MAIN_LOOKS, LOOKS)) {
  test(`looks: ${name}`, async ({ newPage }) => {
    isComparable ??= drawsTextAlike(newPage);
    if (!(await isComparable))
      throw new Skipped("this browser draws text differently from the one that made the pictures");
    const page = await open(newPage, { reducedMotion: "reduce", init: drawTextExactly, ...options });
    await arrange(page);
    await rest(page);
    const where = await difference(page, name);
    assert.ok(
      where === undefined,
      `the page looks different ${where}: see out/look-${name}-differs.png; if this is intended, run 'make looks'`,
    );
  });
}

test("comparing pictures: a missing mark is noticed", async ({ newPage }) => {
  // The smallest elements of the page.
  const selectors = [
    ".sign-cut",
    ".sign-held",
    ".link.cut",
    ".status-badge",
    ".node .name",
    ".person-notes text",
    ".key-cut",
    ".stop.kill svg",
  ];
  const [name, options, arrange] = LOOKS.find(([look]) => look === "cut-frozen-and-dead");
  const page = await open(newPage, { reducedMotion: "reduce", init: drawTextExactly, ...options });
  await arrange(page);
  await rest(page);
  const judge = await newPage({ path: null });
  const { small } = await compare(judge, await looks(page, `${name}-whole`));
  assert.equal(
    (await compare(judge, await looks(page, `${name}-whole`), small)).most,
    0,
    "the same page gives the same picture",
  );
  const unseen = [];
  for (const selector of cases([".sign-cut", ".stop.kill svg"], selectors)) {
    const one = await page.locator(selector).filter({ visible: true }).first().elementHandle();
    await one.evaluate((element) => {
      element.style.visibility = "hidden";
    });
    const { most } = await compare(judge, await looks(page, `${name}-without`), small);
    if (most <= UNEQUAL) unseen.push(`${selector}: ${most}`);
    await one.evaluate((element) => element.style.removeProperty("visibility"));
  }
  assert.deepEqual(unseen, [], "the comparison misses these elements");
});
