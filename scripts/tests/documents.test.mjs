// `make tools`: tests that the links of all documents work on a code host. e2e/tests/site-links.test.mjs follows them on the site.

import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { APP, documentAt, documents, groups, releasedAnchors, ROOT, target } from "../site/documents.mjs";

const pages = documents();
const all = [documentAt("README.md"), ...pages];
const links = all.flatMap(({ path, links }) => links.map(({ href }) => ({ from: path, href })));
const has = (document, wanted) => document && (!wanted || document.headings.some(({ anchor }) => anchor === wanted));

function isDead({ from, href }) {
  if (href.startsWith("https://") || href.startsWith(APP)) return false;
  const { path, anchor } = target(from, href);
  if (href.includes("?") || !existsSync(new URL(path, ROOT))) return true;
  return Boolean(anchor) && !has(documentAt(path), anchor);
}

test("every link leads to a file and a heading, or to the app", () => {
  assert.deepEqual(links.filter(isDead), []);
});

test("the README lists every document once", () => {
  const listed = groups().flatMap(({ entries }) => entries.map(({ path }) => path));
  assert.deepEqual(listed.sort(), pages.map(({ path }) => path).sort());
});

test("every picture is shown", () => {
  const linked = links.map(({ from, href }) => target(from, href).path);
  const unused = readdirSync(new URL("docs/pictures/", ROOT)).filter(
    (name) => !linked.includes(`docs/pictures/${name}`),
  );
  assert.deepEqual(unused, []);
});

test("every released anchor leads to a heading; scripts/release/released-anchors.txt says where one has moved", () => {
  const byName = new Map(pages.map((page) => [page.name, page]));
  const lost = releasedAnchors().filter(({ name, anchor }) => !has(byName.get(name), anchor));
  assert.deepEqual(lost, []);
});
