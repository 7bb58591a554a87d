// Homework: set, done on a phone and marked; other rooms; and puzzles on paper.

import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { axe, shot, test } from "../support/harness.mjs";
import { becomes, button, open } from "../support/page.mjs";

const LINK = "?lesson=bridge,narrow&homework=Week%203";
/** The file of a student who has solved the first puzzle, and the link to cut in that student's room. */
const FILE = "Watercooler homework, version 1\nhomework: week-3\nname: s1042\nbridge: 1.8002-8007\nend\n";
const [ROOM, BRIDGE] = [3, "Link between grace and tony"];

const query = (page) => page.evaluate(() => location.search);
const total = (page) => page.locator(".homework-total p").innerText();

async function win(page) {
  await button(page, BRIDGE).click();
  await button(page, "Cut").click();
  await button(page, "Play to the end").click();
  await page.locator(".puzzle-caption.won").waitFor();
}

async function download(page, name) {
  const [file] = await Promise.all([page.waitForEvent("download"), button(page, name).click()]);
  return readFileSync(await file.path(), "utf8");
}

async function look(page, name) {
  await shot(page, `homework-${name}`);
  assert.deepEqual((await axe(page)).violations, []);
}

test("homework: a teacher ticks puzzles and gets a link, or prints them", async ({ newPage }) => {
  const page = await open(newPage, { path: "?learn", init: () => (window.print = () => {}) });
  await button(page, "Set homework…").click();
  await page.getByLabel("Name of the homework").pressSequentially("Week 3");
  for (const name of ["The narrow place", "One pair of scissors"]) await page.getByRole("checkbox", { name }).check();
  assert.equal(new URL(await page.locator(".homework-link a").innerText()).search, LINK);
  await look(page, "setting");

  await page.keyboard.press("Escape");
  await button(page, "Print puzzles").click();
  await page.emulateMedia({ media: "print" });
  assert.match(
    await page.locator(".handout").innerText(),
    /\?lesson=bridge,spare,.*Draw your moves.*Answers.*Leslie and Frances/s,
  );
  await shot(page, "homework-paper", { fullPage: true });
});

test("homework: a student plays without a solution, and the wins come back with the name", async ({ newPage }) => {
  const init = () => Object.defineProperty(Navigator.prototype, "vendor", { value: "Apple Computer, Inc." });
  const page = await open(newPage, { path: LINK, viewport: { width: 390, height: 664 }, init });
  const notice = page.getByText("This browser deletes wins after seven days");
  const name = page.getByLabel("Your name or number");
  await name.pressSequentially("S 1042");
  assert.equal(await notice.count(), 0, "Safari's seven days are named only once there is a win to lose");
  await page.getByRole("button", { name: "One pair of scissors" }).click();
  await page.reload();
  await button(page, "Hint").dblclick();
  assert.ok(await button(page, "Hint").isDisabled());
  await win(page);
  await look(page, "won");

  await button(page, "Back to the list").click();
  await notice.waitFor();
  await page.goBack();
  await button(page, BRIDGE).waitFor();
  await page.goForward();
  await name.fill("s1043");
  assert.equal(await total(page), "0 of 2 solved");
  await page.reload();
  await button(page, "S 1042 (1 solved)").click();
  assert.equal(await name.inputValue(), "S 1042");
  await name.fill("s1042");
  assert.equal(await total(page), "1 of 2 solved");
  await look(page, "list");
  assert.equal(await download(page, "Download to hand in"), FILE);
});

/** Opens the homework's first puzzle under the name of `FILE`. */
async function begin(page) {
  await page.getByLabel("Your name or number").fill("s1042");
  await page.getByRole("button", { name: "One pair of scissors" }).click();
}

test("homework: a tab shows and downloads what another has won", async ({ newPage }) => {
  const page = await open(newPage, { path: LINK });
  await page.getByLabel("Your name or number").fill("s1042");
  const [other, deaf] = [await page.context().newPage(), await page.context().newPage()];
  // Like a tab that sleeps, it hears of no change.
  await deaf.addInitScript(() => addEventListener("storage", (event) => event.stopImmediatePropagation()));
  for (const tab of [deaf, other]) await tab.goto(page.url());
  await becomes(() => total(deaf), "0 of 2 solved");

  await begin(other);
  await win(other);
  await becomes(() => total(page), "1 of 2 solved");
  assert.equal(await download(deaf, "Download to hand in"), FILE);
});

test("homework: without storage the page warns before play, and asks before a win is lost", async ({ newPage }) => {
  const page = await open(newPage, {
    path: LINK,
    init: () => Object.defineProperty(window, "localStorage", { value: null }),
  });
  const warning = page.getByText("This browser does not store your wins.");
  const asks = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  await warning.waitFor();

  await begin(page);
  await warning.waitFor();
  assert.equal(await asks(), false);
  await win(page);
  assert.equal(await asks(), true);
  await button(page, "Back to the list").click();
  assert.equal(await download(page, "Download to hand in"), FILE);
  assert.equal(await asks(), false);
});

test("homework: marking has its own view, which takes a zip and leads back", async ({ newPage }) => {
  const page = await open(newPage, { path: LINK });
  assert.equal(await button(page, "Add files…").count(), 0);
  await button(page, "Mark this homework").click();
  await page.reload();
  await button(page, "Add files…").waitFor();
  await look(page, "marking");

  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Add files…").click()]);
  await chooser.setFiles(fileURLToPath(new URL("../../tests/data/homework/week-3.zip", import.meta.url)));
  await page.getByText("Left out 2 files from the course site").waitFor();
  assert.match(await page.locator("tbody").innerText(), /^s1042\s+1 of 2/);

  await button(page, "Back to the homework").click();
  await button(page, "Download to hand in").waitFor();
  await page.goBack();
  await page.getByText("1 student.").waitFor();
});

test.inBothBuilds("homework: a dropped folder gives a table, a CSV and replays", async ({ newPage }) => {
  // Browsers list a hundred files at a time.
  const folder = fileURLToPath(new URL("../out/class/", import.meta.url));
  mkdirSync(`${folder}late`, { recursive: true });
  for (let number = 0; number < 101; number += 1)
    writeFileSync(`${folder}${number}.txt`, FILE.replace(/s1042\n.*/, `t${number}`));
  writeFileSync(`${folder}late/own`, FILE);
  writeFileSync(`${folder}late/copy`, FILE.replace("s1042", "=<b>bob</b>"));

  const page = await open(newPage, { path: LINK });
  const cdp = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder.slice(0, -1)], dragOperationsMask: 1 };
  for (const type of ["dragEnter", "dragOver", "drop"])
    await cdp.send("Input.dispatchDragEvent", { type, x: 100, y: 300, data });
  await page.getByText("103 students").waitFor();

  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), button(page, "Add files…").click()]);
  await chooser.setFiles({
    name: "old.txt",
    mimeType: "text/plain",
    buffer: Buffer.from(FILE.replace("week-3", "week-2")),
  });
  await page.getByText("Not marked: old.txt belongs to week-2.").waitFor();
  assert.match(await page.locator("tbody").innerText(), /^=<b>bob<\/b>\s+0 of 2\s+does not.*\ns1042\s+1 of 2\s+solved/);
  await look(page, "marks");
  assert.match(
    await download(page, "Download CSV"),
    /\n'=<b>bob<\/b>,0,2,0,,class\/late\/copy,.*changed.*\ns1042,1,2,1,,/,
  );

  await page.goto(await page.getByRole("link", { name: "solved" }).getAttribute("href"));
  await button(page, "Play on").click();
  await page.locator(".puzzle-caption.won").waitFor();
});

test("homework: outside it, a win leads to another room, and is what Share offers on a later visit", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: `?lesson=bridge&room=${ROOM}` });
  await win(page);
  await button(page, "Another room").click();
  await becomes(() => query(page), `?lesson=bridge&room=${ROOM + 1}`);

  await page.goBack();
  await page.reload();
  await button(page, "Share").click();
  assert.match(await page.locator(".code-address").innerText(), new RegExp(`room=${ROOM}&moves=1\\.`));
});
