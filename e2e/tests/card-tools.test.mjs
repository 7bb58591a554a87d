// Working with the cards: typing a book and a node, opening a message, dragging a person, and the prompt.

import assert from "node:assert/strict";
import { axe, cases, shot, test } from "../support/harness.mjs";
import {
  act,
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
  isPlaying,
  must,
  open,
  openedMessage,
  playButton,
  run,
  speed,
  tab,
} from "../support/page.mjs";

const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true };

const gave = (page, line) =>
  becomes(async () => (await page.locator("#echo").textContent()).split(": ")[0], `watercooler ${line}`);
const timePasses = async (page) => {
  const before = await clock(page);
  await eventually(async () => assert.notEqual(await clock(page), before));
};
const centre = async (locator) => {
  const { x, y, width, height } = await locator.boundingBox();
  return [Math.round(x + width / 2), Math.round(y + height / 2)];
};

test("card tools: a favourite is edited in place, and its text survives while the room plays", async ({ newPage }) => {
  const page = await open(newPage);
  const [book, field] = [card(page, "ada").locator(".changes"), page.getByLabel("Favourite book of ada")];
  const given = await commands(page);
  for (const leave of ["Escape", "Enter", "Shift+Tab"]) {
    await book.click();
    await page.keyboard.press(leave);
    await becomes(() => field.count(), 0, leave);
  }
  assert.deepEqual(await commands(page), given);

  await speed(page, "4x");
  await book.click();
  await page.keyboard.type(`Moby "Dick`);
  await playButton(page).click();
  await becomes(() => card(page, "ada").locator(".missing").count(), 0);
  await button(page, "Freeze ada").click();
  await book.click();
  await field.press("Enter");
  assert.match(await field.evaluate((input) => input.validationMessage), /frozen/);
  await button(page, "Thaw ada").click();
  await book.click();
  await field.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await gave(page, `book ada "Moby \\"Dick"`);

  await book.click();
  await button(page, "A random title").click();
  await becomes(() => book.innerText(), /^(?!Moby)/);
});

const SIZES = { "on a laptop": {}, "on a phone": PHONE };

for (const where of cases(["on a phone"], Object.keys(SIZES))) {
  test(`card tools: the form adds Jimmy ${where}, and his card comes into sight`, async ({ newPage }) => {
    const page = await open(newPage, SIZES[where]);
    await page.locator(".name-node > summary").click();
    const form = page.getByRole("form", { name: "Add a node" });
    await form.getByLabel("Name").fill("Jimmy");
    await form.getByLabel("Favourite book").fill("The Great Gatsby");
    await form.getByLabel("Joins through").selectOption("grace");
    await form.getByLabel("Port").fill("8001");
    await page.keyboard.press("Enter");
    assert.match(await form.innerText(), /Port 8001 is taken by ada/);
    assert.deepEqual((await axe(page)).violations, []);

    await form.getByLabel("Port").fill("81");
    const line = 'new Jimmy:81 book "The Great Gatsby" join grace';
    assert.equal(await form.locator("code").innerText(), `watercooler ${line}`);
    await page.keyboard.press("Enter");
    await gave(page, line);
    await becomes(
      () =>
        card(page, "Jimmy")
          .locator(".changes")
          .evaluate((book) => {
            const { x, y } = book.getBoundingClientRect();
            return document.elementFromPoint(x + 2, y + 2) === book;
          }),
      true,
    );
  });
}

test("card tools: a node has the same menu in the picture and on its card, and an item finishes its command", async ({
  newPage,
}) => {
  const page = await open(newPage);
  const items = async (opener) => {
    await opener.click();
    await button(actions(page), "More").click();
    const labels = await actions(page).getByRole("button").allInnerTexts();
    await page.keyboard.press("Escape");
    return labels;
  };
  const labels = await items(button(page, "More for grace"));
  assert.deepEqual(await items(page.locator("#disc-8002 .disc")), labels);

  const all = labels.filter((label) => !["Freeze", "Kill"].includes(label));
  for (const label of cases([all[0], all.at(-1)], all)) {
    await button(page, "More for grace").click();
    await act(page, label);
    assert.equal(await page.locator("#command-input").inputValue(), "", label);
    assert.equal(await page.locator("#echo.refused").count(), 0, label);
    await page.keyboard.press("Escape");
  }
  assert.equal(await cards(page).count(), 4);
});

test("card tools: a line of a log opens its message, and time waits", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "link ada edsger");
  await run(page, "19s");
  await playButton(page).click();
  await card(page, "grace").locator(".card-log").focus();
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  await openedMessage(page).waitFor();

  const time = await clock(page);
  assert.deepEqual(await openedMessage(page).locator(".message-fields th").allInnerTexts(), [
    "uuid",
    "address",
    "port",
    "version",
    "ttl",
    "payload",
  ]);
  await shot(page, "opened-message");
  assert.deepEqual([await clock(page), await isPlaying(page)], [time, true]);

  await page.keyboard.press("Escape");
  await becomes(() => focused(page), /^\d+\.\d/);
  await timePasses(page);
});

test("card tools: the inspector leaves the cards in place, and its lines open the same panel", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  const places = () => cards(page).evaluateAll((all) => all.map((card) => card.getBoundingClientRect().toJSON()));
  const before = await places();
  const panel = await tab(page, "Log");
  assert.deepEqual(await places(), before);
  const heights = await panel.locator("tbody tr").evaluateAll((rows) => rows.map((row) => row.offsetHeight));
  assert.ok(Math.max(...heights) < 26, String(heights));

  await panel.locator("tbody tr", { hasText: "duplicate" }).first().click();
  const uuid = await openedMessage(page).locator(".uuid").innerText();
  await button(page, "Edit and send").click();
  await becomes(() => page.getByLabel("The message, as JSON").inputValue(), new RegExp(`"uuid": "${uuid}"`));
  assert.match(await page.locator("#send-outcome").innerText(), /A new message needs a new uuid/);

  await button(page, "Close the inspector").click();
  assert.deepEqual(await places(), before);
});

test("card tools: a person is dragged without a command, and a finger still scrolls", async ({ newPage }) => {
  const page = await open(newPage);
  const disc = page.locator("#disc-8001 .disc");
  const [said, [x, y]] = [await echo(page), await centre(disc)];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 30, y + 120, { steps: 3 });
  assert.deepEqual(await centre(disc), [x - 30, y + 120]);
  await page.mouse.move(0, 0, { steps: 3 });
  await page.mouse.up();
  const [name, picture] = [
    await page.locator("#disc-8001 .name").boundingBox(),
    await page.locator(".picture").boundingBox(),
  ];
  assert.ok(name.x >= picture.x && name.y >= picture.y, JSON.stringify({ name, picture }));
  assert.deepEqual([await echo(page), await actions(page).count()], [said, 0]);

  const phone = await open(newPage, PHONE);
  const touch = await phone.context().newCDPSession(phone);
  const person = phone.locator("#disc-8003 .disc");
  const swipe = async (dx, dy) => {
    const [x, y] = await centre(person);
    for (let step = 0; step <= 5; step += 1) {
      const touchPoints = [{ x: x + (dx * step) / 5, y: y + (dy * step) / 5 }];
      await touch.send("Input.dispatchTouchEvent", { type: step ? "touchMove" : "touchStart", touchPoints });
    }
    await touch.send("Input.dispatchTouchEvent", { type: "touchEnd", touchPoints: [] });
    return [x, y];
  };
  const [left, top] = await swipe(-80, -40);
  await becomes(() => centre(person), [left - 80, top - 40]);
  await swipe(0, -150);
  await becomes(() => phone.evaluate(() => scrollY > 50), true);
});

test("card tools: a person's menu leaves their card in sight, and a dragged person stays", async ({ newPage }) => {
  const page = await open(newPage, { path: "#set peers 2; set topology ring; new 20", reducedMotion: "reduce" });
  const disc = page.locator("#disc-8001 .disc");
  await page.mouse.click(...(await centre(disc)));
  const [menu, own] = [await actions(page).boundingBox(), await page.locator(".card.selected").boundingBox()];
  assert.ok(menu.x + menu.width <= own.x || menu.y >= own.y + own.height, JSON.stringify({ menu, own }));
  await page.keyboard.press("Escape");

  const taken = await centre(page.locator("#disc-8008 .disc"));
  await page.mouse.move(...(await centre(disc)));
  await page.mouse.down();
  await page.mouse.move(...taken, { steps: 3 });
  await page.mouse.up();
  const away = async (port) => {
    const [x, y] = await centre(page.locator(`#disc-${port} .disc`));
    return Math.hypot(x - taken[0], y - taken[1]);
  };
  assert.ok((await away(8001)) < 2 && (await away(8008)) > 20);
});

test("card tools: a busy page loses no letter", async ({ newPage }) => {
  // Yew leaves its messages for later if it has worked for 16 ms.
  const page = await open(newPage, {
    init: () =>
      (Date.now = (
        (now) => () =>
          (now += 20)
      )(Date.now())),
  });
  await page.evaluate(() => {
    const later = window.setTimeout;
    window.setTimeout = (work, ms) => later(work, ms || 500);
  });
  await button(page, "Freeze all").click();
  await page.keyboard.type("kill grace");
  await becomes(() => page.locator("#command-input").inputValue(), "kill grace");
});

test("card tools: letters go into the bar, which takes what it understands", async ({ newPage }) => {
  const page = await open(newPage);
  for (const [typed, usual] of [
    ["watercooler new jimmy:81", "new jimmy:81"],
    ["book Ada Moby Dick", 'book ada "Moby Dick"'],
    ["stop all", "stop"],
    ["start all", "restart all"],
  ]) {
    await card(page, "ada").locator(".card-name").focus();
    await page.keyboard.type(`${typed}\n`);
    await gave(page, usual);
  }

  await page.keyboard.type("undo\n");
  await becomes(() => page.locator(".card.dead").count(), 6);
  await page.keyboard.type("redo\n");
  await becomes(() => page.locator(".card.dead").count(), 0);
  await page.keyboard.type("play\n");
  await timePasses(page);
  await page.keyboard.type("pause\n");
  assert.equal(await isPlaying(page), false);
  assert.equal((await commands(page))[0], "restart all");
});

test("card tools: the form behind the pencil takes the first letter", async ({ newPage }) => {
  const page = await open(newPage);

  await page.locator(".name-node > summary").press("Enter");
  for (const text of ["jimmy", "81"]) {
    await page.keyboard.type(text);
    await page.keyboard.press("Tab");
  }
  await page.keyboard.type("Gatsby\n");
  await becomes(() => echo(page), /^watercooler new jimmy:81 book "Gatsby" join ada:/);
});
