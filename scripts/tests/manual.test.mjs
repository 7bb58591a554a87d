// `make tools`: tests the pages that scripts/site/manual.mjs makes. e2e/tests/manual.test.mjs opens them in a browser.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { documents, groups, read, ROOT } from "../site/documents.mjs";

/** The parts of the app's page that the manual reads. */
const APP_PAGE = `<meta content="default-src 'self'"><link href="favicon.svg"><link rel="license">
<script data-js="./app.js" data-wasm="./app.wasm"></script>`;

const site = mkdtempSync(join(tmpdir(), "manual-"));
after(() => rmSync(site, { recursive: true }));
writeFileSync(join(site, "index.html"), APP_PAGE);
execFileSync(process.execPath, [fileURLToPath(new URL("scripts/site/manual.mjs", ROOT))], {
  env: { ...process.env, TRUNK_STAGING_DIR: site },
});

const page = (name) => readFileSync(join(site, name), "utf8");
const between = (text, start, end) => text.split(start)[1]?.split(end)[0] ?? "";
const hrefs = (html) => Array.from(html.matchAll(/<a href="([^"]*)"/g), ([, href]) => href);
const outline = (html) => between(html, '<nav class="outline', "</nav>");

test("every link of a document is a link on its page, to a page that is kept for offline use", () => {
  const kept = between(page("index.html"), 'data-pages="', '"').split(" ");
  for (const { name, links } of documents()) {
    const main = between(page(`manual-${name}.html`), "<main>", "</main>");
    const shown = hrefs(main.replace(/<nav class="outline.*?<\/nav>/, "")).filter(
      (href) => !/^\.\/picture-/.test(href),
    );
    assert.equal(shown.length, links.filter(({ type }) => type === "link").length, name);

    for (const href of shown.filter((href) => href.startsWith("./manual"))) {
      const [stem] = href.slice(2).split(".html");
      assert.ok(existsSync(join(site, `${stem}.html`)) && kept.includes(stem), `${href} in ${name}`);
    }
  }
});

test("the page of a linked file saves it unchanged, and that of a folder has all its files", () => {
  const html = page("manual-file-examples-exercises-maximum-txt.html");
  const saved = Buffer.from(between(html, ";base64,", '"'), "base64").toString();
  assert.equal(saved, read("examples/exercises/maximum.txt"));
  assert.match(html, /download="maximum\.txt"/);
  assert.match(page("manual-file-tests-bugs.html"), /download="gives-up\.rhai".*download="planted\.rs"/s);
});

test("the outline of a long page names its protocols or commands, and leads to them", () => {
  for (const [name, labels] of [
    ["built-in-protocols", ["flooding", "swim"]],
    ["commands", ["new", "latency", "help"]],
  ]) {
    const html = page(`manual-${name}.html`);
    for (const label of labels) assert.equal(outline(html).split(`>${label}</a>`).length, 2, label);
    for (const href of hrefs(outline(html))) assert.equal(html.split(` id="${href.slice(1)}"`).length, 2, href);
  }
});

test("the list of pages begins with the guides, and unfolds another group only for one of its pages", () => {
  const unfolded = (name) => Array.from(page(name).matchAll(/<details open><summary>([^<]+)/g), ([, title]) => title);
  assert.deepEqual(
    groups().map(({ title }) => title),
    ["Guides", "Reference", "For contributors"],
  );
  assert.deepEqual(unfolded("manual-tour.html"), ["Guides"]);
  assert.deepEqual(unfolded("manual-limits.html"), ["Guides", "Reference"]);
});
