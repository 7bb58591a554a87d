// The documents of the manual, read from their Markdown files: titles, headings, links, and the groups that the README sorts them into.

import { readdirSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { Marked } from "../../editor/node_modules/marked/lib/marked.esm.js";

export const ROOT = new URL("../../", import.meta.url);
/** The address of `make serve`. Documents link to the app by it, because a code host has no app; the site links to its own. */
export const APP = "http://127.0.0.1:8080/";

export const read = (path) => readFileSync(new URL(path, ROOT), "utf8");

/** Returns the text of inline tokens, without markup. */
export const plain = (tokens) => tokens.map((token) => (token.tokens ? plain(token.tokens) : token.text)).join("");

/** Reads a document. Each heading gets the `anchor` that GitHub gives it, so that one link works there and on the site. */
export function documentAt(path) {
  const marked = new Marked();
  const tokens = marked.lexer(read(path));
  const [headings, links, counts] = [[], [], new Map()];
  marked.walkTokens(tokens, (token) => {
    if (token.type === "link" || token.type === "image") links.push(token);
    if (token.type !== "heading") return;
    const anchor = plain(token.tokens)
      .toLowerCase()
      .replace(/[^\p{L}\p{N}_ -]/gu, "")
      .replaceAll(" ", "-");
    const before = counts.get(anchor) ?? 0;
    counts.set(anchor, before + 1);
    headings.push(Object.assign(token, { anchor: before ? `${anchor}-${before}` : anchor }));
  });
  const name = posix.basename(path, ".md").toLowerCase();
  return { path, name, title: plain(headings[0].tokens), tokens, headings, links };
}

/** Returns all documents that are pages of the manual. */
export function documents() {
  const inDocs = readdirSync(new URL("docs/", ROOT)).filter((name) => name.endsWith(".md"));
  return [...inDocs.map((name) => `docs/${name}`), "ARCHITECTURE.md", "CONTRIBUTING.md", "CHANGELOG.md"].map(
    documentAt,
  );
}

/** Returns the file of the repository and the anchor that a relative link in the document at `from` leads to. */
export function target(from, href) {
  const [file, anchor] = href.split("#");
  return { path: file ? posix.join(posix.dirname(from), file) : from, anchor };
}

/** Returns the rows of the README's table under "Documentation": readers, and the labels and paths of their documents. */
export function groups() {
  const { tokens } = documentAt("README.md");
  const section = tokens.slice(tokens.findIndex(({ anchor }) => anchor === "documentation"));
  return section
    .find(({ type }) => type === "table")
    .rows.map(([readers, links]) => ({
      readers: plain(readers.tokens),
      entries: links.tokens
        .filter(({ href }) => href)
        .map(({ href, tokens }) => ({ label: plain(tokens), path: href })),
    }));
}

/** Returns the released pages and anchors, each with the document and the heading that it means today. */
export function releasedAnchors() {
  const lines = read("scripts/release/released-anchors.txt").trim().split("\n");
  return lines.filter((line) => !line.startsWith("#")).map(releasedAnchor);
}

function releasedAnchor(line) {
  const [then, now = then] = line.split(" ").map((word) => {
    const [name, anchor] = word.split("#");
    return { name, anchor };
  });
  return { ...now, then };
}
