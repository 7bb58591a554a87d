// Keyboard: the order of Tab, the shortcuts, and the focus after each action.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import {
  actions,
  becomes,
  button,
  card,
  cards,
  clock,
  commands,
  echo,
  eventually,
  focused,
  header,
  help,
  isPlaying,
  menu,
  numbers,
  open,
  playButton,
  run,
  scenario,
  tab,
  view,
} from "../support/page.mjs";

/** Describes the focused element, and whether the focus is visible. */
const inspectFocus = (page) =>
  page.evaluate(() => {
    const element = document.activeElement;
    if (!element || element === document.body) return null;
    window.met ??= new Map();
    if (!window.met.has(element)) window.met.set(element, window.met.size);
    const mark = element.matches("g.node")
      ? getComputedStyle(element.querySelector(".halo"))
      : getComputedStyle(element);
    const isMarked = element.matches("g.node")
      ? mark.stroke !== "none" && Number.parseFloat(mark.strokeWidth) >= 2
      : mark.outlineStyle !== "none" && Number.parseFloat(mark.outlineWidth) >= 2;
    const box = element.getBoundingClientRect();
    const [x, y] = [
      (Math.max(box.left, 0) + Math.min(box.right, innerWidth)) / 2,
      (Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2,
    ];
    const top = document.elementFromPoint(x, y);
    return {
      id: window.met.get(element),
      name: (element.getAttribute("aria-label") ?? element.labels?.[0]?.textContent ?? element.textContent)
        .trim()
        .slice(0, 40),
      isMarked,
      isSeen: Boolean(top) && (element.contains(top) || top.contains(element) || top.matches("canvas")),
    };
  });

/** Presses Tab until the focus leaves the page or returns to its start; returns the focused elements. */
async function walk(page, key = "Tab", limit = 150) {
  const steps = [];
  for (let step = 0; step < limit; step += 1) {
    await page.keyboard.press(key);
    const at = await inspectFocus(page);
    if (!at || steps.some(({ id }) => id === at.id)) return steps;
    steps.push(at);
  }
  assert.fail(`the focus never leaves: ${steps.map(({ name }) => name).join(", ")}`);
}

for (const [width, height] of [
  [1280, 720],
  [360, 740],
]) {
  test(`keyboard: Tab reaches every control once and visibly: ${width} px wide`, async ({ newPage }) => {
    const page = await open(newPage, { viewport: { width, height } });
    if (width > 700) {
      await run(page, "9s");
      await card(page, "ada").locator(".card-name").click();
      await tab(page, "Log");
      await page.evaluate(() => document.activeElement.blur());
      // The Tab order follows the visual order of the parts.
      const parts = await page.evaluate(() => {
        const all = [
          ...document.querySelectorAll(
            ".header button, .caption button, .card-name, #panel, .transport button, #command-input",
          ),
        ];
        return [
          ...new Set(
            all.map((one) => one.closest(".header, .caption, .cards, .inspector, .transport, .command").classList[0]),
          ),
        ];
      });
      assert.deepEqual(parts, ["header", "caption", "cards", "inspector", "transport", "command"]);
    }
    // Start at the top, regardless of the preparation.
    await page.evaluate(() => {
      scrollTo(0, 0);
      document.body.tabIndex = -1;
      document.body.focus();
    });
    const steps = await walk(page);
    assert.match(steps[0].name, /^Skip to the nodes$/);
    for (const { name, isMarked, isSeen } of steps) {
      assert.ok(isMarked, `the focus on ${name} is not visible`);
      assert.ok(isSeen, `${name} has the focus and is covered`);
    }
    // Every usable control is a Tab stop. Groups of cards, discs and tabs have one stop each.
    const missed = await page.evaluate(() => {
      const usable = document.querySelectorAll("button, a[href], input, select, textarea, [tabindex='0']");
      const isShown = (element) =>
        element.checkVisibility({ visibilityProperty: true }) && !element.disabled && element.tabIndex >= 0;
      return [...usable]
        .filter((element) => isShown(element) && !window.met.has(element))
        .map((element) => element.outerHTML.slice(0, 90));
    });
    assert.deepEqual(missed, []);
    // Shift+Tab goes back the same way.
    if (!cases([360], [1280, 360]).includes(width)) return;
    const back = await walk(page, "Shift+Tab");
    assert.ok(back.length >= steps.length - 2, `${back.length} of ${steps.length}`);
  });
}

test("keyboard: skip links work without reloading the page", async ({ newPage }) => {
  const page = await open(newPage, { path: "index.html?present=1" });
  await run(page, "3s");
  const skip = async (name) => {
    await page.evaluate(() => {
      document.body.tabIndex = -1;
      document.body.focus();
    });
    await page.keyboard.press("Tab");
    if ((await focused(page)) !== name) await page.keyboard.press("ArrowRight");
    await becomes(() => focused(page), name);
    await page.keyboard.press("Enter");
  };
  await skip("Skip to the command bar");
  await becomes(() => focused(page), "> Command");
  await skip("Skip to the nodes");
  await becomes(() => page.evaluate(() => document.activeElement.id), "stage");
  await page.keyboard.press("Tab");
  await becomes(
    () =>
      page.evaluate(() => document.activeElement.closest("#stage") !== null && document.activeElement.id !== "stage"),
    true,
  );
  assert.equal(await clock(page), "3.000 s");
});

test("keyboard: a run from start to end without a mouse", async ({ newPage }) => {
  const page = await open(newPage);
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), true);
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), false);
  await page.keyboard.press(".");
  await page.keyboard.press("Shift+Period");
  await becomes(() => page.locator(".round").innerText(), "round 1");
  await page.keyboard.press("2");
  await becomes(() => page.locator(".stage.cards").count(), 1);
  await page.keyboard.press("3");
  await becomes(() => page.locator(".stage.picture").count(), 1);
  await page.keyboard.press("1");
  await becomes(() => page.locator(".stage.both").count(), 1);
  await page.keyboard.type("watercooler new jimmy:81\n");
  await becomes(() => echo(page), /^watercooler new jimmy:81:/);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+k");
  await becomes(() => focused(page), "> Command");
  await page.keyboard.press("Escape");
  await becomes(() => focused(page), "nowhere");
  await page.keyboard.press("/");
  await becomes(() => focused(page), "> Command");
  assert.equal(await page.locator("#command-input").inputValue(), "", "the shortcut itself is not typed");
  await page.keyboard.type("freeze all\n");
  await becomes(() => page.locator(".card.frozen").count(), 6);
});

test("keyboard: arrows move between cards and nodes, and in Present keys act on the selected one", async ({
  newPage,
}) => {
  const page = await open(newPage, { viewport: { width: 1280, height: 800 } });
  await page.keyboard.press("2");
  await card(page, "ada").locator(".card-name").focus();
  const at = (name) =>
    eventually(async () => {
      assert.match(await focused(page), new RegExp(`^${name} :`));
      assert.match(await page.locator(".card.selected .card-name").getAttribute("title"), new RegExp(`^${name} :`));
    });
  await page.keyboard.press("Enter");
  await at("ada");
  await page.keyboard.press("ArrowRight");
  await at("grace");
  await page.keyboard.press("ArrowRight");
  await at("edsger");
  await page.keyboard.press("ArrowLeft");
  await at("grace");
  // The cards are in rows of three, so nobody is above grace.
  await page.keyboard.press("ArrowUp");
  await at("grace");
  await page.keyboard.press("ArrowDown");
  await at("leslie");
  await page.keyboard.press("ArrowUp");
  await at("grace");
  await header(page, "Present");
  await card(page, "grace").locator(".card-name").focus();
  for (const [key, verb] of [
    ["f", "freeze"],
    ["f", "thaw"],
    ["k", "kill"],
    ["k", "restart"],
  ]) {
    await page.keyboard.press(key);
    await becomes(() => page.locator("#echo").textContent(), new RegExp(`^watercooler ${verb} grace:`));
    await at("grace");
  }
  await page.keyboard.press("p");

  await page.keyboard.press("3");
  const disc = (name) => page.locator(".room").getByRole("button", { name: new RegExp(`^${name} :`) });
  await disc("ada").focus();
  await page.keyboard.press("Enter");
  await becomes(() => disc("ada").getAttribute("aria-pressed"), "true");
  await page.keyboard.press("Escape");
  for (const [key, name] of [
    ["ArrowRight", "grace"],
    ["ArrowLeft", "ada"],
  ]) {
    await page.keyboard.press(key);
    await becomes(() => focused(page), new RegExp(`^${name} :`), `${key} leads to ${name}`);
    await becomes(() => disc(name).getAttribute("aria-pressed"), "true");
  }

  // In a larger room, the arrow keys follow the rows of tiles.
  await scenario(page, "Fifty people");
  await view(page, "Both");
  await page.locator(".card:not(.full) .card-name").first().focus();
  const place = () =>
    page.evaluate(() => {
      const { left, top } = document.activeElement.getBoundingClientRect();
      return [Math.round(left), Math.round(top)];
    });
  const [left, top] = await place();
  await page.keyboard.press("Enter");
  await becomes(() => page.locator(".card.full.selected").count(), 1);
  await page.keyboard.press("ArrowDown");
  await eventually(async () => {
    const [x, y] = await place();
    assert.ok(x === left && y > top, `${x} ${y} from ${left} ${top}`);
  });
});

test("keyboard: single-key shortcuts can be switched off, and stay off", async ({ newPage }) => {
  const page = await open(newPage);
  await help(page, "Display");
  await page.getByLabel("Single-key shortcuts").uncheck();
  await button(page, "Close").click();
  const nothing = async () => {
    await page.evaluate(() => document.activeElement.blur());
    for (const key of ["n", ".", "Shift+Period", ",", "Home", "End", "2", "/", "l", "?", "]", "b", "s", "p"])
      await page.keyboard.press(key);
    await page.keyboard.press("Control+k");
    await becomes(() => focused(page), "> Command");
    assert.equal(await page.locator("#command-input").inputValue(), "");
    assert.equal(await clock(page), "0.000 s");
    assert.equal(await page.locator(".stage.both").count(), 1);
    assert.equal(await page.locator("dialog, .inspector, .stop.bookmark").count(), 0);
    assert.equal(await page.locator("html").getAttribute("data-room"), "desk");
    assert.equal(await page.locator(".pace").innerText(), "1x");
  };
  await nothing();
  await page.reload();
  await page.locator("#app > .app").waitFor();
  await nothing();
});

test("keyboard: Home, End and space control the run outside fields and buttons", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  await tab(page, "Run");
  for (const place of [
    page.locator("#panel"),
    playButton(page),
    page
      .getByRole("toolbar", { name: /^Commands on the timeline/ })
      .getByRole("button")
      .first(),
    card(page, "grace").locator(".card-name"),
  ]) {
    await place.focus();
    await page.keyboard.press("Home");
    await becomes(() => clock(page), "0.000 s");
    await page.keyboard.press("End");
    await becomes(() => clock(page), "9.000 s");
  }
  // In a text field and on a slider, these keys keep their usual function.
  const line = page.getByRole("textbox", { name: "> Command" });
  await line.fill("freeze");
  await page.keyboard.press("Home");
  assert.equal(await line.evaluate((one) => one.selectionStart), 0);
  await (await menu(page, "Speed")).getByRole("slider").press("Home");
  await becomes(() => page.getByRole("slider", { name: "Speed" }).inputValue(), "0");
  assert.equal(await clock(page), "9.000 s");

  // Space presses the focused button. Elsewhere it starts and pauses time.
  await button(page, "Freeze all").focus();
  await page.keyboard.press("Space");
  await becomes(() => echo(page), /^watercooler freeze:/);
  assert.equal(await isPlaying(page), false);
  await tab(page, "Run");
  await page.locator("#panel").focus();
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), true);
  await page.keyboard.press("Space");
  await becomes(() => isPlaying(page), false);
});

/** Presses a key of another keyboard layout, by its character and its position. */
const typed = (page, key, code, more = {}) =>
  page.evaluate(
    ([key, code, more]) => {
      const { altGraph, ...init } = more;
      const event = new KeyboardEvent("keydown", {
        key,
        code,
        bubbles: true,
        cancelable: true,
        modifierAltGraph: altGraph,
        ...init,
      });
      (document.activeElement ?? document.body).dispatchEvent(event);
    },
    [key, code, more],
  );

test("keyboard: shortcuts work on other layouts, and not in fields or input methods", async ({ newPage }) => {
  const page = await open(newPage);
  // On a German keyboard, AltGr types a bracket. Some systems report it as Ctrl and Alt, others as Alt alone.
  const speed = () => page.locator(".pace").innerText();
  await typed(page, "[", "Digit8", { altGraph: true });
  await becomes(speed, "1/2x");
  await typed(page, "]", "Digit9", { ctrlKey: true, altKey: true });
  await becomes(speed, "1x");
  await typed(page, "]", "Digit6", { altKey: true });
  await becomes(speed, "2x");
  // Keys with Alt alone belong to the browser.
  await typed(page, "n", "KeyN", { altKey: true });
  await typed(page, "n", "KeyN", { isComposing: true });
  await typed(page, "Process", "KeyN", { keyCode: 229 });
  await typed(page, "Escape", "Escape", { isComposing: true });
  await page.locator("#command-input").focus();
  await page.keyboard.type("fr");
  await typed(page, "Tab", "Tab", { isComposing: true });
  await typed(page, "ArrowUp", "ArrowUp", { keyCode: 229 });
  await typed(page, "Escape", "Escape", { isComposing: true });
  assert.equal(await focused(page), "> Command");
  assert.equal(await page.locator("#command-input").inputValue(), "fr");
  assert.equal(await cards(page).count(), 5);
  await page.keyboard.press("Tab");
  await becomes(() => page.locator("#command-input").inputValue(), "freeze ");

  // In fields, these keys type letters.
  await page.locator("#command-input").fill("");
  await tab(page, "Send");
  const listed = await numbers(page);
  const given = await commands(page);
  await tab(page, "Log");
  for (const field of [page.getByRole("searchbox"), page.locator("#command-input")]) {
    await field.focus();
    await page.keyboard.type("nfk.>/?[]123 li");
    assert.equal(await field.inputValue(), "nfk.>/?[]123 li");
    await field.fill("");
  }
  await menu(page, "Run");
  await page.getByRole("textbox", { name: "Seed" }).press("n");
  await page.keyboard.press("Escape");
  await tab(page, "Send");
  await page.getByLabel("The message, as JSON").fill("");
  await page.getByLabel("The message, as JSON").pressSequentially("{ nfk. }");
  assert.equal(await page.getByLabel("The message, as JSON").inputValue(), "{ nfk. }");
  await page.getByLabel("Deliver to").focus();
  await page.keyboard.press("n");
  assert.deepEqual(await commands(page), given);
  assert.deepEqual(await numbers(page), listed);
  assert.equal(await page.locator("dialog").count(), 0);
  assert.equal(await clock(page), "0.000 s");
});

test("keyboard: the focus moves to the button that replaces a pressed one", async ({ newPage }) => {
  const page = await open(newPage);
  const press = async (locator, now) => {
    await locator.focus();
    await page.keyboard.press("Enter");
    await becomes(() => focused(page), now);
  };
  await press(button(page, "Freeze ada"), "Thaw ada");
  await press(button(page, "Thaw ada"), "Freeze ada");
  await press(button(page, "Kill ada"), "Restart ada");
  await press(button(page, "Restart ada"), "Kill ada");
  await press(button(page, "Kill ada"), "Restart ada");
  await press(button(page, "Restart ada"), "Kill ada");
  await press(button(page, "Undo"), /./);
  await press(button(page, "Redo"), /./);
  await press(playButton(page), /./);
  await press(playButton(page), /./);
});

test("keyboard: a toolbar is one stop, with arrow keys inside", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "3s");
  await card(page, "ada").locator(".card-name").click();
  const few = [["Room", ["Room", "Play and step"]]];
  const all = [
    ["Room", ["Room", "View", "Page", "Play and step", "Rules", /^Commands on the timeline/]],
    ["Messages", ["View"]],
  ];
  for (const [view, names] of cases(few, all)) {
    await page.getByRole("toolbar", { name: "View" }).getByRole("button", { name: view }).click();
    for (const name of names) {
      const bar = page.getByRole("toolbar", { name, exact: true });
      const usable = bar.locator("button:not([disabled]):visible, summary:visible");
      const count = await usable.count();
      await eventually(async () => {
        const stops = await usable.evaluateAll((all) => all.filter((one) => one.tabIndex >= 0).length);
        assert.equal(stops, 1, `${name} has ${stops} stops among ${count}`);
      });
      const first = usable.first();
      await first.focus();
      for (let step = 1; step < count; step += 1) {
        await page.keyboard.press("ArrowRight");
        assert.equal(
          await usable.nth(step).evaluate((one) => one === document.activeElement),
          true,
          `${name}, ${step}`,
        );
      }
      await page.keyboard.press("ArrowRight");
      assert.equal(await first.evaluate((one) => one === document.activeElement), true, `${name} wraps around`);
      await page.keyboard.press("ArrowLeft");
      assert.equal(await usable.last().evaluate((one) => one === document.activeElement), true);
      // The focus returns to the element that had it last.
      await page.keyboard.press("Tab");
      await page.keyboard.press("Shift+Tab");
      assert.equal(
        await usable.last().evaluate((one) => one === document.activeElement),
        true,
        `${name} keeps its focused element`,
      );
    }
  }
  assert.equal(await clock(page), "3.000 s");
});

test("keyboard: a dialog takes the focus, keeps it and returns it", async ({ newPage }) => {
  const page = await open(newPage);
  const keeps = async (name) => {
    await page.getByRole("dialog", { name }).waitFor();
    for (let step = 0; step < 16; step += 1) {
      // The Tab order may include the browser's own toolbar, but not the page behind the dialog.
      const inside = await page.evaluate(
        () => document.activeElement === document.body || document.activeElement.closest("dialog") !== null,
      );
      assert.ok(inside, await focused(page));
      await page.keyboard.press("Tab");
    }
    await page.keyboard.press("Escape");
    await becomes(() => page.getByRole("dialog", { name }).count(), 0);
  };
  await button(page, "Share").focus();
  await page.keyboard.press("Enter");
  await keeps("Share");
  await becomes(() => focused(page), "Share");
  await card(page, "ada").locator(".card-name").focus();
  await page.keyboard.press("?");
  await keeps("Help");
  await becomes(() => focused(page), /^ada :/);
  // Open the dialog by keyboard, from a menu that closes at the same time.
  await page.setViewportSize({ width: 390, height: 844 });
  await (await menu(page, "Page")).getByRole("button", { name: "Display" }).focus();
  await page.keyboard.press("Enter");
  await keeps("Display");
  await becomes(() => focused(page), "Menu");
});

test("keyboard: menus and panels have arrow keys and return the focus", async ({ newPage }) => {
  const page = await open(newPage);
  await card(page, "grace").locator(".card-name").focus();
  await page.keyboard.press("Shift+F10");
  await becomes(() => focused(page), "Freeze");
  await page.keyboard.press("ArrowDown");
  await becomes(() => focused(page), "Kill");
  await page.keyboard.press("End");
  await becomes(() => focused(page), "More");
  await page.keyboard.press("Enter");
  await becomes(() => focused(page), "Inspect");
  await page.keyboard.press("Home");
  await becomes(() => focused(page), "Freeze");
  const isBack = () =>
    becomes(
      () =>
        page.evaluate(() => document.activeElement.closest(".card")?.querySelector(".card-name").title ?? "nowhere"),
      /^grace :/,
    );
  await page.keyboard.press("Escape");
  await becomes(() => actions(page).count(), 0);
  await isBack();

  await page.keyboard.press("Shift+F10");
  await becomes(() => focused(page), "Freeze");
  await page.keyboard.press("Enter");
  await becomes(() => echo(page), /^watercooler freeze grace:/);
  await isBack();

  await page.keyboard.press("Shift+F10");
  await becomes(() => focused(page), "Thaw");
  await page.keyboard.press("Shift+Tab");
  await becomes(() => actions(page).count(), 0, "a menu closes when it loses the focus");

  // Small panels behave the same.
  const summary = page.locator(".room-menu > summary");
  // A busy browser reports the toggle only after the next key. Here it is not reported at all.
  await page.evaluate(() =>
    addEventListener("toggle", (event) => event.stopPropagation(), { capture: true, once: true }),
  );
  await summary.focus();
  await page.keyboard.press("Enter");
  await becomes(() => page.locator(".room-menu").getAttribute("open"), "");
  await page.keyboard.press("Tab");
  await becomes(() => focused(page), "Picture and cards");
  await page.keyboard.press("ArrowUp");
  await becomes(() => focused(page), "Cards or picture, layout, zoom and inspector");
  await page.keyboard.press("ArrowDown");
  await becomes(() => focused(page), "Picture and cards");
  await page.keyboard.press("Tab");
  await becomes(() => focused(page), "Cards alone");
  await page.keyboard.press("Escape");
  await becomes(() => page.locator(".room-menu").getAttribute("open"), null);
  await becomes(() => focused(page), "Cards or picture, layout, zoom and inspector");
  await page.keyboard.press("Enter");
  await becomes(() => page.locator(".room-menu").getAttribute("open"), "");
  await page.keyboard.press("Shift+Tab");
  await becomes(
    () => page.locator(".room-menu").getAttribute("open"),
    null,
    "the panel closes when it loses the focus",
  );
  assert.equal(await clock(page), "0.000 s");
});

test("keyboard: the focus stays where it is while time passes and cards change their size", async ({ newPage }) => {
  const page = await open(newPage);
  // After Start, the room stays visible in a low window.
  await page.setViewportSize({ width: 844, height: 390 });
  await page.keyboard.press(" ");
  await becomes(() => isPlaying(page), true);
  assert.equal(await page.evaluate(() => scrollY), 0);
  await page.setViewportSize({ width: 1280, height: 720 });
  await card(page, "edsger").locator(".card-name").focus();
  for (let count = 6; count <= 13; count += 1) {
    await button(page, "Add node").dispatchEvent("click");
    await becomes(() => cards(page).count(), count);
    await becomes(() => focused(page), /^edsger :/);
  }
});
