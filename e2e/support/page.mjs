// Functions that use the page as a person does: type commands, press buttons, read texts.
//
// Nothing here waits for a fixed time. Conditions are checked again until they hold (`eventually`).

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { drawn, TEST_TIMEOUT, WAIT_TIMEOUT } from "./harness.mjs";

const ASK_AGAIN = 40;

/** Repeats `fn` until it no longer throws, and returns its result. After the timeout, its last error is the failure. */
export async function eventually(fn, timeout = WAIT_TIMEOUT) {
  const end = performance.now() + timeout;
  for (;;) {
    try {
      return await fn();
    } catch (error) {
      if (performance.now() > end) throw error;
      await sleep(ASK_AGAIN);
    }
  }
}

/** Waits until the result of `read` matches a pattern or equals a value. */
export function becomes(read, matches, what) {
  return eventually(async () => {
    const value = await read();
    // `assert` refuses an undefined message.
    const message = what === undefined ? [] : [what];
    if (matches instanceof RegExp) assert.match(String(value), matches, ...message);
    else assert.deepEqual(value, matches, ...message);
    return value;
  });
}

/** Opens the page and waits for the app. The room is paused unless the path says otherwise. The options are those of `newPage`. */
export async function open(newPage, options) {
  const page = await newPage({ path: "?explore", ...options });
  await page.locator("#app > .app").waitFor();
  await page.locator("#loading").waitFor({ state: "detached" });
  return page;
}

/** Waits until all background work of the page has ended. On a busy machine that can take most of a test's time. */
export async function rest(page) {
  await page.locator("html:not([data-busy])").waitFor({ state: "attached", timeout: TEST_TIMEOUT });
  await drawn(page);
}

/** Waits until the people in the picture have glided to their seats. */
export const settled = (page) => becomes(() => page.locator(".picture.settling").count(), 0);

// ---- Reading the page ----

const text = async (locator) => (await locator.innerText()).replace(/\s+/g, " ").trim();

/** Returns the headline of the caption, and its second line unless that is optional or the introduction. */
export async function caption(page) {
  await page.locator(".caption p").waitFor({ state: "attached" });
  const lines = await page.locator(".caption :is(p, .caption-aside:not(.optional, .introduction))").allInnerTexts();
  return lines.join(" ").replace(/\s+/g, " ").trim();
}
export const echo = (page) => text(page.locator("#echo"));
/** Returns the exact time; the page shows tenths of a second. */
export const clock = (page) => page.locator(".time").getAttribute("title");
export const milliseconds = async (page) => Math.round(Number.parseFloat(await clock(page)) * 1000);
/** Returns the badge of the page: LIVE or REPLAY. */
export const badge = (page) => text(page.locator(".badge"));
export const runName = (page) => text(page.locator(".run-name"));
export const agreement = (page) => text(page.locator(".share"));
export const cards = (page) => page.locator(".cards > .card");
export const card = (page, name) =>
  page.locator(".cards > .card", { has: page.locator(`.card-name[title^="${name} :"]`) });
export const button = (page, name) => page.getByRole("button", { name, exact: true });

const MENUS = {
  Run: ".run-menu",
  Page: ".page-menu",
  Help: ".help-menu",
  Add: ".name-node",
  Faults: ".faults-menu",
  Room: ".room-menu",
  Everyone: ".everyone",
  Picture: ".picture-tools",
  Runs: ".runs-menu",
  View: ".view-menu",
  Following: ".following",
  Speed: ".speed",
};

/** On the stage of Present, shows the controls that it leaves out. */
export async function showMore(page) {
  if (await page.locator(".app.bare").count()) await button(page.locator(".stage-tools"), "More").click();
}

/** Opens a small panel if it is closed, and returns it. */
export async function menu(page, name) {
  await showMore(page);
  // A compact toolbar has the rows of Room in its one menu.
  const isCompact = name === "Room" && !(await page.locator(MENUS.Room).isVisible());
  const root = page.locator(MENUS[isCompact ? "Everyone" : name]);
  if ((await root.getAttribute("open")) === null) await root.locator("> summary").click();
  const panel = root.locator(".popover-panel");
  await panel.waitFor();
  return panel;
}

/** Selects steps by event or by round, and presses the step button with that name. */
export async function step(page, name) {
  await choose(page, "Speed", name.includes("round") ? "round" : "event");
  await page.keyboard.press("Escape");
  await button(page, name).click();
}

/** Presses a button in a small panel. */
export async function choose(page, name, item) {
  const panel = await menu(page, name);
  await panel.getByRole("button", { name: item, exact: true }).click();
}

/** Presses a button that is in sight on a wide screen, and in a menu on a narrow one. */
async function pressOrChoose(page, name, item) {
  await showMore(page);
  if (await button(page, item).isVisible()) await button(page, item).click();
  else await choose(page, name, item);
}

/** Presses a button of the header: Present or Share. */
export const header = (page, item) => pressOrChoose(page, "Page", item);

/** Opens the menu that has the rows of Help, and returns it. */
export async function helpMenu(page) {
  await showMore(page);
  return menu(page, (await page.locator(MENUS.Help).isVisible()) ? "Help" : "Page");
}

/** Presses the row of Help that begins with these words. */
export const help = async (page, words) => (await helpMenu(page)).getByRole("button", { name: words }).click();

/** Presses a button of the room's toolbar. */
export const tool = (page, item) => pressOrChoose(page, "Everyone", item);

/** Opens all folded parts of a dialog or a menu. */
export const unfold = (part) =>
  part.locator(".fold").evaluateAll((folds) => folds.forEach((fold) => (fold.open = true)));

/** Opens Share with all its parts, and returns the dialog. */
export async function share(page) {
  await header(page, "Share");
  await page.getByRole("dialog").waitFor();
  await unfold(page.getByRole("dialog"));
  return page.getByRole("dialog");
}

/** Returns the name of the current place. */
export const place = (page) => page.locator(".places [aria-current]").innerText();

/** Goes to one of the five places. */
export async function go(page, name) {
  await page.getByRole("navigation", { name: "Places" }).getByRole("link", { name }).click();
  await becomes(() => place(page), name);
}

/** Goes to the experiments, and presses a button there. */
export async function experiment(page, item) {
  await go(page, "Experiments");
  await button(page, item).click();
}

/** The button that starts, pauses and stops time. */
export const playButton = (page) =>
  page.getByRole("region", { name: "Time" }).getByRole("button", { name: /^(Start|Play|Pause|Stop)$/ });
export const isPlaying = async (page) => /^(Pause|Stop)$/.test(await playButton(page).getAttribute("aria-label"));

/** Returns the counts on the cards: how many nodes each node knows, and how many there are. */
export const known = (page) =>
  page
    .locator(".card-name")
    .evaluateAll((names) => names.map((name) => /knows (\d+) of (\d+)/.exec(name.title).slice(1).map(Number)));

/** Returns whether every card shows that its node knows everything about a room of `n` nodes. */
export const allKnow = async (page, n) => {
  const all = await known(page);
  return all.length === n && all.every(([knows, of]) => knows === n && of === n);
};

/** Opens or closes the inspector. */
export const toggleInspector = (page) => choose(page, "Room", "Inspector");

/** The open menu of a person, a link or a message. */
export const actions = (page) => page.locator(".thing-actions");

/** Presses an item of the open menu of a node, behind "More" if need be. */
export async function act(page, item) {
  await actions(page).waitFor();
  if (!(await button(actions(page), item).isVisible())) await button(actions(page), "More").click();
  await button(actions(page), item).click();
}

/** Opens the inspector if it is closed, and selects a tab. */
export async function tab(page, name) {
  const wanted = page.getByRole("tab", { name, exact: true });
  if (!(await wanted.isVisible())) await toggleInspector(page);
  if ((await wanted.getAttribute("aria-selected")) !== "true") await wanted.click();
  await page.locator(`#panel[aria-labelledby="${await wanted.getAttribute("id")}"]`).waitFor();
  return page.locator("#panel");
}

/** Opens the Log tab with the messages in flight. */
export async function messagesInFlight(page) {
  const panel = await tab(page, "Log");
  const toggle = panel.getByRole("button", { name: "In flight", exact: true });
  if ((await toggle.getAttribute("aria-pressed")) !== "true") await toggle.click();
  return panel;
}

/** Opens the log of a node, with its facts. */
export async function inspect(page, name) {
  await card(page, name).locator(".card-name").click({ button: "right" });
  await act(page, "Inspect");
  await page.locator("#panel .node-title").waitFor();
}

/** Opens the dialog More faults with all its forms, and returns it. */
export async function faults(page) {
  const dialog = page.getByRole("dialog", { name: "More faults" });
  if (!(await dialog.isVisible())) await choose(page, "Faults", "More faults…");
  await dialog.waitFor();
  await unfold(dialog);
  return dialog;
}

/** Asks What if about some commands. */
export async function typeAChange(page, lines) {
  await view(page, "What if");
  await page.locator("summary", { hasText: "Type a change" }).click();
  await page.locator("#typed-change").fill(lines);
  await page.keyboard.press("Enter");
}

/** Opens the list of runs in What if, and returns it. */
export async function runs(page) {
  if (!(await page.locator(MENUS.Runs).isVisible())) await view(page, "What if");
  return menu(page, "Runs");
}

const ROOM_VIEWS = { Both: "Picture and cards", Cards: "Cards alone", Picture: "Picture alone" };

/** Selects a view of the stage. */
export async function view(page, name) {
  const segment = page.getByRole("toolbar", { name: "View", exact: true }).getByRole("button", { name, exact: true });
  if (await segment.isVisible()) {
    await segment.click();
    await becomes(() => segment.getAttribute("aria-pressed"), "true");
  } else if (name === "Tree") {
    await view(page, "Messages");
    await button(page, "As a tree").click();
  } else {
    await choose(page, "Room", ROOM_VIEWS[name] ?? name);
  }
  return page.locator("#stage");
}

/** Clicks a cell of the matrix to ask why a node knows another's favourite, and returns the answer. */
export async function ask(page, who, origin) {
  await view(page, "Knowledge");
  await page.locator(`.matrix td[title^="${who} about ${origin}:"]`).click();
  await becomes(() => answer(page).locator("h2").innerText(), new RegExp(`^Why does ${who} .*${origin}'s favourite`));
  return text(page.locator("#answer"));
}

export const answer = (page) => page.getByRole("region", { name: "Why", exact: true });
export const openedMessage = (page) => page.getByRole("dialog", { name: / → / });

/** Returns the numbers of the Run tab, by name. */
export async function numbers(page) {
  await rest(page);
  await tab(page, "Run");
  const rows = await page
    .locator(".numbers:not(#memory) tr")
    .evaluateAll((all) => all.map((row) => [row.cells[0].innerText.trim(), row.cells[1].innerText.trim()]));
  return Object.fromEntries(rows);
}

export async function fingerprint(page) {
  await rest(page);
  await tab(page, "Run");
  return text(page.locator("#fingerprint"));
}

/** Returns the commands listed in the Run tab, latest first. */
export async function commands(page) {
  await rest(page);
  await tab(page, "Run");
  return page.locator(".commands code").allInnerTexts();
}

/** Asserts that no invariant is broken. */
export async function assertSound(page) {
  await tab(page, "Run");
  assert.deepEqual(await page.locator(".invariants .broken").allInnerTexts(), []);
}

// ---- Using the page ----

/** Opens the command bar on small screens. */
export async function openBar(page) {
  const closed = page.locator('.to-command[aria-expanded="false"]:visible');
  if (await closed.count()) await closed.click();
  else if (await page.locator(".on-stage .command:not(.open)").count()) await page.keyboard.press("Control+k");
}

/** Types a line into the command bar and runs it. Returns the response of the bar. */
export async function give(page, line) {
  await openBar(page);
  const bar = page.locator("#command-input");
  await bar.fill(line);
  await bar.press("Enter");
  // A refused line stays in the bar.
  await becomes(async () => (await bar.inputValue()) === "" || (await page.locator("#echo.refused").count()) > 0, true);
  return echo(page);
}

/** Runs a line that must succeed. */
export async function must(page, line) {
  const said = await give(page, line);
  assert.equal(await page.locator("#echo.refused").count(), 0, said);
  return said;
}

/** Types a sweep, which leads from the playground to its page. */
export async function sweepOver(page, settings) {
  await openBar(page);
  await page.locator("#command-input").fill(`sweep ${settings}`);
  await page.locator("#command-input").press("Enter");
  await page.getByRole("main", { name: "Try many settings" }).waitFor();
}

/** Lets simulated time pass at once, and waits until it has passed. */
export async function run(page, time) {
  await must(page, `run ${time}`);
  await rest(page);
}

/** Lets the page press the button that stops a job inside `part` as soon as there is one. The test itself could come too late. */
export const stopSoon = (page, part, label = "Stop") =>
  page.evaluate(
    ([part, label]) => {
      new MutationObserver((_, observer) => {
        const stop = [...document.querySelectorAll(`${part} button`)].find(({ textContent }) => textContent === label);
        if (!stop) return;
        observer.disconnect();
        stop.click();
      }).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
    },
    [part, label],
  );

/** Moves the scrubber. The place is in thousandths of the run. */
export const seek = (page, place) => page.locator("#scrubber").fill(String(place));

/** Presses a single-key shortcut, with the focus outside any field. */
export async function shortcut(page, key) {
  await page.locator("#stage").focus();
  await page.keyboard.press(key);
}

/** Selects a speed by its label. */
export async function speed(page, label) {
  const slider = (await menu(page, "Speed")).getByRole("slider");
  await eventually(async () => {
    const labels = ["1/16x", "1/8x", "1/4x", "1/2x", "1x", "2x", "4x", "8x", "16x", "32x", "64x", "Max"];
    await slider.fill(String(labels.indexOf(label)));
    assert.equal(await text(page.locator(".pace")), label);
  });
  await page.keyboard.press("Escape");
}

export async function scenario(page, title) {
  const panel = await menu(page, "Run");
  const wanted = panel.locator(".scenario", { has: page.getByText(title, { exact: true }) });
  if (!(await wanted.isVisible())) await panel.getByText("All", { exact: true }).click();
  await wanted.click();
  await becomes(async () => (await echo(page)).startsWith(`${title}, with seed`), true);
}

/** Opens Empty room with the default network, which is faster than its own. */
export async function fastEmptyRoom(page) {
  await scenario(page, "Empty room");
  await must(page, "latency default");
}

/** Returns the accessible name or the text of the focused element. */
export const focused = (page) =>
  page.evaluate(() => {
    const element = document.activeElement;
    if (!element || element === document.body) return "nowhere";
    const label = element.labels?.[0]?.textContent;
    const title = element.querySelector("title")?.textContent || element.title;
    return (
      element.getAttribute("aria-label") ??
      label ??
      (element.matches(".card-name, g") ? title : null) ??
      element.innerText ??
      element.textContent
    )
      .trim()
      .split("\n")[0];
  });

/** Returns the messages drawn in the picture: the middle of each patch of colour, and whether it is hollow. */
export const patches = (page) =>
  page.locator("canvas.messages").evaluate((canvas) => {
    const { width, height } = canvas;
    const { data } = canvas.getContext("2d").getImageData(0, 0, width, height);
    const seen = new Uint8Array(width * height);
    const found = [];
    for (let start = 0; start < seen.length; start += 1) {
      if (seen[start] || data[start * 4 + 3] < 128) continue;
      const patch = [start];
      seen[start] = 1;
      for (let at = 0; at < patch.length; at += 1) {
        for (const next of [patch[at] - 1, patch[at] + 1, patch[at] - width, patch[at] + width]) {
          if (next >= 0 && next < seen.length && !seen[next] && data[next * 4 + 3] >= 128) {
            seen[next] = 1;
            patch.push(next);
          }
        }
      }
      if (patch.length <= 30) continue;
      const mean = (of) => patch.reduce((sum, at) => sum + of(at), 0) / patch.length;
      const [x, y] = [mean((at) => at % width), mean((at) => Math.floor(at / width))];
      const middle = Math.round(y) * width + Math.round(x);
      const isHollow = [...data.slice(middle * 4, middle * 4 + 3)].every((part) => part > 240);
      found.push({ x: x / devicePixelRatio, y: y / devicePixelRatio, isHollow });
    }
    return found;
  });

/** Imitates Safari, where a click on a button focuses the nearest focusable element around it. */
export function focusLikeSafari() {
  addEventListener("mousedown", (event) => {
    const pressed = event.target.closest("button:not([tabindex])");
    if (!pressed || event.defaultPrevented) return;
    event.preventDefault();
    const around = pressed.parentElement.closest("[tabindex], dialog, summary");
    if (around) around.focus();
    else document.activeElement.blur();
  });
}
