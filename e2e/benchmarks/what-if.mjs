// The benchmark of What if: the CPU time of a whole answer among twelve nodes, for every question of the menu.

import { setTimeout as sleep } from "node:timers/promises";
import { view } from "../support/page.mjs";

const PROTOCOLS = [
  "flooding",
  "anti-entropy over everyone",
  "plumtree over hyparview",
  "gossipsub over everyone",
  "mail over swim",
  "mail over phi",
  "mail over memberlist",
];

/** Returns the CPU seconds that the pages of a browser have used, with their workers and their compiler. */
async function cpuSeconds(session) {
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  return processInfo.filter(({ type }) => type === "renderer").reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Waits until the page has no work left, and the browser has compiled what that work has made hot. */
async function rest(page) {
  await sleep(200);
  await page.locator("html:not([data-busy])").waitFor({ state: "attached", timeout: 120_000 });
  await sleep(300);
}

/** Asks a room's questions one after another in a new profile. Returns each with its CPU seconds. The first includes opening the view. */
async function answerAll(browser, session, site, protocol) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  const page = await context.newPage();
  await page.goto(`${site.url}#${encodeURIComponent(`protocol ${protocol}; new 12`)}`);
  await page.locator("#app .picture:not(.settling)").waitFor();
  await rest(page);

  const timed = async (ask) => {
    const before = await cpuSeconds(session);
    await ask();
    await rest(page);
    return (await cpuSeconds(session)) - before;
  };
  const menu = page.locator("#what-if-subject");
  const first = await timed(() => view(page, "What if"));
  const [subjects, shown] = [await menu.locator("option").allInnerTexts(), Number(await menu.inputValue())];
  const times = [[subjects[shown], first]];
  for (const [index, subject] of subjects.entries()) {
    if (index !== shown) times.push([subject, await timed(() => menu.selectOption({ index }))]);
  }
  await context.close();
  return times;
}

export async function whatIf(browser, site) {
  const session = await browser.newBrowserCDPSession();
  console.log("\nCPU seconds of the page and its workers for an answer of What if among 12 nodes");
  for (const protocol of PROTOCOLS) {
    console.log(`  ${protocol}`);
    for (const [subject, seconds] of await answerAll(browser, session, site, protocol)) {
      console.log(`  ${seconds.toFixed(2).padStart(6)}  ${subject}`);
    }
  }
}
