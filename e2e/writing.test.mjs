// Writing a protocol: the editor, the steps of the exercise, and the user's protocol in the room.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { axe, shot, test } from "./harness.mjs";
import { becomes, button, caption, echo, go, isPlaying, open } from "./page.mjs";

const SOLUTION = await readFile(new URL("../tests/scripts/solution.rhai", import.meta.url), "utf8");

/** Replaces the whole text in the editor. */
async function write(page, code) {
  await page.locator("code-editor .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(code);
}

test("writing: from the first step to a protocol that runs in the room", async ({ newPage }) => {
  const page = await newPage({ path: "?write" });
  const panel = page.getByRole("complementary", { name: "Your protocol" });
  await panel.getByRole("heading", { name: "1 of 5: The message" }).waitFor();
  const hint = panel.getByRole("status");
  await becomes(async () => /Ada changed her mind/.test(await hint.innerText()), true);
  await write(page, SOLUTION.replace("new_id()", "newid()"));
  await becomes(async () => /There is no function newid\(\) \(line 2/.test(await hint.innerText()), true);
  await write(page, SOLUTION);
  for (const title of ["What a node remembers", "Learn from a message", "Pass it on", "Test it in a room"]) {
    await button(page, "Next step").click();
    await panel.getByRole("heading", { name: title }).waitFor();
  }
  assert.deepEqual((await axe(page)).violations, []);
  await button(page, "Try it in 60 rooms").click();
  await panel.getByText("worked in 20 of 20 rooms").first().waitFor();
  await shot(page, "writing-done");

  await button(page, "Run it here").click();
  await becomes(() => isPlaying(page), true);
  await becomes(async () => /told|passed/.test(await caption(page)), true);
  await write(page, SOLUTION.replace("let mine = this.books[this.port];", "let mine = this.shelf.top;"));
  await button(page, "Run it here").click();
  await becomes(() => isPlaying(page), false, "time stops at the mistake");
  assert.match(await hint.innerText(), /There is nothing here that could have top; check with == \(\) first \(line 26/);
  await becomes(async () => /'s protocol stopped at a mistake in line 26/.test(await caption(page)), true);
  await becomes(async () => (await page.locator("code-editor .cm-line.ran").count()) > 0, true, "the lines that ran are marked");
  assert.doesNotMatch(await echo(page), /refused/);

  await page.reload();
  await panel.getByRole("heading", { name: "5 of 5" }).waitFor();
  await becomes(async () => /this\.shelf\.top/.test(await page.locator("code-editor .cm-content").innerText()), true);
});

const code = (page) => page.locator("code-editor .cm-content").innerText();
const news = (page) => page.locator(".drafts-news").innerText();
const draft = (page, label) => page.locator("#draft").selectOption({ label });
const openFile = (page, name, text) => page.locator("#open-file").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

test("writing: a draft survives an example, a lesson, an exercise, a file and a second tab", async ({ newPage, site }) => {
  const page = await newPage({ path: "?write", permissions: ["clipboard-read", "clipboard-write"] });
  await write(page, "// mine");
  await button(page, "Flooding").click();
  await becomes(() => code(page), /^\/\/ Flooding/);
  await page.reload();
  await becomes(() => code(page), "// mine");
  await write(page, "// mine, later");
  await go(page, "Learn");
  await button(page, "Begin with lesson 1").click();
  await go(page, "Write");
  await becomes(() => code(page), "// mine, later");

  await openFile(page, "yes.txt", "# Yes\nnew 3\n# step: Answer\n# check: Yes\n#     expect(1, 1, \"\");\n");
  await page.getByRole("heading", { name: "1 of 1: Answer" }).waitFor();
  await write(page, "// homework");
  await button(page, "Copy link").click();
  await becomes(() => echo(page), /^copied a link/);
  const other = await page.context().newPage();
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  assert.ok(other.url().startsWith(`${site.url}#lesson.2.`));
  await becomes(() => code(other), "// homework");
  await write(other, "// other tab");
  await write(page, "// this tab");
  await becomes(() => news(page), /^Another tab has changed/);
  assert.deepEqual((await axe(page)).violations, []);
  await draft(page, "My protocol");
  await becomes(() => code(page), "// other tab");
  await draft(page, "My protocol (2)");
  await page.locator("code-editor .cm-content").press("ControlOrMeta+z");
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download").click()]);
  assert.deepEqual([download.suggestedFilename(), await readFile(await download.path(), "utf8")], ["my-protocol-2.rhai", "// this tab"]);

  await openFile(page, "a.rhai", "// from a file");
  await becomes(() => code(page), "// from a file");
  await button(page, "Delete").click();
  await button(page, "Bring it back").click();
  await becomes(() => code(page), "// from a file");
  await draft(page, "Built-in exercise: My protocol");
  await becomes(() => code(page), "// mine, later");
});

test("writing: what is typed before the editor has loaded stays, and a full or denied storage is reported", async ({ newPage, serve }) => {
  let release;
  const site = await serve([{ match: /editor[^/]*\.js$/, hold: new Promise((resolve) => (release = resolve)) }]);
  const init = () => {
    for (let size = 1 << 22, key = 0; size >= 1; key += 1) {
      try {
        localStorage.setItem(key, "x".repeat(size));
      } catch {
        size /= 2;
      }
    }
  };
  const page = await newPage({ path: "?write", site, init });
  await page.locator("code-editor textarea").fill("fn early(");
  await becomes(() => news(page), /storage is full, so “My protocol” could not be saved/);
  release();
  await becomes(() => code(page), "fn early(");
  const denied = await newPage({ path: "?write", init: () => Object.defineProperty(window, "localStorage", { value: null }) });
  await becomes(() => news(denied), /does not let the page save drafts/);
});

test("writing: everything that commit c190ec9 stored is still there", async ({ newPage }) => {
  const stored = await readFile(new URL("../tests/links/storage-c190ec9.json", import.meta.url), "utf8");
  const init = `for (const [area, all] of Object.entries(${stored})) Object.assign(window[area], all);`;
  const page = await open(newPage, { path: "", init });
  assert.deepEqual(await page.locator("html").evaluate(({ dataset }) => [dataset.theme, dataset.text, dataset.motion]), ["dark", "125", "still"]);
  await button(page, "Go on with Three in a ring, 3.000 s").waitFor();
  // Only the tab that stored a run can go back to it.
  await page.keyboard.press("ControlOrMeta+z");
  await becomes(() => echo(page), /^went back to: Three in a ring/);
  await go(page, "Write");
  await page.getByRole("heading", { name: "2 of 5" }).waitFor();
  await becomes(() => code(page), /"Gödel ☕"/);
});
