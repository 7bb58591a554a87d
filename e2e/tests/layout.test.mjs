// Layout: nothing overlaps, no text is cut off, and the controls never move.

import assert from "node:assert/strict";
import { cases, shot, test } from "../support/harness.mjs";
import {
  actions,
  becomes,
  button,
  caption,
  card,
  cards,
  choose,
  clock,
  eventually,
  isPlaying,
  must,
  open,
  rest,
  run,
  scenario,
  speed,
  tab,
  toggleInspector,
  view,
} from "../support/page.mjs";
import { faultsOfSight } from "../support/sight.mjs";

/** Returns the controls that are too small to hit. */
const tooSmall = (page) =>
  page.locator("button:visible, input:visible, select:visible, [role=tab]:visible").evaluateAll((all) =>
    all
      .filter((one) => !one.closest(".skip") && one.type !== "range")
      // For a mouse, the lines of a card are as high as their text.
      .filter((one) => !one.matches(".line, .changes, .whole-log") || matchMedia("(width < 700px)").matches)
      .map((one) => [one.ariaLabel ?? one.innerText, one.getBoundingClientRect()])
      .filter(([, { width, height }]) => width > 1 && (width < 24 || height < 24))
      .map(([name, { width, height }]) => `${name} ${Math.round(width)} x ${Math.round(height)}`),
  );

const MAIN_ROOMS = [
  [1280, 720, "Fifty people", 50],
  [360, 740, "First rumor", 5],
];
const OTHER_ROOMS = [
  [1280, 720, "First rumor", 5],
  [800, 900, "Lossy room", 12],
];

for (const [width, height, title, count] of cases(MAIN_ROOMS, [...MAIN_ROOMS, ...OTHER_ROOMS])) {
  test(`layout: ${count} nodes in ${width} x ${height}`, async ({ newPage }) => {
    const page = await open(newPage, { viewport: { width, height } });
    if (title !== "First rumor") await scenario(page, title);
    const found = [];
    const look = async (what) => {
      found.push(...(await faultsOfSight(page)).map((fault) => `${what}: ${fault}`));
      await shot(page, `layout-${width}-${count}-${what}`, { fullPage: width < 700 });
    };
    await look("at the start");
    await run(page, title === "First rumor" ? "9s" : "3s");
    await must(page, "freeze 8002; kill 8003");
    await run(page, "2500ms");
    for (const room of ["Both", "Cards", "Picture"]) {
      await view(page, room);
      await becomes(() => page.locator(`.stage.${room.toLowerCase()}`).count(), 1);
      await look(room);
    }
    await view(page, "Both");
    await cards(page).first().locator(".card-name").click();
    for (const name of ["Log", "Send"]) {
      await tab(page, name);
      await look(name);
    }
    assert.equal(await cards(page).count(), count);
    assert.deepEqual(found, []);
    if (count === 5) {
      await tab(page, "Log");
      assert.deepEqual(await tooSmall(page), []);
    }
  });
}

/** Returns the position of each time control. Those that come and go are left out: on a phone, the steps. */
const places = (page) =>
  page.locator(".transport").evaluate((bar) => {
    const rect = (element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      return [x, y, width, height].map(Math.round).join(" ");
    };
    return Object.fromEntries(
      [
        ...bar.querySelectorAll(
          innerWidth < 700 ? ".play, .speed, input, .clock, .strip" : ".buttons > *, input, .clock, .strip",
        ),
      ]
        .filter((part) => part.checkVisibility())
        .map((part) => [part.getAttribute("aria-label") ?? (part.id || part.className), rect(part)])
        // The play button changes its name but not its position.
        .map(([name, place]) => [/^(Start|Play|Pause|Stop)$/.test(name) ? "play" : name, place]),
    );
  });

for (const viewport of cases(
  [{ width: 1280, height: 720 }],
  [
    { width: 1280, height: 720 },
    { width: 360, height: 740 },
  ],
)) {
  test(`layout: the transport never moves, ${viewport.width} x ${viewport.height}`, async ({ newPage }) => {
    const page = await open(newPage, { viewport });
    const before = await places(page);
    const stage = () =>
      page
        .locator(".stage")
        .evaluate((one) => [one.getBoundingClientRect().top, one.getBoundingClientRect().height].map(Math.round));
    const stageBefore = await stage();
    const same = async (when) => {
      assert.deepEqual(await places(page), before, when);
      // On a phone the page scrolls, and the height of a caption may change.
      if (viewport.width >= 700) assert.deepEqual(await stage(), stageBefore, `the stage, ${when}`);
    };
    await button(page, "Start").click();
    await becomes(() => isPlaying(page), true);
    await same("while time passes");
    await becomes(() => caption(page), /So far|heard|knows everything/);
    await same("while it is told");
    await speed(page, "64x");
    await button(page, "Pause").click();
    await same("when it is paused");
    await must(page, "freeze grace");
    await must(page, 'book ada "A title that is long enough to need more than one line, wherever it is shown in full"');
    await same("with a long caption");
    await must(page, "run 20000s");
    await becomes(() => clock(page), /^20\d{3}\./);
    await same("late, after very many messages");
    await page
      .locator("#command-input")
      .fill('new jimmy:81 book "gatsby" join 8001 and some more words that make no sense at all and go on and on');
    await same("with an error that is long");
    await becomes(() => isPlaying(page), false);
    // The command bar does not move during typing either.
    if (viewport.width < 700) return;
    const bar = () => page.locator(".command").evaluate((one) => Math.round(one.getBoundingClientRect().top));
    await page.locator("#command-input").fill("");
    const top = await bar();
    for (const line of ["n", "new jimmy:8001", "help", "partition ada | grace"]) {
      await page.locator("#command-input").fill(line);
      await becomes(() => page.locator("#echo").innerText(), /./);
      assert.equal(await bar(), top, line);
    }
  });
}

test("layout: captions are never cut off, in narrow and wide windows, beside the inspector too", async ({
  newPage,
}) => {
  const page = await open(newPage);
  const whole = async () => {
    for (const withInspector of [true, false]) {
      await toggleInspector(page);
      await becomes(() => page.locator(".inspector").count(), Number(withInspector));
      for (const [width, height] of cases(
        [
          [360, 740],
          [1000, 720],
        ],
        [
          [360, 740],
          [720, 900],
          [1000, 720],
          [1280, 720],
        ],
      )) {
        await page.setViewportSize({ width, height });
        assert.deepEqual(await faultsOfSight(page), [], `${width} px wide, inspector: ${withInspector}`);
      }
    }
  };
  await whole();
  await run(page, "until converged");
  await whole();
  await must(page, 'freeze grace; book ada "Middlemarch"');
  await run(page, "13s");
  await whole();
});

test("layout: a menu stays inside the window, and long names inside their cards", async ({ newPage }) => {
  const page = await open(newPage);
  const sizes = [
    { width: 1280, height: 720 },
    { width: 360, height: 740 },
  ];
  for (const size of sizes) {
    await page.setViewportSize(size);
    for (const name of ["ada", "leslie"]) {
      await card(page, name).scrollIntoViewIfNeeded();
      await card(page, name).click({ button: "right", position: { x: 150, y: 90 } });
      const box = await actions(page).boundingBox();
      assert.ok(
        box.x >= 0 && box.y >= 0 && box.x + box.width <= size.width && box.y + box.height <= size.height,
        JSON.stringify(box),
      );
      await page.keyboard.press("Escape");
      await becomes(() => actions(page).count(), 0);
    }
  }
  await must(page, `book ada "${"A very long title indeed ".repeat(7).trim()}"`);
  await must(page, "new abcdefghijklmnopqrstuvwx:9000 join ada");
  for (const size of sizes) {
    await page.setViewportSize(size);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true);
    for (const one of await cards(page).all()) {
      const [outer, name] = [await one.boundingBox(), await one.locator(".card-name").boundingBox()];
      assert.ok(name.x + name.width <= outer.x + outer.width + 1, "a name stays inside its card");
    }
  }
});

test("layout: the picture fits after resizing, and no name covers another", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 360, height: 740 } });
  await view(page, "Picture");
  for (const [width, height, least] of [
    [1280, 720, 1200],
    [740, 360, 600],
    [1024, 720, 900],
    [360, 740, 300],
  ]) {
    await page.setViewportSize({ width, height });
    await eventually(async () => {
      const [room, picture] = await page
        .locator(".picture-room")
        .evaluate((room) => [room.clientWidth, room.querySelector(".picture").getBoundingClientRect().width]);
      assert.ok(room > least && Math.abs(room - picture) <= 1, `${picture} in ${room}`);
    });
    if (width < 1000) continue;
    const [wide, room, high] = await page
      .locator(".header")
      .evaluate((header) => [header.scrollWidth, header.clientWidth, header.clientHeight]);
    assert.ok(wide <= room, `the header is ${wide} wide in ${room}`);
    if (width >= 1280) assert.ok(high < 50, `the header is ${high} high`);
  }

  // On a phone, names do not overlap in rooms of up to twelve.
  await page.setViewportSize({ width: 360, height: 900 });
  await scenario(page, "Empty room");
  let count = 0;
  for (const more of cases([8, 4], Array(12).fill(1))) {
    await must(page, `new ${more}`);
    if (count === 0) await view(page, "Picture");
    count += more;
    await becomes(() => page.locator(".picture-room .node").count(), count);
    const names = await page.locator(".picture-room text.name").count();
    if (count <= 8) assert.equal(names, count, "every node in a small room has a visible name");
    assert.deepEqual(await faultsOfSight(page), [], `${count} nodes`);
  }
});

test("layout: a projector shows all fifty tiles at once, below whole cards", async ({ newPage }) => {
  const page = await open(newPage, { viewport: { width: 1280, height: 720 }, path: "?present=1" });
  await scenario(page, "Fifty people");
  await run(page, "2s");
  // As during a talk.
  await button(page, "Less").click();
  /** Measures the card area and every card, from top to bottom. */
  const seen = () =>
    page.locator(".cards-room").evaluate((room) => {
      const [{ top, bottom }, all] = [room.getBoundingClientRect(), [...room.querySelectorAll(".card")]];
      const boxes = all.map((card) => card.getBoundingClientRect());
      const isWhole = (box) => box.top >= top && box.bottom <= bottom;
      const whole = all.filter((_, at) => isWhole(boxes[at]));
      return {
        cards: whole.filter((card) => card.matches(".full")).length,
        tiles: whole.filter((card) => card.matches(".tile")).length,
        scrolls: [room, room.querySelector(".cards")].some((list) => list.scrollHeight > list.clientHeight),
        spills: all
          .filter(
            (card) =>
              card.querySelector(".card-name").getBoundingClientRect().bottom >
              card.getBoundingClientRect().bottom + 0.5,
          )
          .map((card) => card.innerText),
        cut: boxes.filter((box) => !isWhole(box) && box.top < bottom - 1 && box.bottom > top + 1).length,
      };
    });
  const show = async (name) => {
    // A projector shows no buttons for the views, but the keys work.
    await page.locator("#stage").focus();
    await page.keyboard.press(name === "Cards" ? "2" : "1");
    await becomes(() => page.locator(`.stage.${name.toLowerCase()}`).count(), 1);
  };
  await show("Cards");
  await becomes(seen, { cards: 4, tiles: 50, scrolls: false, spills: [], cut: 0 });
  await show("Both");
  await becomes(seen, { cards: 2, tiles: 50, scrolls: false, spills: [], cut: 0 });
});

test("layout: the picture has an eighth of a laptop's screen, and it and the toolbar stand still", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "", reducedMotion: "reduce" });
  const boxes = (...parts) => Promise.all(parts.map((part) => page.locator(part).boundingBox()));
  const room = () => boxes(".picture-room", ".picture", ".thing-hint", ".cards-room");
  const [before, toolbar] = [await room(), await boxes(".add-node")];
  assert.ok(before[0].width * before[0].height >= (1280 * 720) / 8, JSON.stringify(before[0]));

  for (const name of ["Tell Ada", "2 Block it", "Freeze all", "Close the four steps"]) {
    await button(page, name).click();
    assert.deepEqual(await room(), before, name);
  }
  for (const title of ["Empty room", "SWIM: who is still there?", "A partition that comes and goes"]) {
    await scenario(page, title);
    assert.deepEqual(await boxes(".add-node"), toolbar, title);
  }
});

test("layout: a long caption takes the premise's line, and then scrolls, in type of one size", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "20s");
  const state = () =>
    page.locator(".caption-text").evaluate((text) => ({
      hasPremise: text.querySelector(".caption-aside").checkVisibility(),
      isLarge: getComputedStyle(text.querySelector("p")).fontSize === "20px",
      scrolls: text.tabIndex === 0,
    }));

  for (const [words, hasPremise, scrolls] of [
    [20, false, false],
    [200, false, true],
    [1, true, false],
  ]) {
    // As a translator does.
    await page
      .locator(".caption strong")
      .evaluate((lead, count) => (lead.textContent = "gossip ".repeat(count)), words);
    await becomes(state, { hasPremise, isLarge: true, scrolls }, `${words} words`);
  }
});

test("layout: a person's menu leaves the person and the neighbours in sight", async ({ newPage }) => {
  const page = await open(newPage);
  const discs = await page.locator(".node .disc").all();
  for (const [index, disc] of discs.entries()) {
    await disc.click({ force: true });
    const menu = await actions(page).boundingBox();
    for (const step of [0, 1, discs.length - 1]) {
      const { x, y, width, height } = await discs[(index + step) % discs.length].boundingBox();
      const isApart = x > menu.x + menu.width || menu.x > x + width || y > menu.y + menu.height || menu.y > y + height;
      assert.ok(isApart, `the menu of ${index} covers the person ${step} seats on`);
    }
    await page.keyboard.press("Escape");
  }
});

test("layout: every step of the browser's zoom enlarges the titles on cards", async ({ newPage }) => {
  const page = await open(newPage);
  const sizes = [];
  for (const zoom of [0.67, 0.75, 0.8, 0.9, 1, 1.1, 1.25, 1.5, 1.75, 2]) {
    // To the page, zoom is a smaller window.
    await page.setViewportSize({ width: Math.round(1920 / zoom), height: Math.round(945 / zoom) });
    await rest(page);
    const title = page.locator(".card .books td.title").first();
    sizes.push(zoom * (await title.evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize))));
  }

  assert.deepEqual(
    sizes,
    sizes.toSorted((a, b) => a - b),
  );
  assert.ok(sizes.at(-1) >= 1.5 * sizes[4], String(sizes));
});

test("layout: a note or a warning leaves the room where it is", async ({ newPage }) => {
  const page = await open(newPage);
  const top = async () => (await page.locator(".stage").boundingBox()).y;
  const before = await top();

  await choose(page, "Add", "Add them");
  await page.getByText("A TTL of 4 would not reach everyone").waitFor();
  assert.equal(await top(), before);
  await must(page, "protocol anti-entropy");
  await button(page, "Adjust the timing").waitFor();
  assert.equal(await top(), before);
});

test("layout: an upright tablet gives its width to the cards, and a low window has the whole task", async ({
  newPage,
}) => {
  const tablet = await open(newPage, { viewport: { width: 820, height: 1100 } });
  assert.ok((await tablet.locator(".cards-room").boundingBox()).width > 780);

  const write = await open(newPage, { path: "?write", viewport: { width: 1366, height: 650 } });
  await write.locator(".results .checks").waitFor();
  assert.equal(await write.locator(".task-scroll").evaluate((task) => task.scrollHeight - task.clientHeight), 0);
});
