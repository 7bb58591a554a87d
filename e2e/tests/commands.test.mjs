// Buttons give commands, and the command bar explains, completes and recalls lines.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import {
  act,
  actions,
  becomes,
  button,
  card,
  cards,
  choose,
  clock,
  commands,
  echo,
  focused,
  give,
  must,
  open,
  scenario,
} from "../support/page.mjs";

/** Asserts that a line is the latest command, in the bar and in the list. */
async function issued(page, line) {
  await becomes(() => echo(page), new RegExp(`^watercooler ${line}: `));
  await becomes(async () => (await commands(page))[0], line);
}

test.inBothBuilds("commands: cards, menus, the picture and the inspector give commands", async ({ newPage }) => {
  const page = await open(newPage);
  await card(page, "grace").getByRole("button", { name: "Freeze grace", exact: true }).click();
  await issued(page, "freeze grace");
  await becomes(() => card(page, "grace").getAttribute("class"), /\bfrozen\b/);
  for (const [opens, label, line] of [
    [() => card(page, "ada").click({ button: "right" }), "Kill", "kill ada"],
    [
      async () => {
        // The button appears when the pointer is over the card.
        await card(page, "ada").hover();
        await button(page, "More for ada").click();
      },
      "Restart blank",
      "restart ada blank",
    ],
    [
      async () => {
        await page.locator(".sheet-close").click();
        await page.locator(".room").getByRole("button", { name: "ada :8001" }).click({ button: "right" });
      },
      "Freeze",
      "freeze ada",
    ],
  ]) {
    await opens();
    await act(page, label);
    await becomes(() => actions(page).count(), 0);
    await issued(page, line);
  }

  const press = async (label) => {
    await card(page, "edsger").locator(".card-name").click({ button: "right" });
    await act(page, label);
  };
  await press("Kill");
  await issued(page, "kill edsger");
  await press("Restart");
  await issued(page, "restart edsger");
  await press("New favourite…");
  await becomes(() => focused(page), "Favourite book of edsger");
  await page.keyboard.type("Gulliver's Travels\n");
  await issued(page, `book edsger "Gulliver's Travels"`);
  await give(page, "book edgar Emma");
  assert.equal(await page.locator("#command-input").inputValue(), "book edgar Emma", "a refused line stays");
  await press("Send a message…");
  await becomes(() => page.getByRole("tab", { selected: true }).innerText(), "Send");
  assert.match(await page.locator("#send-node option:checked").innerText(), /^edsger:8003$/);
});

test("commands: an empty room has a button for five people", async ({ newPage }) => {
  const page = await open(newPage);
  await scenario(page, "Empty room");
  await button(page, "Five people").click();
  await issued(page, "new 5");
  assert.equal(await cards(page).count(), 5);
});

test("commands: the bar explains a line, marks errors, completes and recalls", async ({ newPage }) => {
  const page = await open(newPage);
  const bar = page.locator("#command-input");
  await bar.fill("watercooler new jimmy:81");
  await becomes(() => echo(page), "This creates node jimmy on port 81; add join ada to give it a peer.");
  await bar.fill("frezee ada");
  const mark = page.locator("#echo mark");
  await becomes(() => mark.innerText(), "frezee");
  assert.equal(await echo(page), "frezee there is no command frezee; did you mean freeze? (column 1)");
  assert.match(
    await mark.evaluate((word) => getComputedStyle(word).textDecorationLine),
    /underline/,
    "not by colour alone",
  );
  await give(page, "frezee ada");
  assert.equal(await page.locator("#echo.refused").count(), 1);

  await bar.fill("watercooler kill gr");
  await becomes(() => echo(page), "Tab completes it: grace");
  assert.equal(await page.locator(".completions").textContent(), "grace");
  await bar.press("Tab");
  await becomes(() => bar.inputValue(), "watercooler kill grace ");
  // Without completions, Tab moves the focus. This includes a bar that was emptied again.
  await bar.fill("freeze ada ");
  await becomes(() => page.locator(".completions").count(), 0);
  await bar.press("Tab");
  await becomes(() => focused(page), "Run");
  await bar.fill("");
  await bar.pressSequentially("f");
  await bar.press("Backspace");
  await bar.press("Tab");
  assert.notEqual(await focused(page), "> Command");
  assert.equal(await bar.inputValue(), "");

  // The history contains typed commands, commands from buttons, and refused lines.
  await must(page, "freeze ada");
  await choose(page, "Faults", "Thaw all");
  await bar.fill("unfinished");
  for (const [key, line] of [
    ["ArrowUp", "watercooler thaw"],
    ["ArrowUp", "freeze ada"],
    ["ArrowUp", "frezee ada"],
    ["ArrowUp", "frezee ada"],
    ["ArrowDown", "freeze ada"],
    ["ArrowDown", "watercooler thaw"],
    ["ArrowDown", "unfinished"],
  ]) {
    await bar.press(key);
    await becomes(() => bar.inputValue(), line);
  }

  await must(page, "help new");
  const window = page.getByRole("dialog", { name: "Help" });
  await becomes(() => window.innerText(), /new NAME\[:PORT\]/);
  assert.doesNotMatch(await window.innerText(), /freeze \[WHOM\]/, "the help covers one command");
  await button(page, "All commands").click();
  await becomes(() => window.innerText(), /freeze \[WHOM\]/);
});

test("commands: pasted lines run one after the other and are undone as one", async ({ newPage }) => {
  const page = await open(newPage);
  const pasted =
    "# three\nfreeze ada\nsend grace {\n  uuid: 'a1', address: localhost, port: 8001\n  ttl: 4, payload: " +
    "'Dune' # now\n}\nrun 1s\nkill leslie\n";
  await page.locator("#command-input").evaluate((field, text) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    field.focus();
    field.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, pasted);
  await becomes(() => clock(page), "1.000 s");
  await becomes(() => echo(page), /^watercooler kill leslie/);
  assert.deepEqual(
    (await commands(page)).slice(0, 3).map((line) => line.split(" {")[0]),
    ["kill leslie", "send grace", "freeze ada"],
  );
  await button(page, "Undo").click();
  await becomes(() => echo(page), /^undid the pasted lines/);
  assert.ok(!(await commands(page)).some((line) => /^(kill leslie|send grace|freeze ada)/.test(line)));

  await give(page, "freeze ada; kill nobody; kill grace");
  await becomes(() => echo(page), /there is no node named nobody.*; 1 command after it was skipped/);
  await becomes(() => card(page, "ada").innerText(), /frozen/i);
});

test("commands: while most nodes are frozen, the menu freezes the rest", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "freeze 8001..8003");
  await choose(page, "Faults", "Freeze the others");
  await becomes(() => page.locator(".cards > .card.frozen").count(), 5);
});
