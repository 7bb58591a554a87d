// Robustness: large rooms, missing storage, and random input.

import assert from "node:assert/strict";
import { drawn, test } from "./harness.mjs";
import {
  assertSound,
  becomes,
  button,
  cards,
  echo,
  eventually,
  go,
  header,
  isPlaying,
  milliseconds,
  must,
  open,
  playButton,
  run,
  scenario,
  step,
  tab,
  view,
} from "./page.mjs";

test("robust: the page responds while 1000 nodes gossip", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "new 1000");
  await view(page, "Cards");
  // Only the tiles near the visible ones are on the page, and scrolling brings the others.
  const tiles = page.locator(".mixed > .cards");
  await tiles.evaluate((list) => list.scrollTo(0, list.scrollHeight));
  await becomes(() => tiles.locator(".card-name").last().getAttribute("title"), / :9005,/);
  assert.ok((await tiles.locator(".card").count()) <= 400);
  await button(page, "Start").click();
  // Frames are drawn while time passes: the clock shows several times, however long that takes.
  await page.waitForFunction(
    () => (window.times_ ??= new Set()).add(document.querySelector(".time").textContent).size > 5,
  );
  await eventually(async () => assert.ok((await milliseconds(page)) > 600));
  // Typing works during playback.
  await page.locator("#command-input").pressSequentially("freeze ada");
  await becomes(() => page.locator("#command-input").inputValue(), "freeze ada");
  await page.keyboard.press("Enter");
  await becomes(() => echo(page), /^watercooler freeze ada/);
  await page.locator(".card-name").nth(40).click();
  await becomes(() => page.locator(".card.full.selected").count(), 1);
  await tab(page, "Log");
  await page.getByRole("button", { name: /^Only / }).click();
  await button(page, "Pause").click();
  await becomes(() => isPlaying(page), false);
  await view(page, "Picture");
  // All nodes are drawn, but only one has its own element.
  await becomes(
    () => page.locator(".room").getAttribute("aria-label"),
    "Picture of the room: 1005 nodes; the cards list the same",
  );
  assert.equal(await page.locator("g.node").count(), 1);
  await step(page, "Step one event");
  await view(page, "Both");
  await assertSound(page);
  await button(page, "Begin again").click();
  await becomes(() => cards(page).count(), 5);
});

test("robust: the page works with missing or unknown storage", async ({ newPage }) => {
  for (const init of [
    () => Object.defineProperty(window, "localStorage", { value: null }),
    () => localStorage.setItem("watercooler.display", '{"theme":"purple","text":-3'),
    () => localStorage.setItem("watercooler.display", '{"text":9000,"more":1}'),
  ]) {
    const page = await open(newPage, { init });
    await header(page, "Display");
    await page.getByLabel("Colours").selectOption("dark");
    await button(page, "Close").click();
    await becomes(() => page.locator("html").getAttribute("data-theme"), "dark");
    assert.equal(await page.locator("html").getAttribute("data-text"), "100");
    await run(page, "1s");
  }
});

test("robust: display settings are stored, and can be reset", async ({ newPage }) => {
  const page = await open(newPage);
  const set = async (label, value) => {
    await header(page, "Display");
    await page.getByLabel(label).selectOption(value);
    await button(page, "Close").click();
  };
  await set("Colours", "dark");
  await set("Size of text", "125%");
  await page.reload();
  await page.locator("#app > .app").waitFor();
  const root = page.locator("html");
  await becomes(
    async () => [await root.getAttribute("data-theme"), await root.getAttribute("data-text")],
    ["dark", "125"],
  );
  await set("Colours", "system");
  await set("Size of text", "100%");
  await becomes(
    async () => [await root.getAttribute("data-theme"), await root.getAttribute("data-text")],
    ["light", "100"],
  );
  await header(page, "Display");
  await page.getByLabel("No moving dots: draw arrows instead").check();
  await page.locator("#density").selectOption("tile");
  await button(page, "Close").click();
  await becomes(() => root.getAttribute("data-motion"), "still");
  await becomes(() => page.locator(".cards.tile > .card.tile").count(), 5);
  await page.emulateMedia({ colorScheme: "dark" });
  await becomes(() => root.getAttribute("data-theme"), "dark");
});

/** Returns a reproducible random generator. */
function dice(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

const LINES = [
  "new 3",
  "new jimmy:81",
  'new sally book "emma" join ada',
  "new 12",
  "kill ada",
  "restart ada",
  "restart ada blank",
  "kill all",
  "restart all",
  "stop",
  "freeze",
  "thaw",
  "freeze grace",
  "thaw grace",
  'book ada "Solaris"',
  'book all "One book"',
  "join ada grace",
  "link ada leslie",
  "unlink ada grace",
  "loss 30%",
  "loss 0%",
  "loss 100% ada -> grace",
  "latency 10ms",
  "latency uniform 1ms..5s",
  "latency 2s ada -> grace",
  "set ttl 1",
  "set ttl 255",
  "set gossip 500ms",
  "set gossip off",
  "set gossip 2s",
  "set repick 3s",
  "set repick off",
  "set cache 1",
  "set cache 1000",
  "set peers 0",
  "set peers 50",
  "set topology star",
  "set topology random 3",
  "run 1s",
  "run 30s",
  "run until converged",
  "at 1000000s stop",
  "seed 7",
  "help",
  "help set",
  "partition ada | grace",
  "heal",
  "",
  "   ",
  "# words",
  '"',
  "new",
  "new ada:8001:9",
  "kill",
  "send ada {}",
  'send ada {"uuid":"a","address":"1.2.3.4","port":9,"ttl":3,"payload":"x"}',
  'send all {"uuid":"b","address":"127.0.0.1","port":8001,"version":99,"ttl":9,"payload":"forged"}',
  "new \u202egnirts",
  'book ada "\\u0000\\ud800"',
  "run 99999999999999s",
  "new 99999999999999999999",
];
const KEYS = [
  "Space",
  ".",
  "Shift+Period",
  "Home",
  "[",
  "]",
  "1",
  "2",
  "3",
  "n",
  "f",
  "k",
  "l",
  "i",
  "?",
  "Escape",
  "Tab",
  "Shift+Tab",
  "ArrowUp",
  "ArrowDown",
  "ArrowLeft",
  "ArrowRight",
  "Enter",
  "Shift+F10",
  "End",
  ",",
  "Shift+Comma",
  "b",
  "s",
  "p",
  "Control+z",
  "Control+Shift+Z",
];

test("robust: random keys, clicks and commands break nothing", async ({ newPage }) => {
  const page = await open(newPage);
  const draw = dice(1);
  const done = [];
  const one = (list) => list[draw(list.length)];
  for (let step = 0; step < 400; step += 1) {
    const kind = draw(10);
    if (kind < 4) {
      const line = one(LINES);
      done.push(line);
      await page.evaluate((text) => {
        // Submit the line directly. This also works behind an open dialog.
        const bar = document.getElementById("command-input");
        // Other places have none.
        if (!bar) return document.querySelector(".places a").click();
        Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(bar, text);
        bar.dispatchEvent(new InputEvent("input", { bubbles: true }));
        return bar.form.requestSubmit();
      }, line);
    } else if (kind < 7) {
      const key = one(KEYS);
      done.push(key);
      await page.keyboard.press(key);
    } else {
      const name = await page.evaluate((at) => {
        const all = [
          ...document.querySelectorAll("button, g.node, tr[class^=tone], select, #scrubber, summary, .places a"),
        ].filter((element) => element.checkVisibility());
        const element = all[Math.floor((at / 1e6) * all.length)];
        if (element.matches("select")) {
          element.selectedIndex = (element.selectedIndex + 1) % element.options.length;
          element.dispatchEvent(new Event("change", { bubbles: true }));
        } else if (element.id === "scrubber") {
          element.value = at % 1001;
          element.dispatchEvent(new InputEvent("input", { bubbles: true }));
        } else
          element.dispatchEvent(
            new MouseEvent(at % 5 === 0 ? "contextmenu" : "click", {
              bubbles: true,
              cancelable: true,
              clientX: at % 1280,
              clientY: at % 720,
            }),
          );
        return element.textContent || element.ariaLabel;
      }, draw(1e6));
      done.push(`(${(name ?? "").trim().slice(0, 20)})`);
    }
    if (page.problems.length > 0) assert.fail(`${page.problems.join("\n")}\nafter ${done.slice(-12).join(" ; ")}`);
  }
  // The page still responds. Each Escape closes one thing that was left open, and the last one leaves the stage.
  for (let press = 0; press < 10; press += 1) {
    await page.keyboard.press("Escape");
    await drawn(page);
  }
  assert.equal(await page.locator(".on-stage").count(), 0);
  await go(page, "Playground");
  if (await isPlaying(page)) await playButton(page).click();
  await becomes(() => isPlaying(page), false);
  await assertSound(page);
  await scenario(page, "The exercise");
  await scenario(page, "First rumor");
  await must(page, "run until converged");
  assert.equal(await cards(page).count(), 5);
});
