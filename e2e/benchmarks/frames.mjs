// The benchmark of playback: the CPU time of the page's main thread for a frame, and for a long seek, by the size of the room.

import { quantile } from "./views.mjs";

const SIZES = [5, 12, 24, 60, 200];
/** The lines before `new N`, by the name of the protocol. */
const PROTOCOLS = { flooding: "", SWIM: "protocol flooding over swim; " };
/** The key of each view beside the room. */
export const VIEW_KEYS = { Knowledge: "4", Messages: "5", Spread: "6", Tree: "7" };
const VIEW_SIZES = [5, 12, 60, 200];
const VIEW_ROUNDS = 3;
const PLAY_MS = 6_000;

/** Opens a paused room in a new profile. Returns its page, and a function that reads the main thread's CPU time in milliseconds. */
async function openRoom(browser, site, lines) {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 720 } })).newPage();
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(`${site.url}#${encodeURIComponent(lines)}`);
  await page.locator("#app > .app").waitFor();
  await page.locator("html:not([data-busy]) #app .picture:not(.settling)").waitFor();
  const cpuMs = async () => {
    const { metrics } = await session.send("Performance.getMetrics");
    return metrics.find(({ name }) => name === "ThreadTime").value * 1000;
  };
  return { page, cpuMs };
}

/** Plays a room, in the view of a key if one is given. Returns the CPU milliseconds for a frame, and the frames in a second. */
export async function play(browser, site, lines, viewKey) {
  const { page, cpuMs } = await openRoom(browser, site, lines);
  if (viewKey) await page.locator("#stage").press(viewKey);
  await page.click(".play");
  const before = await cpuMs();
  const frameCount = await page.evaluate(async (ms) => {
    let count = 0;
    for (const end = performance.now() + ms; performance.now() < end; count += 1) {
      await new Promise(requestAnimationFrame);
    }
    return count;
  }, PLAY_MS);
  const spent = (await cpuMs()) - before;
  await page.context().close();
  return { ms: spent / frameCount, rate: Math.round((frameCount * 1000) / PLAY_MS) };
}

/** Returns the CPU seconds of a command such as `run 25s` in the room that `lines` make. */
export async function seek(browser, site, lines, command) {
  const { page, cpuMs } = await openRoom(browser, site, lines);
  await page.fill("#command-input", command);
  const before = await cpuMs();
  await page.press("#command-input", "Enter");
  // By a timer: waiting for a selector would search the page in every frame.
  await page.waitForFunction(() => !document.documentElement.hasAttribute("data-busy"), null, {
    polling: 200,
    timeout: 0,
  });
  const spent = (await cpuMs()) - before;
  await page.context().close();
  return spent / 1000;
}

const row = (name, cells) => console.log(name.padEnd(20) + cells.map((cell) => `${cell}`.padStart(12)).join(""));
const rowName = (name, index) => (index === 0 ? name : "  the other");

/** Measures the views beside the room on the sites in turn, and prints a row for each. */
export async function viewFrames(browser, sites) {
  console.log(`\nCPU milliseconds of the main thread for a frame of a view, under flooding (median of ${VIEW_ROUNDS})`);
  row("nodes", VIEW_SIZES);
  for (const [name, key] of Object.entries(VIEW_KEYS)) {
    const rows = sites.map(() => []);
    for (const size of VIEW_SIZES) {
      const times = sites.map(() => []);
      for (let round = 0; round < VIEW_ROUNDS; round += 1) {
        for (const [index, site] of sites.entries())
          times[index].push((await play(browser, site, `new ${size}`, key)).ms);
      }
      times.forEach((ms, index) => rows[index].push(quantile(ms, 0.5).toFixed(1)));
    }
    rows.forEach((cells, index) => row(rowName(name, index), cells));
  }
}

/** Measures the sites in turn, and prints a row for each. */
export async function frames(browser, sites) {
  console.log("\nCPU milliseconds of the main thread for a frame (frames in a second)");
  row("nodes", SIZES);
  for (const [name, setup] of Object.entries(PROTOCOLS)) {
    const rows = sites.map(() => []);
    for (const size of SIZES) {
      for (const [index, site] of sites.entries()) {
        const { ms, rate } = await play(browser, site, `${setup}new ${size}`);
        rows[index].push(`${ms.toFixed(1)} (${rate})`);
      }
    }
    rows.forEach((cells, index) => row(rowName(name, index), cells));
  }
  console.log("\nCPU seconds of the main thread for run 25s among 200 nodes");
  for (const [index, site] of sites.entries()) {
    const seconds = await seek(browser, site, "new 200", "run 25s");
    row(rowName("flooding", index), [seconds.toFixed(1)]);
  }
}
