// Random commands, keys and clicks. The walk holds the clock, so a seed repeats it: `SEED=7 make e2e BUILD=dev E2E="random walk"`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { openHeld, pass, release } from "../support/clock.mjs";
import { cases, drawn, test } from "../support/harness.mjs";
import { assertSound, becomes, cards, go, isPlaying, must, playButton, scenario } from "../support/page.mjs";

const SEED = Number(process.env.SEED || 1);
const STEPS = cases(120, 400);

/** Returns a reproducible random generator. */
function dice(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((state / 2 ** 32) * below);
  };
}

/**
 * Returns the example of each command in the grammar's table, for the nodes of the first room. Where the usage offers other words for one
 * of the example, as in `blank | amnesia`, each of them gives a further line.
 */
function linesOfGrammar() {
  // A native test keeps this page equal to the table.
  const table = readFileSync(new URL("../../docs/commands.md", import.meta.url), "utf8").replaceAll("\\|", "|");
  const lines = new Set();
  for (const [, usage, written] of table.matchAll(/^\| `(.+?)` \| .+ \| `(.+)` \|$/gm)) {
    const example = written.replaceAll("tod", "edsger").replaceAll("alan", "barbara");
    lines.add(example);

    for (const [choice] of usage.matchAll(/\b[a-z]+( \| [a-z]+)+/g)) {
      const words = choice.split(" | ");
      for (const word of words) lines.add(example.replace(new RegExp(`\\b(${words.join("|")})\\b`), word));
    }
  }
  return [...lines];
}

const GRAMMAR = linesOfGrammar();
/** What the table has no example of: extreme values, the way back from them, and mistakes. */
const ODD_LINES = [
  "restart all",
  'book all "One book"',
  "loss 0%",
  "loss 100% ada -> grace",
  "latency uniform 1ms..5s",
  "set ttl 1",
  "set ttl 255",
  "set gossip off",
  "set repick 3s",
  "set cache 1",
  "set peers 0",
  "set topology star",
  "run until converged",
  "at 1000000s stop",
  "",
  "   ",
  "# words",
  '"',
  "new",
  "new ada:8001:9",
  "send ada {}",
  'send all {"uuid":"b","address":"127.0.0.1","port":8001,"version":99,"ttl":9,"payload":"forged"}',
  "new \u202egnirts",
  'book ada "\\u0000\\ud800"',
  "run 99999999999999s",
  "new 99999999999999999999",
];
const LINES = [...GRAMMAR, ...ODD_LINES];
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

/** Runs in the page: submits a line directly, which also works behind an open dialog. */
function submit(line) {
  const bar = document.getElementById("command-input");
  // Other places have none.
  if (!bar) return document.querySelector(".places a").click();
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, "value").set.call(bar, line);
  bar.dispatchEvent(new InputEvent("input", { bubbles: true }));
  return bar.form.requestSubmit();
}

/** Runs in the page: uses the visible control that a number below a million picks, and returns its name. */
function useControl(at) {
  const controls = "button, g.node, tr[class^=tone], select, #scrubber, summary, .places a";
  const all = [...document.querySelectorAll(controls)].filter((element) => element.checkVisibility());
  const element = all[Math.floor((at / 1e6) * all.length)];
  const name = (element.textContent || element.ariaLabel || element.id).trim().slice(0, 20);

  if (element.matches("select")) {
    element.selectedIndex = (element.selectedIndex + 1) % element.options.length;
    element.dispatchEvent(new Event("change", { bubbles: true }));
  } else if (element.id === "scrubber") {
    element.value = at % 1001;
    element.dispatchEvent(new InputEvent("input", { bubbles: true }));
  } else {
    const options = { bubbles: true, cancelable: true, clientX: at % 1280, clientY: at % 720 };
    element.dispatchEvent(new MouseEvent(at % 5 === 0 ? "contextmenu" : "click", options));
  }
  return name;
}

/** Takes random steps in a new page, and fails at its first problem. Returns the page and the steps. */
async function walk(newPage, count) {
  const page = await openHeld(newPage);
  await page.evaluate(async () => {
    // Otherwise it would arrive at a step that the network picks.
    await window.watercooler.loadEditor();
    // The walk stays in the app.
    addEventListener("click", (event) => event.target.closest("a:not(.places a)") && event.preventDefault());
  });
  await pass(page, 1);

  const draw = dice(SEED);
  const one = (list) => list[draw(list.length)];
  const steps = [];
  while (steps.length < count) {
    const kind = draw(10);
    if (kind < 3) {
      steps.push(one(LINES));
      await page.evaluate(submit, steps.at(-1));
    } else if (kind < 5) {
      steps.push(one(KEYS));
      await page.keyboard.press(steps.at(-1));
    } else {
      steps.push(`(${await page.evaluate(useControl, draw(1e6))})`);
    }

    await drawn(page);
    await pass(page, draw(4));
    assert.deepEqual(page.problems, [], `seed ${SEED}, step ${steps.length}: ${steps.slice(-12).join(" ; ")}`);
  }
  return { page, steps };
}

test.inBothBuilds("random walk: commands, keys and clicks break nothing", async ({ newPage }) => {
  for (const line of ["flap grace up 4s down 1s", "restart grace amnesia", "cut ada -> edsger", "help new"])
    assert.ok(GRAMMAR.includes(line), line);
  const { page } = await walk(newPage, STEPS);

  // The page still responds. Each Escape closes one thing that was left open, and the last one leaves the stage.
  await release(page);
  const closeAll = async () => {
    for (let press = 0; press < 10; press += 1) await page.keyboard.press("Escape");
    assert.equal(await page.locator(".on-stage").count(), 0);
  };
  await closeAll();
  // Present has no stage in some places, and returns with the playground.
  await page.getByRole("navigation", { name: "Places" }).getByRole("link", { name: "Playground" }).click();
  await closeAll();
  await go(page, "Playground");
  if (await isPlaying(page)) await playButton(page).click();
  await becomes(() => isPlaying(page), false);
  await assertSound(page);
  await scenario(page, "The exercise");
  await scenario(page, "First rumor");
  await must(page, "run until converged");
  assert.equal(await cards(page).count(), 5);
});

test("random walk: its seed repeats it", async ({ newPage }) => {
  const outcome = async () => {
    const { page, steps } = await walk(newPage, cases(15, 60));
    return [steps, await page.locator("#app").innerText()];
  };
  assert.deepEqual(await outcome(), await outcome());
});
