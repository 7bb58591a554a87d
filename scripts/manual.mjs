// Puts the manual (docs/) into the built site as one page, which Help links to. `make dist` runs this after Trunk.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { Marked } from "../editor/node_modules/marked/lib/marked.esm.js";

const docs = new URL("../docs/", import.meta.url);
const dist = new URL("../dist/", import.meta.url);
/** The chapters that come first; the others follow by name. */
const FIRST = ["page", "lessons", "teachers", "commands", "protocols", "language", "settings"];
const STYLE = `:root { color-scheme: light dark; font: 1rem/1.55 system-ui, sans-serif; }
body { margin: 0; background: light-dark(#fff, #161c24); color: light-dark(#17202b, #eef2f6); } html { scroll-padding-block-start: 4rem; }
nav { position: sticky; top: 0; display: flex; justify-content: space-between; padding: 0.7rem 1rem;
  border-block-end: 1px solid #8884; background: inherit; }
nav a { font-weight: 600; text-decoration: none; } a { color: light-dark(#1660cf, #74aeff); }
h1, h2, h3 { line-height: 1.2; letter-spacing: -0.02em; }
main { max-width: 52rem; margin: 2rem auto; padding: 0 1rem; } main > ul { columns: 16rem; } code { font-size: 0.875em; }
section { margin-block-start: 4rem; }
pre, table { display: block; overflow-x: auto; } pre { padding: 0.75rem; border-radius: 8px; background: #8882; }
table { border-collapse: collapse; }
th, td { padding: 0.3rem 0.6rem; border-block-end: 1px solid #8884; text-align: start; vertical-align: top; }`;

const names = readdirSync(docs)
  .filter((name) => name.endsWith(".md"))
  .map((name) => name.slice(0, -3));
const chapters = [...new Set([...FIRST, ...names.sort()])].map((name) => ({
  name,
  text: readFileSync(new URL(`${name}.md`, docs), "utf8"),
}));

/**
 * Returns a chapter as HTML. Links to other chapters stay within the page, and those that begin with `?` open the
 * app; those to files of the repository become text.
 */
function chapter({ name, text }) {
  const renderer = {
    heading({ tokens, depth, text }) {
      const anchor = text
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-");
      return `<h${depth + 1} id="${name}-${anchor}">${this.parser.parseInline(tokens)}</h${depth + 1}>`;
    },
    link({ href, tokens }) {
      if (/^https?:/.test(href)) return false;
      if (href.startsWith("?"))
        return `<a href="./${href.replaceAll("&", "&amp;")}">${this.parser.parseInline(tokens)}</a>`;
      const [path, anchor] = href.split("#");
      const [to, label] = [path.replace(/\.md$/, "") || name, this.parser.parseInline(tokens)];
      return names.includes(to) ? `<a href="#${anchor ? `${to}-${anchor}` : to}">${label}</a>` : label;
    },
  };
  return `<section id="${name}">${new Marked({ renderer }).parse(text)}</section>`;
}

const contents = chapters.map(
  ({ name, text }) => `<li><a href="#${name}">${text.slice(2, text.indexOf("\n"))}</a></li>`,
);
writeFileSync(
  new URL("manual.html", dist),
  `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<link rel="icon" href="data:,">
<title>The manual of Watercooler</title><style>${STYLE}</style>
<nav><a href="./">← Watercooler</a><a href="#top">Contents</a></nav>
<main id="top"><h1>The manual of Watercooler</h1><ul>${contents.join("")}</ul>${chapters.map(chapter).join("\n")}</main></html>\n`,
);
const page = new URL("index.html", dist);
writeFileSync(
  page,
  readFileSync(page, "utf8").replace(
    '<link rel="license"',
    '<link rel="help" href="./manual.html"><link rel="license"',
  ),
);
