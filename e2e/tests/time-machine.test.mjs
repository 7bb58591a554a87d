// Time controls, the scrubber, marks, forks and undo.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import {
  agreement,
  badge,
  becomes,
  button,
  caption,
  choose,
  clock,
  echo,
  eventually,
  fastEmptyRoom,
  focused,
  give,
  isPlaying,
  menu,
  milliseconds,
  must,
  open,
  playButton,
  rest,
  run,
  runName,
  runs,
  seek,
  shortcut,
  speed,
  step,
} from "../support/page.mjs";

/** Waits for a badge and a time. */
const is = (page, says, at) => becomes(async () => [await badge(page), await clock(page)], [says, at]);

test("time: play, pause, steps, speeds, rounds and stopping", async ({ newPage }) => {
  const page = await open(newPage);
  assert.equal(await playButton(page).innerText(), "Start");
  await button(page, "Start").click();
  await eventually(async () => assert.ok((await milliseconds(page)) > 300));
  assert.equal(await playButton(page).innerText(), "Pause");
  await button(page, "Pause").click();
  await becomes(() => button(page, "Play").innerText(), "Play");
  const stopped = await clock(page);
  await page.evaluate(
    () =>
      new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(() => requestAnimationFrame(drawn)))),
  );
  assert.equal(await clock(page), stopped);
  await step(page, "Step one event");
  await becomes(async () => (await clock(page)) === stopped, false);
  const [, told] = / At (\d+\.\d) s .+\.$/.exec(await caption(page));
  assert.ok(Math.abs(told * 1000 - (await milliseconds(page))) < 100, `the caption says ${told} s`);
  await step(page, "Step one round");
  await becomes(() => clock(page), "6.000 s");
  assert.equal(await page.locator(".time").innerText(), "6.0 s");

  const slider = (await menu(page, "Speed")).getByRole("slider");
  const says = (label, spoken) =>
    becomes(
      async () => [await page.locator(".pace").innerText(), await slider.getAttribute("aria-valuetext")],
      [label, spoken],
    );
  await slider.press("End");
  await says("Max", "as fast as this machine can");
  await slider.dblclick({ position: { x: 70, y: 8 } });
  await says("1x", "real time");
  assert.equal(await clock(page), "6.000 s", "the keys change the speed, not the time");

  await run(page, "3 rounds");
  await becomes(() => clock(page), "24.000 s");
  await must(page, "new 150");
  await must(page, "loss 99%");
  await must(page, "run until converged");
  await becomes(() => playButton(page).innerText(), "Stop");
  await button(page, "Stop").click();
  await becomes(() => isPlaying(page), false);
  assert.notEqual(await agreement(page), "100%");
  await choose(page, "Run", "Random seed");
  await becomes(
    () =>
      page
        .locator(".run-seed")
        .innerText()
        .then((seed) => seed === "seed 4"),
    false,
  );
});

test("time: at 1x a simulated second takes a real one, at 2x half of one", async ({ newPage, site }) => {
  const page = await newPage({ path: null });
  await page.clock.install();
  await page.goto(`${site.url}?explore`);
  await page.locator("#loading").waitFor({ state: "detached" });
  // From here on, the page's clock only moves when this test moves it.
  await page.clock.pauseAt(await page.evaluate(() => Date.now() + 600_000));
  await button(page, "Start").click();
  const near = async (ms) => {
    // The first frame only sets the starting time.
    await page.clock.runFor(200);
    const from = await milliseconds(page);
    await page.clock.runFor(3000);
    const ratio = ((await milliseconds(page)) - from) / ms;
    // The displayed time is updated about eight times a second.
    assert.ok(Math.abs(ratio - 1) < 0.05, `${ratio}`);
  };
  await near(3000);
  await speed(page, "2x");
  await near(6000);
});

test("time machine: the scrubber goes back and forth, and the badge says LIVE or REPLAY", async ({ newPage }) => {
  const page = await open(newPage);
  const scrubber = page.getByRole("slider", { name: "Time in the run" });
  assert.equal(await badge(page), "LIVE");
  assert.ok(await scrubber.isDisabled(), "there is nothing to go back to yet");
  // The length of this run in microseconds is not divisible by the number of scrubber positions.
  await give(page, "run until converged");
  await becomes(() => agreement(page), "100%");
  await seek(page, 500);
  await rest(page);
  let before = await milliseconds(page);
  for (const [key, sign] of [
    ["ArrowRight", 1],
    ["ArrowLeft", -1],
  ]) {
    for (let step = 0; step < 8; step += 1) {
      await scrubber.press(key);
      await eventually(async () =>
        assert.ok(sign * ((await milliseconds(page)) - before) > 0, `${key} ${step} left the clock at ${before}`),
      );
      before = await milliseconds(page);
    }
  }
  await scrubber.press("End");
  await becomes(() => badge(page), "LIVE");
  await run(page, "to 20s");
  await is(page, "LIVE", "20.000 s");
  assert.equal(await scrubber.getAttribute("aria-valuetext"), "20.0 s, live");
  await seek(page, 400);
  await is(page, "REPLAY", "8.000 s");
  assert.equal(await scrubber.getAttribute("aria-valuetext"), "8.0 s of 20.0 s");
  await scrubber.press("Home");
  await is(page, "REPLAY", "0.000 s");
  assert.equal(await agreement(page), "20%");
  await shortcut(page, "End");
  await is(page, "LIVE", "20.000 s");
  assert.equal(await agreement(page), "100%");
});

test("time machine: the badge is right in every frame across the live edge", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "20s");
  await seek(page, 900);
  await is(page, "REPLAY", "18.000 s");
  await page.evaluate(() => {
    window.seen_ = [];
    const look = () => {
      const says = document.querySelector(".badge").textContent;
      window.seen_.push([
        says,
        Number.parseFloat(document.querySelector(".time").textContent),
        document.getElementById("scrubber").ariaValueText ??
          document.getElementById("scrubber").getAttribute("aria-valuetext"),
      ]);
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
  await speed(page, "4x");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await eventually(async () => assert.ok((await milliseconds(page)) > 21_000));
  await button(page, "Pause").click();
  const seen = await page.evaluate(() => window.seen_);
  const lies = seen.filter(([says, at, spoken]) =>
    says === "REPLAY" ? at > 20 || !spoken.endsWith("of 20.0 s") : at < 20 || !spoken.endsWith("live"),
  );
  assert.deepEqual(lies, []);
  assert.ok(seen.some(([says]) => says === "REPLAY") && seen.some(([says]) => says === "LIVE"), `${seen.length}`);
});

test("time machine: marks have names and arrow keys, and seek", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "6s; kill edsger; run 6s; freeze grace; run 6s; loss 30%; run 6s");
  await is(page, "LIVE", "24.000 s");
  await choose(page, "Speed", "Bookmark");
  await page.keyboard.press("Escape");
  await becomes(() => echo(page), "added a bookmark at 24.0 s");
  await run(page, "6s");
  // A fork, seen from the original run.
  await seek(page, 900);
  await is(page, "REPLAY", "27.000 s");
  await must(page, "thaw grace");
  await becomes(() => runName(page), "run B");
  await runs(page);
  await button(page, "Go to Run A").click();
  await becomes(() => runName(page), "run A");

  const stops = page.getByRole("toolbar", { name: "Commands on the timeline" }).getByRole("button");
  const names = [
    "0.0 s: the beginning",
    "6.0 s: kill edsger",
    "12.0 s: freeze grace",
    "18.0 s: loss 30%",
    "24.0 s: bookmark",
    "27.0 s: run B branched off: thaw grace",
  ];
  await becomes(() => stops.evaluateAll((all) => all.map((stop) => stop.ariaLabel)), names);
  assert.equal(
    new Set(await stops.locator("path").evaluateAll((all) => all.map((path) => path.getAttribute("d")))).size,
    names.length,
    "every kind of mark has its own shape",
  );

  // Tab goes to the strip, the arrow keys move between its stops, and Enter goes to that time.
  await page.evaluate(() => {
    document.body.tabIndex = -1;
    document.body.focus();
  });
  for (let step = 0; step < 60 && (await focused(page)) !== names[0]; step += 1) await page.keyboard.press("Tab");
  await becomes(() => focused(page), names[0]);
  for (const name of names.slice(1)) {
    await page.keyboard.press("ArrowRight");
    await becomes(() => focused(page), name);
    await page.keyboard.press("Enter");
    await is(page, "REPLAY", `${Number.parseFloat(name).toFixed(3)} s`);
    await becomes(() => focused(page), name, "the focus stays there");
    assert.equal(await page.locator(".stop.here").getAttribute("aria-label"), name);
  }
  await page.keyboard.press("ArrowRight");
  await becomes(() => focused(page), names[0], "the arrow keys wrap around");
  await page.keyboard.press("Space");
  await is(page, "REPLAY", "0.000 s");
  await page.keyboard.press("ArrowLeft");
  await becomes(() => focused(page), names.at(-1));
  await page.keyboard.press("ArrowLeft");
  await becomes(() => focused(page), names.at(-2));
  // On a bookmark, the same button removes it.
  await page.keyboard.press("Enter");
  await is(page, "REPLAY", "24.000 s");
  await choose(page, "Speed", "Bookmark");
  await becomes(() => stops.count(), names.length - 1);
  assert.equal(await page.locator(".stop.bookmark").count(), 0);
  await page.keyboard.press("Escape");
  await page.locator(".stop.kill").click();
  await is(page, "REPLAY", "6.000 s");
});

test("time machine: a command in the past forks the run; runs can be renamed and deleted", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "30s");
  await seek(page, 200);
  await is(page, "REPLAY", "6.000 s");
  assert.match(await must(page, "freeze grace"), /; this starts run B at 6\.0 s/);
  await is(page, "LIVE", "6.000 s");

  const panel = await runs(page);
  const rows = panel.locator(".run-row strong");
  await becomes(() => rows.allInnerTexts(), ["Run A", "Run B"]);
  assert.equal(await panel.locator(".run-row.current strong").innerText(), "Run B");
  await page.getByLabel("Name of this run").fill("grace asleep");
  await page.getByLabel("Name of this run").press("Enter");
  await runs(page);
  await becomes(() => rows.allInnerTexts(), ["Run A", "Run grace asleep"]);
  await button(page, "Delete Run grace asleep").click();
  await runs(page);
  await becomes(() => rows.allInnerTexts(), ["Run A"]);
});

test("time machine: undo and redo by button and by keys", async ({ newPage }) => {
  const page = await open(newPage);
  const [undo, redo] = [button(page, "Undo"), button(page, "Redo")];
  assert.deepEqual([await undo.isEnabled(), await redo.count()], [false, 0], "there is nothing to undo or redo yet");
  await run(page, "12s");
  const frozen = () => page.locator(".card.frozen").count();
  await must(page, "freeze grace");
  await undo.click();
  await becomes(() => echo(page), /^undid freeze grace$/);
  await becomes(frozen, 0);
  await redo.click();
  await becomes(frozen, 1);

  await page.locator("#stage").focus();
  await page.keyboard.press("Control+z");
  await becomes(frozen, 0);
  await page.keyboard.press("Control+Shift+Z");
  await becomes(frozen, 1);

  // In a text field, these keys keep their usual function.
  const bar = page.locator("#command-input");
  await bar.focus();
  await page.keyboard.type("thaw");
  await page.keyboard.press("Control+z");
  await becomes(() => bar.inputValue().then((value) => value === "thaw"), false);
  await becomes(() => page.evaluate(() => document.getElementById("echo").textContent.startsWith("undid")), false);
  assert.equal(await frozen(), 1);
  await bar.fill("");

  // During a long seek, the page shows the destination, not the times between.
  await fastEmptyRoom(page);
  await must(page, "new 12");
  await must(page, "loss 5%");
  // Long enough for several frames on a computer many times as fast.
  await run(page, "60m");
  const end = await clock(page);
  await page.evaluate(() => {
    window.seen_ = [];
    const look = () => {
      if (document.documentElement.hasAttribute("data-busy"))
        window.seen_.push(document.querySelector(".time").textContent);
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
  await button(page, "Undo").click();
  await becomes(() => echo(page), /undid loss 5%/);
  await rest(page);
  assert.equal(await clock(page), end);
  const seen = await page.evaluate(() => window.seen_);
  assert.ok(seen.length > 5, `only ${seen.length} frames: the seek was too short for this test`);
  assert.ok(new Set(seen).size <= 3, [...new Set(seen)].join(", "));
});
