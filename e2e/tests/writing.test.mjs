// Writing a protocol: the editor, the steps of the exercise, and the user's protocol in the room.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { axe, cases, shot, test } from "../support/harness.mjs";
import { becomes, button, caption, clock, echo, give, go, isPlaying, open, rest, stopSoon } from "../support/page.mjs";

const SOLUTION = await readFile(new URL("../../tests/protocols/solution.rhai", import.meta.url), "utf8");

const LAPTOP = { width: 1280, height: 720 };
/** The time for many runs on a busy machine, in milliseconds. */
const LONG = 120_000;

/** Returns whether all of an element is in the window, and not hidden by scrolling. */
const isInSight = (locator) =>
  locator.evaluate(
    (element) =>
      new Promise((resolve) =>
        new IntersectionObserver(([seen]) =>
          resolve(seen.intersectionRect.height >= seen.boundingClientRect.height - 1),
        ).observe(element),
      ),
  );

/** Presses a button in the menu beside the list of drafts. */
async function inMenu(page, item) {
  await page.locator(".drafts-menu > summary").click();
  await button(page, item).click();
}

/** Replaces the whole text in the editor. */
async function write(page, code) {
  await page.locator("code-editor .cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(code);
}

test("writing: a challenge leads from Learn to a wrong answer, its hint and the search", async ({ newPage }) => {
  const counter = await readFile(new URL("../../tests/protocols/counter/counts.rhai", import.meta.url), "utf8");
  const page = await newPage({ path: "?learn", viewport: LAPTOP });
  await page.getByRole("button", { name: /^Counter/ }).click();
  const panel = page.getByRole("complementary", { name: "Your protocol" });
  const tryRooms = () => page.getByRole("button", { name: /^Try / }).click();
  await tryRooms();
  await panel.getByRole("listitem").filter({ hasText: "answers 0, but the sum is" }).waitFor();
  await write(
    page,
    counter.replace("max(this.counts[port] ?? 0, m.counts[port])", "(this.counts[port] ?? 0) + m.counts[port]"),
  );
  await button(page, "Find a bug").click();
  await panel
    .locator(".verdict", { hasText: "A node answers with more than was requested" })
    .waitFor({ timeout: LONG });
  await panel.getByRole("button", { name: /line 15 writes/ }).waitFor();
  assert.equal(await panel.getByRole("checkbox", { name: "Restart" }).isChecked(), false);
  assert.deepEqual((await axe(page)).violations, []);
});

test("writing: a protocol opens as a script in its room, which never runs old code unnoticed", async ({ newPage }) => {
  const swim = await readFile(new URL("../../protocols/swim.rhai", import.meta.url), "utf8");
  const page = await open(newPage, { viewport: LAPTOP });
  await page.locator(".protocol").click();
  const dialog = page.getByRole("dialog", { name: "Protocol" });
  await dialog.getByRole("button", { name: /^Cyclon/ }).click();
  assert.equal(await button(dialog, "Read and change the code").count(), 0);
  await dialog.getByRole("button", { name: /^SWIM/ }).click();
  await button(dialog, "Read and change the code").click();
  await page.getByRole("listitem").filter({ hasText: "Delete rule 6" }).waitFor();
  assert.equal(await page.locator("#draft option:checked").innerText(), "SWIM as a script");
  assert.equal(await isPlaying(page), true);
  assert.deepEqual((await axe(page)).violations, []);
  await write(page, swim.replace("HELPERS = 3", "HELPERS = 0"));
  await page.locator(".code-status.outdated").waitFor();
  await button(page, "Run it here").click();
  await page.locator(".code-status.outdated").waitFor({ state: "detached" });
  assert.equal(await page.locator("#draft option:checked").innerText(), "SWIM as a script");
  await button(page, "Find a bug").click();
  assert.equal(await page.getByRole("checkbox", { name: "Join" }).isChecked(), false);
});

test("writing: the button Code opens the script of the room's protocol", async ({ newPage }) => {
  const page = await open(newPage, { path: "?scenario=ping-ask-suspect", viewport: LAPTOP });
  await button(page, "Code").click();
  await becomes(() => page.locator("#draft option:checked").innerText(), "SWIM as a script");
});

test("writing: from the first step to a protocol that runs in the room", async ({ newPage }) => {
  const page = await newPage({ path: "?write", viewport: LAPTOP });
  const panel = page.getByRole("complementary", { name: "Your protocol" });
  await panel.getByRole("heading", { name: "1 of 5: The message" }).waitFor();
  const hint = panel.getByRole("status");
  await becomes(async () => /Ada changed her mind/.test(await hint.innerText()), true);
  await write(page, SOLUTION.replace("new_id()", "newid()"));
  await becomes(async () => /no function newid/.test(await hint.innerText()), true);
  await write(page, SOLUTION);
  for (const title of ["What a node remembers", "Learn from a message", "Pass it on", "Test it in a room"]) {
    // The second click lands on the button of the next step, and must not press it.
    await button(page, "Next step").dblclick();
    await panel.getByRole("heading", { name: title }).waitFor();
    assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 720, "the page does not scroll");
  }
  assert.deepEqual((await axe(page)).violations, []);
  await page.getByRole("button", { name: /^Try \d+ rooms/ }).click();
  await panel
    .getByText(/^worked in \d+ of \d+ rooms/)
    .first()
    .waitFor();
  await panel.getByText("All steps pass.").waitFor({ timeout: LONG });
  assert.equal(await page.title(), "Write - Watercooler");
  await shot(page, "writing-done");

  await button(page, "Run it here").click();
  await becomes(() => isPlaying(page), true);
  await becomes(async () => /So far|heard|knows everything/.test(await caption(page)), true);
  await write(page, SOLUTION.replace("let mine = this.books[this.port];", "let mine = this.shelf.top;"));
  await button(page, "Run it here").click();
  await becomes(() => isPlaying(page), false, "time stops at the mistake");
  assert.match(await hint.innerText(), /top.*\(line 26/);
  await becomes(async () => /'s protocol stopped at an error in line 26/.test(await caption(page)), true);
  await becomes(
    async () => (await page.locator("code-editor .cm-line.ran").count()) > 0,
    true,
    "the lines that ran are marked",
  );
  assert.doesNotMatch(await echo(page), /refused/);

  await page.reload();
  await panel.getByRole("heading", { name: "5 of 5" }).waitFor();
  await becomes(async () => /this\.shelf\.top/.test(await page.locator("code-editor .cm-content").innerText()), true);
});

const code = async (page) => (await page.locator("code-editor .cm-line").allTextContents()).join("\n");
const news = (page) => page.locator(".drafts-news").innerText();
const draft = (page, label) => page.locator("#draft").selectOption({ label });
const openFile = (page, name, text) =>
  page.locator("#open-file").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

test("writing: an iPad opens any script and offers Download, and unsaved text holds the page", async ({ newPage }) => {
  const init = () => Object.defineProperty(Navigator.prototype, "vendor", { value: "Apple Computer, Inc." });
  const page = await open(newPage, { path: "?write", init });
  assert.equal(await page.locator("#open-file").getAttribute("accept"), null);
  await openFile(page, "mine.rhai.txt", Buffer.from("// J\xfcrgen\n\xa0fn on_timer() { }", "latin1"));
  await becomes(() => code(page), /^\/\/ Jürgen/);
  assert.match(await news(page), /seven days/);
  await Promise.all([page.waitForEvent("download"), button(page, "Download this one").click()]);

  const asks = () => page.evaluate(() => !dispatchEvent(new Event("beforeunload", { cancelable: true })));
  assert.equal(await asks(), false);
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  });
  await write(page, "// unsaved");
  await becomes(() => news(page), /storage is full/);
  assert.equal(await asks(), true);
});

test("writing: a draft survives an example, a lesson, an exercise, a file and a second tab", async ({
  newPage,
  site,
}) => {
  const page = await newPage({ path: "?write", permissions: ["clipboard-read", "clipboard-write"] });
  await write(page, "// mine");
  const example = page.locator(".drafts-menu button", { hasText: "Flooding" });
  assert.equal(await example.count(), 0, "it would solve the exercise");
  await page.getByLabel("What to write").selectOption({ label: "Free writing" });
  await inMenu(page, "Flooding");
  await becomes(() => code(page), /^\/\/ Flooding/);
  await page.getByLabel("What to write").selectOption({ index: 0 });
  await becomes(() => code(page), "// mine");
  await write(page, "// mine, later");
  await go(page, "Learn");
  await button(page, "Begin with lesson 1").click();
  await go(page, "Write");
  await becomes(() => code(page), "// mine, later");

  await openFile(page, "yes.txt", '# Yes\nnew 3\n# step: Answer\n# check: Yes\n#     expect(1, 1, "");\n');
  await page.getByRole("heading", { name: "1 of 1: Answer" }).waitFor();
  await write(page, "// homework");
  await inMenu(page, "Copy link");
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
  const [download] = await Promise.all([page.waitForEvent("download"), inMenu(page, "Download")]);
  assert.deepEqual(
    [download.suggestedFilename(), await readFile(await download.path(), "utf8")],
    ["my-protocol-2.rhai", "// this tab"],
  );

  await openFile(page, "a.rhai", "// from a file");
  await becomes(() => code(page), "// from a file");
  await inMenu(page, "Delete");
  await button(page, "Bring it back").click();
  await becomes(() => code(page), "// from a file");
  await draft(page, "Built-in exercise: My protocol");
  await becomes(() => code(page), "// mine, later");
});

test("writing: what is typed before the editor has loaded stays, and a full or denied storage is reported", async ({
  newPage,
  serve,
}) => {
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
  const denied = await newPage({
    path: "?write",
    init: () => Object.defineProperty(window, "localStorage", { value: null }),
  });
  await becomes(() => news(denied), /does not let the page save drafts/);
});

test("writing: everything that commit c190ec9 stored is still there", async ({ newPage }) => {
  const stored = await readFile(new URL("../../tests/data/links/storage-c190ec9.json", import.meta.url), "utf8");
  const init = `for (const [area, all] of Object.entries(${stored})) Object.assign(window[area], all);`;
  const page = await open(newPage, { path: "", init });
  assert.deepEqual(
    await page.locator("html").evaluate(({ dataset }) => [dataset.theme, dataset.text, dataset.motion]),
    ["dark", "125", "still"],
  );
  await button(page, "Go on with Three in a ring, 3.0 s").click();
  await becomes(() => echo(page), /: Three in a ring/);
  await go(page, "Write");
  await page.getByRole("heading", { name: "2 of 5" }).waitFor();
  await becomes(() => code(page), /"Gödel ☕"/);
});

test("writing: 24 lines, the memory and the answer to why are in sight, and the editor goes to new code", async ({
  newPage,
}) => {
  const page = await open(newPage, { path: "?write", viewport: LAPTOP });
  const line = (text) => page.locator("code-editor .cm-line", { hasText: text });
  await write(page, Array.from({ length: 60 }, (_, at) => `// line ${at + 1}.`).join("\n"));
  await page.keyboard.press("ControlOrMeta+Home");
  await becomes(async () => [await isInSight(line("line 1.")), await isInSight(line("line 24."))], [true, true]);
  await button(page, "Skip this step").click();
  await becomes(() => isInSight(line("fn on_start")), true, "the new stub");
  await button(page, "Run it here").click();
  assert.ok(await isInSight(page.getByRole("rowheader", { name: "this.seen" })));
  await button(page, "Why not? ada about grace").click();
  await becomes(() => isInSight(page.locator("#answer")), true);
  await button(page, "Reference").click();
  await page.getByRole("heading", { name: "In Rhai's book, but not here" }).waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollHeight), 720);
});

test.inBothBuilds(
  "writing: every room has a result, and a failed one opens at its moment with the node selected",
  async ({ newPage }) => {
    const page = await open(newPage, { path: "?write", viewport: LAPTOP });
    await openFile(
      page,
      "two.txt",
      "# Two\nnew 3\n# step: Tell\n# room: Split, within 4 s -> partition 8001 | 8002,8003\n# room: Quiet, within 7 s\n",
    );
    await page.getByRole("heading", { name: "1 of 1: Tell" }).waitFor();
    await write(page, SOLUTION);
    await page.getByRole("button", { name: /^Try \d+ rooms/ }).click();
    await becomes(
      () => page.locator(".checks > li").evaluateAll((rows) => rows.map((row) => row.classList[0])),
      ["fails", "passes"],
    );
    await page.getByRole("button", { name: "Show me: Split" }).click();
    await rest(page);
    assert.match(await clock(page), /^4\.0/);
    await page
      .getByRole("region", { name: /^Node / })
      .getByRole("heading", { name: /^Why does \w+ not know/ })
      .waitFor();
    await page.locator("code-editor .cm-line.ran .line-note").first().waitFor();
    assert.equal(await page.locator("#draft option:checked").innerText(), "My protocol");
  },
);

test("writing: a file or a link with a script shows that script, and changes no draft", async ({ newPage, site }) => {
  const page = await open(newPage, { path: "?write" });
  await write(page, "// mine");
  const drafts = (page) =>
    page.evaluate(() => Object.entries(localStorage).filter(([key]) => key.startsWith("watercooler.draft.")));
  const before = await drafts(page);
  await openFile(page, "run.txt", "new 3\nscript theirs\n```\nfn on_timer() { print(7); }\n```\nrun 5s\n");
  await becomes(() => code(page), /print\(7\)/);
  await page.waitForURL(/#./);
  await page.reload();
  await becomes(() => code(page), /print\(7\)/, "also after a reload");
  const { hash } = new URL(page.url());
  for (const query of cases([""], ["?write", ""])) {
    const other = await page.context().newPage();
    await other.goto(site.url + query + hash);
    if (!query) await go(other, "Write");
    await becomes(() => code(other), /print\(7\)/);
  }
  assert.deepEqual(await drafts(page), before);
  await draft(page, "My protocol");
  await becomes(() => code(page), "// mine");
  await button(page, "Show its code").click();
  await becomes(() => code(page), /print\(7\)/);
});

const runFile = (script, commands) => `script mine\n\`\`\`\n${script}\n\`\`\`\n${commands}\n`;

test("writing: Memory shows ten rows on a laptop, and a challenge's script needs its question", async ({ newPage }) => {
  const script = await readFile(new URL("../../tests/protocols/alive/heartbeats.rhai", import.meta.url), "utf8");
  const page = await open(newPage, { path: "?write", viewport: { width: 1366, height: 768 } });
  await openFile(page, "run.txt", runFile(script, "set gossip 1s\nnew 10"));
  await rest(page);
  await give(page, "run 10s");
  await becomes(() => isInSight(page.locator(".node-map tbody tr").nth(9)), true);
  await write(page, script.replace(/const QUESTION.*/, ""));
  await button(page, "Run it here").click();
  await becomes(() => echo(page), /need const QUESTION = "members"/);
});

test("writing: a typed run stops at an error, and a silent script is searched for a bug", async ({ newPage }) => {
  const page = await open(newPage, { viewport: LAPTOP });
  await openFile(page, "run.txt", runFile("fn on_timer() { if now() > 2000 { nothing(); } }", "set gossip 1s\nnew 2"));
  await rest(page);
  await give(page, "run 9s");
  await becomes(() => echo(page), /no function nothing/);
  assert.ok(Number.parseFloat(await clock(page)) < 4);

  const tellsOnce = `const QUESTION = "set";
    fn on_start(book) { this.values = []; }
    fn on_request(request) { this.values.push(request.value); for peer in this.peers { send(peer, request); } }
    fn on_message(m, from) { if m.value !in this.values { this.values.push(m.value); } }
    fn answer() { this.values }`;
  await openFile(page, "run.txt", runFile(tellsOnce, "new 2\npartition 8001 | 8002\nrequest 8001 7\nat 3s heal"));
  await rest(page);
  await give(page, "run 20s");
  await becomes(() => caption(page), /every way is open/i);
  await button(page, "Find a bug").click();
  await page.locator(".sentences").first().waitFor({ timeout: LONG });
});

test.inBothBuilds("writing: a line of the log puts its values beside the code", async ({ newPage }) => {
  const page = await open(newPage, { path: "?write", viewport: LAPTOP });
  await write(page, SOLUTION);
  await button(page, "Run it here").click();
  await page
    .getByRole("region", { name: /^Node / })
    .getByRole("button", { name: "Log" })
    .click();
  const line = page.locator(".node-log button", { hasText: /passed it on/ }).first();
  await line.waitFor();
  await button(page, "Pause").click();
  await line.click();
  const notes = page.locator("code-editor .cm-line.ran .line-note");
  await notes
    .filter({ hasText: /true|false|writes/ })
    .first()
    .waitFor();
  await shot(page, "writing-values");

  await write(page, `// Changed.\n${SOLUTION}`);
  await becomes(() => page.locator("code-editor .line-note").count(), 0);
});

test("writing: the optional step's bug is found, explained and mended", async ({ newPage }) => {
  const page = await open(newPage, { path: "?write", viewport: LAPTOP });
  await write(page, SOLUTION);
  for (let step = 1; step < 5; step += 1) await button(page, "Next step").click();
  await button(page, "Optional step").click();
  await page.getByRole("heading", { name: "Step 6, optional" }).waitFor();
  await button(page, "Find a bug").click();
  const sentences = page.locator(".sentences button");
  await sentences.first().waitFor({ timeout: LONG });
  await becomes(() => page.locator(".case-diagram g.order").count(), await sentences.count());
  await page.locator(".sentences [aria-current]").first().waitFor();
  await sentences
    .filter({ hasText: /line \d+/ })
    .first()
    .click();
  await page.locator("code-editor .cm-line.ran").first().waitFor();
  await sentences.filter({ hasText: "line 14" }).click();
  await page.locator("code-editor .cm-line.suspect .line-note", { hasText: "true" }).waitFor();
  await page.getByRole("table", { name: "The fields that matter" }).waitFor();
  await shot(page, "writing-bug");
  assert.deepEqual((await axe(page)).violations, []);

  const noted = page.locator("code-editor .cm-line.suspect", { has: page.locator(".line-note") }).first();
  const lineText = await noted.evaluate((line) =>
    line.textContent.replace(line.querySelector(".line-note").textContent, ""),
  );
  await noted.locator(".line-note").click();
  await page.keyboard.type("@");
  const typedIn = await page.locator("code-editor .cm-line", { hasText: "@" }).textContent();
  assert.ok(
    typedIn.replace("@", "").startsWith(lineText),
    `a click on a note puts the cursor in its line, not in ${typedIn}`,
  );

  await write(page, SOLUTION.replace("this.books = #{};", "this.books = #{ };"));
  await button(page, "Run the case again").click();
  await page.getByText("This case works now").waitFor({ timeout: LONG });
  await stopSoon(page, "body", "Cancel");
  await button(page, "Search").click();
  await page.getByText("Cancelled").waitFor();
  await button(page, "Back").click();
  await page.getByRole("heading", { name: "5 of 5" }).waitFor();
  await becomes(() => code(page), /this\.books = #\{\};/);
});

test("writing: Experiments finds the node that infect and die misses", async ({ newPage }) => {
  const page = await open(newPage, { path: "?experiments=bugs" });
  await page.locator("#hunted").selectOption({ label: "infect-and-die" });
  await button(page, "Find a bug").click();
  await page.getByText("The nodes never agree").waitFor({ timeout: LONG });
  await page.getByRole("img", { name: /^Space-time diagram of the case/ }).waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  await button(page, "Open in the playground").click();
  await page.locator(".lanes-drawing").waitFor();
});

test("writing: an exercise's own judge fails or passes", async ({ newPage }) => {
  const read = (path) => readFile(new URL(`../../${path}`, import.meta.url), "utf8");
  const [exercise, right] = await Promise.all(
    ["examples/exercises/membership.txt", "tests/protocols/membership.rhai"].map(read),
  );
  const page = await open(newPage, { path: "?write", viewport: LAPTOP });
  const results = page.getByRole("group", { name: "Results" });
  const tried = async (code, selector, hasText) => {
    await write(page, code);
    await page.getByRole("button", { name: /^Try / }).click();
    await results.locator(selector, { hasText }).waitFor({ timeout: LONG });
  };

  await openFile(page, "membership.txt", exercise);
  await results.getByText("A crash and a restart").waitFor();
  await tried(right.replace("12000", "999000"), ".fails", /kiran lists 8003, which is dead/);
  await results
    .getByRole("button", { name: /^Show me/ })
    .first()
    .click();
  await page.locator(".caption p", { hasText: /kiran lists 8003, which is dead/i }).waitFor();
  assert.equal(await page.getByRole("button", { name: "Find a bug" }).count(), 0);
  await shot(page, "writing-judge");
  await tried(right, ".passes", "worked in 2 of 2 rooms");
});
