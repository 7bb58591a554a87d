// The menu Faults and its dialog, and changes to single messages.

import assert from "node:assert/strict";
import { cases, test } from "../support/harness.mjs";
import {
  becomes,
  button,
  choose,
  commands,
  echo,
  eventually,
  faults,
  focused,
  inspect,
  menu,
  messagesInFlight,
  must,
  numbers,
  open,
  openedMessage,
  patches,
  run,
  toggleInspector,
  view,
} from "../support/page.mjs";

const number = async (page, name) => Number((await numbers(page))[name] ?? 0);
const cut = (page) => page.locator(".link.cut").count();

test("faults: the dialog changes the picture, and shows schedules and what was typed", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "7s");
  const panel = await faults(page);
  const press = (label) => panel.getByRole("button", { name: label, exact: true }).click();
  await panel.locator("#fault-scope").selectOption({ label: "one way" });
  await panel.locator("#way-from").selectOption({ label: "ada" });
  await panel.locator("#way-to").selectOption({ label: "grace" });
  await press("Cut");
  await becomes(() => cut(page), 1);
  await press("Heal: ada → grace is cut");
  await becomes(() => cut(page), 0);
  await panel.locator("#every").fill("4");
  await panel.locator("#repeated-fault-node").selectOption({ label: "grace" });
  await press("Schedule");
  await becomes(
    () => panel.locator(".schedules li").innerText(),
    /1\. every 4s for 2s isolate grace\s+next at 11\.0 s; ran 0 times/,
  );
  await panel.locator("#fault-scope").selectOption({ label: "everywhere" });
  await panel.locator("#share-duplicate").fill("100");
  await becomes(() => panel.locator("#share-duplicate").getAttribute("aria-valuetext"), "100%");
  await press("Close");
  // The fields show the effect of a typed command.
  await must(page, "duplicate 20%");
  await faults(page);
  await becomes(() => page.locator("#share-duplicate").inputValue(), "20");
});

test("faults: the menu splits along chosen sides, a chip ends its fault, and one press repairs the rest", async ({
  newPage,
}) => {
  const page = await open(newPage);
  const chips = () => page.locator(".fault-chips > *").allInnerTexts();
  const panel = await menu(page, "Faults");
  assert.ok(await button(panel, "Repair everything").isDisabled());
  await panel.getByText("Choose the sides of a split").click();
  for (const name of ["ada", "leslie", "Split the room"]) await button(panel, name).click();
  await becomes(() => echo(page), /^watercooler partition 8001,8005 \| 8002,8003,8004: /);
  assert.equal(
    await page.locator("#command-input").getAttribute("placeholder"),
    "partition 8001,8005 | 8002,8003,8004",
  );

  await must(page, "loss 10%; duplicate 5%; hold ada -> grace; kill grace");
  await becomes(chips, ["Split", "ada → grace is held", "2 more…"]);
  await button(page, "End: Split").click();
  await becomes(chips, ["ada → grace is held", "Loss 10%", "Duplicate 5%"]);
  assert.equal(await page.locator(".fault-count").textContent(), ", lasting: 3");

  await choose(page, "Faults", "Repair everything");
  await becomes(() => page.locator(".fault-chips, .fault-count, .card.dead").count(), 0);
});

// ---- The command of each field ----

/**
 * Takes steps in More faults, and asserts that the run records their lines and no others. A step has the values of fields by
 * their ids, the label of a button to press or null, and the expected line.
 */
async function assertLines(page, steps) {
  const given = await commands(page);
  const panel = await faults(page);
  for (const [fields, label] of steps) {
    for (const [id, value] of Object.entries(fields)) {
      const field = panel.locator(`#${id}`);
      if (await field.evaluate((one) => one.matches("select"))) await field.selectOption(value);
      else await field.fill(value);
    }
    if (label) await button(panel, label).click();
  }
  await button(panel, "Close").click();

  const lines = steps.map(([, , line]) => line);
  assert.deepEqual((await commands(page)).toReversed(), [...given.toReversed(), ...lines]);
}

test("faults: every field about links gives its command", async ({ newPage }) => {
  const page = await open(newPage);
  const panel = await faults(page);
  const shares = () => panel.locator("output").allInnerTexts();
  assert.deepEqual(await shares(), ["0%"], "the loss of all links is set in the menu");
  await panel.locator("#fault-scope").selectOption("one way");
  assert.deepEqual(await shares(), ["0%", "0%"]);
  await panel.locator("#share-loss").fill("25");
  await becomes(shares, ["25%", "0%"]);
  await panel.locator("#fault-scope").selectOption("both ways");
  await becomes(shares, ["mixed", "0%"]);
  await button(panel, "Close").click();

  await assertLines(page, [
    [{ "share-duplicate": "40" }, null, "duplicate 40%"],
    [{ latency: "cities" }, null, "latency cities"],
    // A node has a city only with that latency.
    [{ "ailing-place": "Tokyo" }, null, "place ada Tokyo"],
    [{ "latency-text": "uniform 1ms..2s" }, "Set", "latency uniform 1ms..2s"],
    [{ "fault-scope": "one way", "share-loss": "50" }, null, "loss 50% 8001 -> 8002"],
    [{}, "Cut", "cut 8001 -> 8002"],
    [{}, "Heal", "heal 8001 -> 8002"],
    [{ "fault-scope": "both ways" }, "Cut", "cut 8001 <-> 8002"],
    [{}, "Hold", "hold 8001 <-> 8002"],
    [{ "share-duplicate": "15" }, null, "duplicate 15% 8001 <-> 8002"],
    [{ "fault-scope": "one way" }, "Release", "release 8001 -> 8002"],
    [{ "fault-scope": "all to", order: "kept" }, null, "order kept to 8002"],
    [
      { "fault-scope": "all from", "way-from": "grace", bandwidth: "1kB/s queue 3" },
      null,
      "bandwidth 1kB/s queue 3 from 8002",
    ],
    [{ "latency-text": "250ms" }, "Set", "latency 250ms from 8002"],
    [{ "fault-scope": "everywhere", bursts: "3" }, null, "loss burst 0% 3"],
    [{ "fault-scope": "all to", bursts: "10" }, null, "loss burst 0% 10 to 8002"],
    [{ "share-loss": "20" }, null, "loss burst 20% 10 to 8002"],
    // If everything is lost, there are no bursts.
    [{ "share-loss": "100" }, null, "loss 100% to 8002"],
  ]);
});

test("faults: every field about schedules and nodes gives its command", async ({ newPage }) => {
  const page = await open(newPage);
  const repeat = (fault, line) => [{ "repeated-fault": fault }, "Schedule", `every 5s for 2s ${line}`];
  await assertLines(page, [
    repeat("freeze", "freeze ada"),
    repeat("kill", "kill ada"),
    repeat("slow down", "slow ada 300ms"),
    repeat("split the room in two", "partition 8001..8002 | 8003..8005"),
    repeat("lose half of all messages", "loss 50%"),
    repeat("delay messages by a second", "latency 1s"),
    repeat("freeze everyone", "freeze"),
    [
      { "repeated-fault": "cut off", every: "2.5", lasts: "0.5", "repeated-fault-node": "grace" },
      "Schedule",
      "every 2.5s for 500ms isolate grace",
    ],
    [{ "churn-rate": "6", "churn-down": "2" }, "Start the crashes", "churn 6/min down 2s"],
    [{ "ailing-slow": "300ms" }, null, "slow ada 300ms"],
    [{ "ailing-lie": "origin" }, null, "lie ada origin"],
    [{ "ailing-lie": "nothing" }, null, "honest ada"],
    [{ ailing: "grace", "ailing-drift": "+10%" }, null, "drift grace +10%"],
    [{}, "Make grace's connection flap", "flap grace up 4s down 1s"],
  ]);
});

// ---- One message ----

/** Returns the distance of a point in the picture from the line between two nodes. */
const aside = (page, { x, y }, from, to) =>
  page.locator(".room").evaluate(
    (svg, [px, py, ...names]) => {
      const [a, b] = names.map(
        (name) =>
          [...svg.querySelectorAll("g.node")].find((node) =>
            node.querySelector("title").textContent.startsWith(`${name} :`),
          ).transform.baseVal[0].matrix,
      );
      const [dx, dy] = [b.e - a.e, b.f - a.f];
      return Math.abs((px - a.e) * dy - (py - a.f) * dx) / Math.hypot(dx, dy);
    },
    [x, y, from, to],
  );

const inFlight = async (page) => {
  await messagesInFlight(page);
  return Number.parseInt(await page.locator("#panel .total").innerText(), 10);
};

test("faults: a message is selected by its dot, delayed, edited and dropped", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "6500ms");
  await view(page, "Picture");
  const total = await inFlight(page);
  // A row under the pointer draws a ring around its dot.
  await page.mouse.move(0, 0);
  await toggleInspector(page);
  const places = await eventually(async () => {
    const all = await patches(page);
    assert.ok(all.length > 1 && all.length <= total, `${all.length} dots`);
    return all;
  });
  const canvas = page.locator("canvas.messages");
  const heading = () => openedMessage(page).getByRole("heading").innerText();
  for (const place of places.slice(0, cases(1, 2))) {
    const { x, y } = await canvas.boundingBox();
    await page.mouse.click(x + place.x, y + place.y);
    await button(page, "Details").click();
    await openedMessage(page).waitFor();
    const [, from, to] = /^(\S+) → (\S+), in flight$/.exec((await heading()).toLowerCase());
    assert.ok((await aside(page, place, from, to)) < 14, `${from} → ${to} passes there`);
    await button(page, "Close the message").click();
    await becomes(() => openedMessage(page).count(), 0);
  }
  const { x, y } = await canvas.boundingBox();
  await page.mouse.click(x + places[0].x, y + places[0].y);
  await button(page, "Details").click();
  await openedMessage(page).waitFor();
  const [, which] = /Message (\d+) was sent/.exec(await openedMessage(page).innerText());
  const press = async (label, end) => {
    await openedMessage(page).getByRole("button", { name: label, exact: true }).click();
    await becomes(() => echo(page), new RegExp(`^watercooler message ${which} ${end}: `));
  };
  await press("Delay 500 ms", "delay 500ms");
  // The message can be edited as text.
  await button(page, "Edit…").click();
  await becomes(() => focused(page), "> Command");
  const bar = page.locator("#command-input");
  const line = await bar.inputValue();
  assert.ok(line.startsWith(`watercooler message ${which} edit {`), line);
  await bar.fill(line.replace(/"payload":"[^"]+"/, '"payload":"Solaris"'));
  await bar.press("Enter");
  await messagesInFlight(page);
  await button(page, `Open message ${which}`).click();
  await becomes(() => openedMessage(page).innerText(), /payload\s+"Solaris"/);
  await press("Drop", "drop");
  await becomes(heading, /dropped by you/);
  await page.keyboard.press("Escape");
  assert.equal(await inFlight(page), total - 1);
  assert.equal(await number(page, "Dropped"), 1);
  await button(page, "Undo").click();
  await becomes(() => number(page, "Dropped"), 0);
  assert.equal(await inFlight(page), total);
});

test.inBothBuilds("faults: the inspector lists two faults of one kind", async ({ newPage }) => {
  const page = await open(newPage);
  const panel = await faults(page);
  for (let press = 0; press < 2; press += 1) await button(panel, "Make ada's connection flap").click();
  await page.keyboard.press("Escape");
  await inspect(page, "ada");
  await run(page, "1s");
  assert.deepEqual(await page.locator("#panel .sign-word").allTextContents(), ["flaps", "flaps"]);
});

test("faults: the chosen link stays when another node leaves, and a button says how much it heals", async ({
  newPage,
}) => {
  const page = await open(newPage);
  await must(page, "isolate ada; cut barbara -> leslie; at 1s remove grace");
  const panel = await faults(page);
  await panel.locator("#fault-scope").selectOption({ label: "one way" });
  await panel.locator("#way-from").selectOption({ label: "edsger" });
  await panel.locator("#way-to").selectOption({ label: "barbara" });
  await panel.locator("#latency-text").fill("123ms");
  await panel.getByText("ada is isolated").waitFor();
  await panel.getByRole("button", { name: "Heal: barbara → leslie is cut" }).waitFor();

  // The dialog covers the command bar.
  await page.locator("#command-input").evaluate((bar) => {
    bar.value = "run 2s";
    bar.dispatchEvent(new InputEvent("input", { bubbles: true }));
    bar.form.requestSubmit();
  });
  await becomes(() => panel.locator("#way-from option").count(), 4);
  const values = ["#way-from", "#way-to", "#latency-text"].map((field) => panel.locator(field).inputValue());
  assert.deepEqual(await Promise.all(values), ["8003", "8004", "123ms"]);
});

test("faults: the fields of links offer only what can be set", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "loss 70%; loss 40% ada -> grace");
  const panel = await faults(page);
  await panel.locator("#bursts").press("ArrowDown");
  await becomes(() => panel.locator("#bursts").inputValue(), "10");

  await panel.locator("#fault-scope").selectOption({ label: "both ways" });
  assert.equal(await panel.locator("#share-loss").inputValue(), "70");
  await panel.locator("#way-from").selectOption({ label: "grace" });
  await becomes(() => panel.locator("#way-to option").allTextContents(), ["ada", "edsger", "barbara", "leslie"]);
});

test("faults: a form refuses in its own words, and the dialog shows no earlier error", async ({ newPage }) => {
  const page = await open(newPage);
  const form = await menu(page, "Add");
  await form.getByLabel("How many").fill("9000");
  await button(form, "Add them").click();
  assert.ok(await form.getByLabel("How many").evaluate((field) => field.validity.rangeOverflow));
  assert.equal(await form.getByLabel("How many").inputValue(), "9000");
  await page.keyboard.press("Escape");

  await page.keyboard.press("Control+k");
  await page.locator("#command-input").fill("kill nobody");
  await page.keyboard.press("Enter");
  await page.locator("#echo.refused").waitFor();
  const panel = await faults(page);
  await panel.locator("#lasts").fill("9");
  await becomes(
    async () => (await panel.getByRole("alert").allInnerTexts()).join(""),
    /^The fault has to end before it comes again[^:]*$/,
  );
  assert.ok(await button(panel, "Schedule").isDisabled());
});
