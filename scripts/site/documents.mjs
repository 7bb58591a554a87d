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

/** Returns the commands in the grammar's table, each with an `anchor`, which the cell of its first row gets too. */
function commandsOf({ header, rows }) {
  if (header.map(({ text }) => text).join() !== "command,effect,example") return [];
  const commands = new Map();
  for (const [cell] of rows) {
    const [label] = plain(cell.tokens).split(" ");
    if (commands.has(label)) continue;
    cell.anchor = `command-${label}`;
    commands.set(label, { label, anchor: cell.anchor });
  }
  return [...commands.values()];
}

/** Returns the sections of a document, each with its `parts`: its subsections, or the commands that it lists. */
function sectionsOf(tokens) {
  const sections = [];
  const entry = (heading) => ({ label: plain(heading.tokens), anchor: heading.anchor });
  for (const token of tokens) {
    if (token.depth === 2) sections.push({ ...entry(token), parts: [] });
    if (token.depth === 3) sections.at(-1)?.parts.push(entry(token));
    if (token.type === "table") sections.at(-1)?.parts.push(...commandsOf(token));
  }
  return sections;
}

/**
 * Reads a document. Each heading gets the `anchor` that GitHub gives it, so that one link works there and on the site.
 * Each link gets the heading that it is `under`.
 */
export function documentAt(path) {
  const marked = new Marked();
  const tokens = marked.lexer(read(path));
  const [headings, links, counts] = [[], [], new Map()];
  marked.walkTokens(tokens, (token) => {
    if (token.type === "link" || token.type === "image") links.push(Object.assign(token, { under: headings.at(-1) }));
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
  return { path, name, title: plain(headings[0].tokens), tokens, headings, links, sections: sectionsOf(tokens) };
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

/** Returns the groups of the README's section "Documentation": each heading, with the labels and paths of the documents below it. */
export function groups() {
  const { headings, links } = documentAt("README.md");
  const first = headings.findIndex(({ anchor }) => anchor === "documentation") + 1;
  return headings.slice(first).map((heading) => ({
    title: plain(heading.tokens),
    entries: links
      .filter(({ under, href }) => under === heading && href.endsWith(".md"))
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
