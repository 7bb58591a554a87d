// The code editor alone, on a page that has only the policy and the styles of the real one.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { axe, cases, DIST, shot, test } from "../support/harness.mjs";
import { becomes, open as openApp } from "../support/page.mjs";

const index = readFileSync(`${DIST}index.html`, "utf8");
const [policy] = index.match(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/) ?? [""];
const links = index.match(/<link rel="(stylesheet|icon)"[^>]*>/g).join("");
const [, script] = index.match(/ data-editor="([^"]+)"/);

const PROGRAM = `// Tells everyone about a new book.
fn on_message(m, from) {
    let known = this.books[m.port];
    if known == () {
        return;
    }
    send(bok, #{ title: "Middlemarch", count: 1 });
}
`;
const MARKS = [
  { line: 3, kind: "ran" },
  { line: 7, column: 10, kind: "error", text: "There is no variable bok." },
];

const escaped = (text) => text.replace(/&/g, "&amp;").replace(/"/g, "&quot;");

/** Opens a page with an editor between two buttons. `edits` has the detail of each event. */
async function open({ newPage, serve }, { text = "", marks = [], theme = "light", ...options } = {}) {
  const editor = `<code-editor label="Program" text="${escaped(text)}" marks="${escaped(JSON.stringify(marks))}"></code-editor>`;
  const body = `<!doctype html><html lang="en" data-theme="${theme}"><head><meta charset="utf-8">${policy}<title>Editor</title>
    <meta name="viewport" content="width=device-width, initial-scale=1">${links}</head>
    <body><main><h1>Editor</h1><button>Before</button>${editor}<button>After</button></main>
    <script src="${script}"></script></body></html>`;
  const site = await serve([{ match: /\/$/, body }]);
  const page = await newPage({ site, ...options });
  await page.locator("code-editor .cm-content").waitFor();
  await page.evaluate(() => {
    window.edits = [];
    document.addEventListener("edit", ({ detail }) => window.edits.push(detail));
    // The page would take these keys for shortcuts.
    document.addEventListener(
      "keydown",
      ({ target }) => target.localName === "code-editor" && console.error("A key left the editor."),
    );
  });
  const set = (name, value) =>
    page.locator("code-editor").evaluate((editor, [name, value]) => editor.setAttribute(name, value), [name, value]);
  const edits = () => page.evaluate(() => window.edits);
  return { page, content: page.getByRole("textbox", { name: "Program" }), set, edits };
}

for (const [theme, width] of [
  ["light", 1280],
  ["dark", 360],
]) {
  test(`editor: is readable and accessible, ${theme}, ${width} px`, async (tools) => {
    const { page, content } = await open(tools, {
      text: PROGRAM,
      marks: MARKS,
      theme,
      viewport: { width, height: 740 },
    });
    await shot(page, `editor-${theme}-${width}`);
    await content.click();
    await page.keyboard.press("Control+f");
    await shot(page, `editor-${theme}-${width}-search`);
    assert.deepEqual(await axe(page), { violations: [], incomplete: [] });
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
  });
}

test("editor: reports what the user types, and indents it", async (tools) => {
  const { page, content, set, edits } = await open(tools);
  await content.click();
  await page.keyboard.type("fn on_tick() {\nif true {\nsend(`{${this.port}`);\n}\n}");
  const typed = "fn on_tick() {\n    if true {\n        send(`{${this.port}`);\n    }\n}";
  assert.equal((await edits()).at(-1), typed);
  assert.equal(await page.locator("code-editor").getAttribute("text"), "");

  // The text that is there already moves neither the cursor nor the history.
  await set("text", typed);
  await page.keyboard.type("!");
  assert.equal((await edits()).at(-1), `${typed}!`);
  const before = (await edits()).length;
  await set("text", "let a = 1;");
  assert.equal(await content.innerText(), "let a = 1;");
  assert.equal((await edits()).length, before, "only the user's changes are reported");
  await page.keyboard.press("Control+z");
  assert.equal((await edits()).at(-1), `${typed}!`, "undo brings a replaced program back");
});

test("editor: highlights Rhai", async (tools) => {
  const text = [
    "/* one /* two */ one */ fn on_tick() {}",
    "private fn total(a, b) { this.sum + 0x1f + 1.5e3 } // on_tick",
    'let a = `no \\ escape ${if true { "\\"}" } else { \'x\' }} here`;',
    'let b = "one \\',
    '  fn"; 0..12',
  ].join("\n");
  const { content } = await open(tools, { text });
  const parts = await content.evaluate((text) => {
    const found = {};
    for (const { className, textContent } of text.querySelectorAll(".cm-line span[class]"))
      (found[className] ??= []).push(textContent);
    return found;
  });
  assert.deepEqual(parts, {
    comment: ["/* one /* two */ one */", "// on_tick"],
    keyword: ["fn", "private", "fn", "let", "if", "else", "let"],
    hook: ["on_tick"],
    function: ["total"],
    this: ["this"],
    number: ["0x1f", "1.5e3", "true", "0", "12"],
    string: ["`no \\ escape ${", '"\\"}"', "'x'", "} here`", '"one \\', '  fn"'],
  });
});

test("editor: the Tab key indents, and after Escape it leaves", async (tools) => {
  const { page, content, edits } = await open(tools, { text: "return;" });
  const focused = () => page.evaluate(() => document.activeElement.textContent || document.activeElement.localName);
  await page.getByRole("button", { name: "Before" }).focus();
  await page.keyboard.press("Tab");
  assert.equal(await focused(), "code-editor");
  assert.equal(
    await content.evaluate(
      (text) => text.getRootNode().getElementById(text.getAttribute("aria-describedby")).textContent,
    ),
    "The Tab key indents. To leave the editor, press Escape and then Tab.",
  );
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Shift+Tab");
  assert.deepEqual(await edits(), ["    return;", "        return;", "    return;"]);
  // Escape also clears the selection.
  await page.keyboard.press("Control+a");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  assert.equal(await focused(), "After");
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Shift+Tab");
  assert.equal(await focused(), "Before");
  assert.equal((await edits()).length, 3);
});

test("editor: marks move with the text", async (tools) => {
  const { page, content, set } = await open(tools, { text: PROGRAM, marks: MARKS });
  /** Returns the marked words, the number and text of each line that ran, and the lines with a message. */
  const marked = () =>
    content.evaluate((text) => {
      const lines = Array.from(text.querySelectorAll(".cm-line"));
      const number = (line) => lines.indexOf(line) + 1;
      const texts = (selector) => Array.from(text.querySelectorAll(selector), ({ textContent }) => textContent);
      const messages = Array.from(
        text.querySelectorAll(".message"),
        (message) => `${number(message.previousElementSibling)}: ${message.textContent}`,
      );
      return { wrong: texts(".wrong"), ran: Array.from(text.querySelectorAll(".ran"), number), messages };
    });
  assert.deepEqual(await marked(), { wrong: ["bok"], ran: [3], messages: ["7: There is no variable bok."] });
  assert.equal(await content.getAttribute("aria-invalid"), "true");
  assert.deepEqual(await page.locator(".message code").allInnerTexts(), ["bok"]);

  await content.click();
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("// More\n");
  assert.deepEqual(await marked(), { wrong: ["bok"], ran: [4], messages: ["8: There is no variable bok."] });
  await page.locator(".wrong").click();
  await page.keyboard.press("End");
  await page.keyboard.press("Enter");
  assert.deepEqual(await marked(), { wrong: ["bok"], ran: [4], messages: ["8: There is no variable bok."] });
  await page.locator(".wrong").dblclick();
  await page.keyboard.press("Delete");
  assert.deepEqual(await marked(), { wrong: [], ran: [4], messages: [] });

  // Screen readers read texts that are added to this part. They disappear soon.
  await page.locator(".cm-announced").evaluate((part) => {
    window.said = [];
    new MutationObserver((changes) =>
      window.said.push(
        ...changes.flatMap(({ addedNodes }) => Array.from(addedNodes, (node) => node.textContent.trim())),
      ),
    ).observe(part, { childList: true });
  });
  await set("marks", JSON.stringify([{ line: 2, column: 99, kind: "error", text: "Something is missing here." }]));
  assert.deepEqual(await marked(), { wrong: ["."], ran: [], messages: ["2: Something is missing here."] });
  const said = () => page.evaluate(() => window.said.filter(Boolean));
  assert.deepEqual(await said(), [], "nothing is read out while the user types");
  // The page asks for the line whenever the script is run.
  for (const request of ["2 2 1", "2 2 2"]) await set("show", request);
  assert.deepEqual(await said(), ["Line 2: Something is missing here."]);
  assert.equal(await content.getAttribute("translate"), "no");
  for (const marks of [
    "[{",
    "7",
    "null",
    '[null, 7, {"line": 99, "kind": "ran"}, {"line": 0, "kind": "error"}, {"line": 1.5, "kind": "ran"}, {"line": 1, "kind": "news"}]',
  ]) {
    await set("marks", marks);
    assert.deepEqual(await marked(), { wrong: [], ran: [], messages: [] }, marks);
  }
  assert.equal(await content.getAttribute("aria-invalid"), "false");

  // Marks are those of the new text, whichever is set first.
  await set("marks", '[{"line": 1, "kind": "ran"}]');
  await set("text", "let a = 1;");
  assert.deepEqual((await marked()).ran, [1]);
});

test("editor: typing beside a message changes nothing else", async (tools) => {
  const { page, content, set, edits } = await open(tools);
  await content.click();
  for (const text of cases(["one\n\nthree"], ["one\ntwo\nthree", "one\n\nthree", "\ntwo\n"])) {
    for (const [marked, typed] of [
      [1, 1],
      [1, 2],
      [2, 2],
      [2, 3],
      [3, 3],
    ]) {
      for (const key of ["End", "Home"]) {
        await set("text", text);
        await set("marks", JSON.stringify([{ line: marked, column: 1, kind: "error", text: "Wrong." }]));
        await page
          .locator(".cm-line")
          .nth(typed - 1)
          .click();
        await page.keyboard.press(key);
        await page.keyboard.type("12");
        const lines = text
          .split("\n")
          .map((line, at) => (at + 1 !== typed ? line : key === "End" ? `${line}12` : `12${line}`));
        assert.equal((await edits()).at(-1), lines.join("\n"), `message at ${marked}, ${key} of ${typed}`);
      }
    }
  }
});

test("editor: completes the names that fit, and leaves the Enter key alone after a whole one", async (tools) => {
  const { page, content, set, edits } = await open(tools);
  const offered = () => page.locator(".cm-completionLabel").allInnerTexts();
  const PROGRAM = "fn tell() { let sender = this.sent; #{ valid: 1 } }\n";
  const few = [
    ["this.se", ["seen", "sent"]],
    ["row.val", ["value", "valid", "values"]],
    ["se", ["send", "sender"]],
  ];
  const others = [
    ["this.t", ["tell"]],
    ["m.p", ["port", "payload"]],
    ["this.peers.sh", ["shift", "shuffle"]],
    ["request.val", ["value"]],
    ["m.va", ["valid"]],
    ["fn on_w", ["on_wake"]],
  ];
  for (const [typed, names] of cases(few, [...others, ...few])) {
    await set("text", PROGRAM);
    await content.click();
    await page.keyboard.press("Control+End");
    await page.keyboard.type(typed);
    await becomes(offered, names, typed);
  }
  await page.getByText("sends the message").waitFor();
  await shot(page, "editor-words");
  assert.deepEqual((await axe(page)).violations, []);
  await page.getByRole("option", { name: "sender" }).click();
  await page.keyboard.type(" send\nlet\n// se");
  assert.equal((await edits()).at(-1), `${PROGRAM}sender send\nlet\n// se`);
  assert.equal(await page.getByRole("listbox").count(), 0);
});

test("editor: hovering shows the reference", async (tools) => {
  const { page } = await open(tools, { text: "list.update(x);" });
  const hover = (text) => page.locator(".cm-line", { hasText: text }).hover({ position: { x: 56, y: 9 } });
  const rows = () => page.locator(".reference-row").allInnerTexts();
  await hover("list.update");
  await becomes(rows, ["list.update([4, 5])\nappends those items that are not there"]);
});

test("editor: completes a function with its brackets, unless one follows", async (tools) => {
  const { page, content, set, edits } = await open(tools);
  const PROGRAM = "fn tell(m) { }\n";
  // The # is typed after the completion, and shows the cursor.
  const few = [
    ["random_p", "", "random_peer", "random_peer()#"],
    ["sen", ";", "send", "send(#);"],
    ["sen", "(a, m)", "send", "send#(a, m)"],
  ];
  const others = [
    ["this.peers.le", "", "len", "this.peers.len()#"],
    ["this.te", "", "tell", "this.tell(#)"],
    ["this.pe", "", "peers", "this.peers#"],
  ];
  for (const [typed, after, name, expected] of cases(few, [...others, ...few])) {
    await set("text", PROGRAM + after);
    await content.click();
    for (const key of ["Control+End", "Home"]) await page.keyboard.press(key);
    await page.keyboard.type(typed);
    await becomes(() => page.locator(".cm-completionLabel").first().innerText(), name);
    await page.getByRole("option").first().click();
    await page.keyboard.type("#");
    assert.equal((await edits()).at(-1), PROGRAM + expected);
  }
});

test("editor: shows a warning at its line, and scrolls to a mistake unless the user is typing", async (tools) => {
  const text = Array.from({ length: 200 }, (_, index) => `let line = ${index + 1};`).join("\n");
  const { page, content, set } = await open(tools, { marks: [], text: "" });
  const editor = page.locator("code-editor");
  await editor.evaluate((editor) => (editor.style.height = "20rem"));
  const isAtTop = () => page.locator(".cm-scroller").evaluate(({ scrollTop }) => scrollTop < 100);
  await content.click();
  await page.keyboard.insertText(text);
  await becomes(isAtTop, false);
  await set(
    "marks",
    JSON.stringify([
      { line: 2, column: 5, kind: "error", text: "Wrong." },
      { line: 3, column: 5, kind: "warning", text: "Odd." },
    ]),
  );
  await becomes(isAtTop, true);
  assert.deepEqual(
    [await page.locator(".message.warning").innerText(), await page.locator(".doubtful").innerText()],
    ["Odd.", "line"],
  );
  await page.keyboard.type(" ");
  await becomes(isAtTop, false);
  await set("marks", JSON.stringify([{ line: 1, column: 5, kind: "error", text: "Also wrong." }]));
  await page.evaluate(async () => {
    for (let frames = 0; frames < 4; frames += 1) await new Promise(requestAnimationFrame);
  });
  assert.equal(await isAtTop(), false);
});

test("editor: a program to read scrolls to a line, and Tab leaves it", async (tools) => {
  const text = Array.from({ length: 300 }, (_, index) => `let line = ${index + 1};`).join("\n");
  const { page, content, set, edits } = await open(tools, { text });
  await set("readonly", "");
  const editor = page.locator("code-editor");
  await editor.evaluate((editor) => {
    editor.style.height = "20rem";
    for (const line of [0, 301, "x", 200]) editor.show(line);
  });
  await page.getByText("let line = 200;").waitFor();
  assert.equal(await page.evaluate(() => scrollY), 0);
  await content.focus();
  await page.keyboard.type("x");
  await page.keyboard.press("Tab");
  assert.equal(await page.evaluate(() => document.activeElement.textContent), "After");
  assert.deepEqual(await edits(), []);

  // Another place on the page, with changes meanwhile.
  await editor.evaluate((editor) => {
    editor.remove();
    editor.removeAttribute("readonly");
    editor.setAttribute("text", "let moved = true;");
    document.querySelector("main").prepend(editor);
    editor.focus();
  });
  await page.keyboard.type("!");
  assert.deepEqual(await edits(), ["!let moved = true;"]);
});

test("editor: the page loads it when it is first needed, once", async ({ newPage }) => {
  const page = await openApp(newPage);
  const loads = () =>
    page.evaluate(() => performance.getEntriesByType("resource").filter(({ name }) => /\/editor\b/.test(name)).length);
  assert.equal(await loads(), 0);
  await page.evaluate(async () => {
    await Promise.all([window.watercooler.loadEditor(), window.watercooler.loadEditor()]);
    document.querySelector(".app").prepend(Object.assign(document.createElement("code-editor"), { id: "program" }));
    document.getElementById("program").setAttribute("label", "Program");
    document.getElementById("program").focus();
  });
  assert.equal(await loads(), 1);
  const keys = "? 12 pn";
  await page.keyboard.type(keys);
  assert.equal(await page.getByRole("textbox", { name: "Program" }).innerText(), keys);
});

test("editor: Apply mends all places of a kind, one undo takes it back, and the node shows the result", async ({
  newPage,
}) => {
  const page = await openApp(newPage, { path: "?write", viewport: { width: 1280, height: 720 } });
  const code = async () => (await page.locator("code-editor .cm-line").allTextContents()).join("\n");
  const typed = `fn on_start(book) { self.rows = {}; print("😀"); }
fn on_timer() { for peer in self.peers { self.rows[peer] = #{ beat: 1 }; print(peer); } }`;
  await page.locator("code-editor .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(typed);
  await becomes(() => page.locator("code-editor .message code").allInnerTexts(), ["this", "self"]);
  assert.deepEqual((await axe(page)).violations, []);

  await page.getByRole("button", { name: "Apply in 3 places" }).click();
  await becomes(code, typed.replaceAll("self", "this"));
  await page.keyboard.press("ControlOrMeta+z");
  await becomes(code, typed);
  for (const name of ["Apply in 3 places", "Apply"]) {
    await page.getByRole("button", { name, exact: true }).waitFor();
    await page.keyboard.press("Alt+Enter");
  }
  await becomes(code, typed.replaceAll("self", "this").replace("{}", "#{}"));

  await page.getByRole("button", { name: "Run it here" }).click();
  await page
    .getByRole("table", { name: "this.rows" })
    .getByRole("rowheader", { name: /^\d+ \w+$/ })
    .first()
    .waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  await page.locator(".node-pane").getByRole("button", { name: "Log" }).click();
  await page.locator(".node-log .printed").first().waitFor();
});

test("editor: Apply all follows all safe advice as one undo, also beyond a mistake without a button", async ({
  newPage,
}) => {
  const page = await openApp(newPage, { path: "?write", viewport: { width: 1280, height: 720 } });
  const code = async () => (await page.locator("code-editor .cm-line").allTextContents()).join("\n");
  const typed = `def on_start(self, book):
    self.pairs = []
    for peer in self.peers:
        self.pairs.append((peer, "😀"))`;
  const mended = `fn on_start(book) {
    this.pairs = [];
    for peer in this.peers {
        this.pairs.push((peer, "😀"));
    }
}`;
  await page.locator("code-editor .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(typed);
  await page.getByRole("button", { name: "Apply all", exact: true }).click();
  await becomes(code, mended);
  await becomes(() => page.locator("code-editor .message").innerText(), /no tuples/);
  assert.equal(await page.locator("code-editor .message button").count(), 0);

  await page.keyboard.press("ControlOrMeta+z");
  await becomes(code, typed);
  await page.keyboard.press("ControlOrMeta+Home");
  await page.keyboard.insertText("import random\n");
  await page.getByRole("button", { name: "Apply all other advice" }).waitFor();
  await page.keyboard.press("Shift+Alt+Enter");
  await becomes(code, `import random;\n${mended}`);
});

test("editor: Python is indented as it is typed, and Apply all leaves a note where a line means something else", async ({
  newPage,
}) => {
  const page = await openApp(newPage, { path: "?write", viewport: { width: 1280, height: 720 } });
  const lines = () => page.locator("code-editor .cm-line").allTextContents();
  await page.locator("code-editor .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("def on_timer(self):\nn = 7\nprint(n / 2)");
  await becomes(lines, ["def on_timer(self):", "    n = 7", "    print(n / 2)"]);

  await page.getByRole("button", { name: "Apply all", exact: true }).click();
  await becomes(async () => (await lines())[2], /^ {4}\/\/ Check the next line: /);
  await becomes(() => page.locator("code-editor .message.warning").innerText(), /7 \/ 2 is 3/);
});
