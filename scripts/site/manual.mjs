// Puts the manual into the built site: `manual.html` with the contents, `manual-NAME.html` for each document, and `manual-file-PATH.html`
// for each other file that a document links to. Trunk runs this after every build (scripts/site/finish.mjs). The pages need no script,
// except for the search and the theme (static/manual.js), and for live figures (static/essay.js).
//
// This script needs only `marked`, takes well under a second, and so is part of every build. The pages have the app's header and font,
// and no inline script or style, which the content security policy forbids. mdBook would be one more tool to download or compile, with a
// theme to replace.

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join, posix } from "node:path";
import { fileURLToPath } from "node:url";
import { buildSync } from "../../editor/node_modules/esbuild/lib/main.js";
import { Marked, Renderer } from "../../editor/node_modules/marked/lib/marked.esm.js";
import { APP, documents, groups, plain, read, releasedAnchors, ROOT, target } from "./documents.mjs";

const START = "manual.html";
/** The address of the manual in 0.3.0. */
const RELEASED = "manual-43e500a515d53624.html";
/** The most characters of code in a sentence that are kept on one line. */
const UNBROKEN_MAX = 16;
/** From this number of subsections or commands on, the outline of a page names them too. */
const DETAILS_MIN = 8;
const POLICY = "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'";
const PLACES = { Playground: "", Learn: "?learn", Write: "?write", Check: "?check", Experiments: "?experiments" };
const LOGO = "M12 22a7 7 0 0 0 7-7c0-2-1-3.9-3-5.5s-3.5-4-4-6.5c-.5 2.5-2 4.9-4 6.5S5 13 5 15a7 7 0 0 0 7 7";

const site = process.env.TRUNK_STAGING_DIR ?? fileURLToPath(new URL("dist/", ROOT));
const app = readFileSync(join(site, "index.html"), "utf8");
const all = new Map(documents().map((document) => [document.path, document]));
const [contents, released] = [groups(), releasedAnchors()];
/** The content of each file of the manual, by name. */
const files = new Map();

const escape = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
const list = (items) => `<ul>${items.map((item) => `<li>${item}</li>`).join("")}</ul>`;
const address = ({ name, anchor }) => `./manual-${name}.html${anchor ? `#${anchor}` : ""}`;

/** Returns where a link of a document leads on the site. A linked file that is no document gets a page here. */
function onSite(from, href) {
  if (href.startsWith(APP)) return `./${href.slice(APP.length)}`;
  if (href.startsWith("https:")) return href;
  const { path, anchor } = target(from, href);
  if (all.has(path)) return address({ name: all.get(path).name, anchor });
  if (anchor) throw new Error(`${from} links to ${href}, but the site has no such heading.`);
  const to = address({ name: `file-${path.replace(/\W+/g, "-")}` });
  files.set(to.slice(2), filePage(path, all.get(from)));
  return to;
}

/** Returns the width and height of a WebP file as Chromium writes it, with a colour profile and thus the extended header. */
function sizeOf(webp) {
  if (webp.toString("latin1", 12, 16) !== "VP8X")
    throw new Error("A picture of the manual is not from 'make pictures'.");
  return `width="${webp.readUIntLE(24, 3) + 1}" height="${webp.readUIntLE(27, 3) + 1}"`;
}

/** Returns whether a token is the still of a live figure. */
const isStill = ({ type, href }) => type === "image" && posix.basename(href).startsWith("gossip-");

/** Returns a still with the element on which the program mounts its figure. */
function liveFigure(path, { href, text }) {
  const still = readFileSync(new URL(target(path, href).path, ROOT));
  const { name, base, ext } = posix.parse(href);
  files.set(`picture-${base}`, still);
  const size = ext === ".svg" ? /width="\d+" height="\d+"/.exec(String(still).replace(/\.0"/g, '"'))[0] : sizeOf(still);
  const image = `<img src="./picture-${base}" alt="${escape(text)}" ${size}>`;
  const note = '<div class="figure-note">Loading the simulator…</div>';
  return `<figure class="live-figure">${image}<div data-figure="${name}">${note}</div></figure>\n`;
}

/** Returns the security policy and the head of a page with live figures, which runs the app's program and has a preview. */
function withProgram(document) {
  const [js, wasm] = ["js", "wasm"].map((kind) => posix.basename(new RegExp(` data-${kind}="([^"]+)"`).exec(app)[1]));
  const [size = ""] = / data-size="\d+"/.exec(app) ?? [];
  const released = app.includes(" data-rest=") ? " data-released" : "";
  const essay = `<script defer src="./essay.js" data-js="./${js}" data-wasm="./${wasm}"${size}${released}></script>`;
  const description = escape(plain(document.tokens.find(({ type }) => type === "paragraph").tokens));
  const preview = [
    `<meta name="description" content="${description}">`,
    `<meta property="og:title" content="${escape(document.title)}">`,
    `<meta property="og:description" content="${description}">`,
  ];
  return {
    policy: /content="(default-src[^"]+)"/.exec(app)[1],
    head: `<script defer src="./loader.js"></script>${essay}${preview.join("")}`,
  };
}

/** Returns the HTML of a document's tokens. Pictures link to their full size. Code and tables take the focus, for scrolling by key. */
function html({ path }, tokens) {
  const renderer = {
    heading({ tokens, depth, anchor }) {
      return `<h${depth} id="${anchor}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    paragraph(token) {
      return isStill(token.tokens[0])
        ? liveFigure(path, token.tokens[0])
        : Renderer.prototype.paragraph.call(this, token);
    },
    link({ href, tokens }) {
      const [to, label] = [onSite(path, href), this.parser.parseInline(tokens)];
      // The app opens beside the manual, whose instructions the reader still needs.
      const tab = href.startsWith(APP) ? ' target="_blank"' : "";
      return `<a href="${escape(to)}"${tab}>${label}</a>`;
    },
    image({ href, text }) {
      const picture = readFileSync(new URL(target(path, href).path, ROOT));
      const name = `picture-${posix.basename(href)}`;
      files.set(name, picture);
      return `<a href="./${name}"><img src="./${name}" alt="${escape(text)}" ${sizeOf(picture)} loading="lazy"></a>`;
    },
    codespan: ({ text }) =>
      `<code translate="no"${text.length <= UNBROKEN_MAX ? ' class="short"' : ""}>${escape(text)}</code>`,
    code: ({ text }) => `<pre tabindex="0" translate="no"><code>${escape(text)}</code></pre>\n`,
    tablecell(cell) {
      const html = Renderer.prototype.tablecell.call(this, cell);
      return cell.anchor ? html.replace("<td", `<td id="${cell.anchor}"`) : html;
    },
    table(token) {
      const table = Renderer.prototype.table.call(this, token).replaceAll("<th></th>", "<td></td>");
      return `<div class="table" tabindex="0">${table}</div>\n`;
    },
    // Documents have comments for generators, and no other HTML.
    html: ({ text }) => (text.startsWith("<!--") ? "" : escape(text)),
  };
  return new Marked({ renderer }).parser(tokens);
}

/** Returns a whole page. */
function page(title, main, aside = "", { policy = POLICY, head = "" } = {}) {
  const places = Object.entries(PLACES).map(([place, query]) => `<a href="./${query}">${place}</a>`);
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escape(title)}</title>
<link rel="icon" href="./${/favicon[\w-]*\.svg/.exec(app)[0]}">
<link rel="stylesheet" href="./manual.css">
<script src="./manual.js"></script>${head}
<header class="header">
<a class="brand" href="./"><svg class="logo" viewBox="0 0 24 24" aria-hidden="true"><path d="${LOGO}"/></svg>Watercooler</a>
<nav class="places" aria-label="Places">${places.join("")}<a href="./${START}" aria-current="true">Manual</a></nav>
<div class="search" role="search">
<input type="search" aria-label="Search the manual" placeholder="Search the manual" autocomplete="off">
<div class="found" hidden><p role="status"></p><ul></ul></div>
</div>
</header>
<div class="manual"><main>${main}</main>${aside}</div>
</html>
`;
}

/** Returns the list of all documents, with the one at `current` marked. Only the guides and that document's group are unfolded. */
function sidebar(current) {
  const link = ({ label, path }) =>
    `<a href="${address(all.get(path))}"${path === current ? ' aria-current="page"' : ""}>${escape(label)}</a>`;
  const lists = contents.map(({ title, entries }, index) => {
    const open = index === 0 || entries.some(({ path }) => path === current) ? " open" : "";
    return `<details${open}><summary>${title}</summary>${list(entries.map(link))}</details>`;
  });
  return `<nav class="contents" aria-label="Contents">${lists.join("")}</nav>`;
}

/** Returns a file's text with a link that saves it. The link contains the file, because a download may bypass the service worker. */
function shownFile(path) {
  const [name, text] = [posix.basename(path), read(path)];
  const data = `data:text/plain;charset=utf-8;base64,${Buffer.from(text).toString("base64")}`;
  const download = `<p><a href="${data}" download="${escape(name)}">Download ${escape(name)}</a></p>`;
  return `${download}<pre class="file" translate="no"><code>${escape(text)}</code></pre>`;
}

/** Returns the page of a text file of the repository, or of all files in a folder. Every host serves a page, unlike a .rhai file. */
function filePage(path, citing) {
  const url = new URL(path, ROOT);
  const names = statSync(url).isDirectory() ? readdirSync(url).sort() : [""];
  const shown = names.map((name) => shownFile(posix.join(path, name)));
  const source = `<p>This belongs to <a href="${address({ name: citing.name })}">${escape(citing.title)}</a>.</p>`;
  const main = `<h1 translate="no">${escape(path)}</h1>${source}${shown.join("")}`;
  return page(`${path} · Watercooler`, main, sidebar(path));
}

/** Returns hidden links that lead from released anchors to today's pages; static/manual.js follows them. */
function forwards(anchors, idOf) {
  const links = anchors.map((anchor) => `<a id="${idOf(anchor.then)}" href="${address(anchor)}"></a>`);
  return `<div class="released" hidden>${links.join("")}</div>`;
}

/** Returns those of a released page whose headings are no longer on it. */
function forwardsOf(name, headings = []) {
  const isGone = ({ then }) =>
    then.name === name && then.anchor && !headings.some(({ anchor }) => anchor === then.anchor);
  return forwards(released.filter(isGone), ({ anchor }) => anchor);
}

/** Returns what stands at the address of a released page that has moved. */
function movedPage(moved) {
  const main = `<h1>This page has moved</h1><p><a class="moved" href="${address(moved)}">Go to its new address</a></p>`;
  return page("Moved · Watercooler", main, forwardsOf(moved.then.name));
}

/** Returns the links to the sections of a page. If it has many subsections or commands, they follow their section. */
function outlineOf(sections) {
  if (sections.length < 2) return "";
  const link = ({ anchor, label }) => `<a href="#${anchor}">${escape(label)}</a>`;
  const isLong = sections.flatMap(({ parts }) => parts).length >= DETAILS_MIN;
  const item = (section) => link(section) + (isLong && section.parts.length > 0 ? list(section.parts.map(link)) : "");
  return `<nav class="outline${isLong ? " long" : ""}" aria-label="On this page">${list(sections.map(item))}</nav>`;
}

function documentPage(document) {
  const [title, ...rest] = document.tokens;
  const outline = outlineOf(document.sections);
  // A page with figures stands by itself. It opens on its first one, and has the outline before its first section.
  const hasFigures = document.links.some(isStill);
  const lead = rest.splice(0, hasFigures ? rest.findIndex(({ depth }) => depth === 2) : 0);
  const main = html(document, [title, ...lead]) + outline + html(document, rest);
  return page(
    `${document.title} · Watercooler`,
    main,
    (hasFigures ? "" : sidebar(document.path)) + forwardsOf(document.name, document.headings),
    hasFigures ? withProgram(document) : {},
  );
}

/** Returns the contents, with the first sentence of each document. It also stands for the manual of 0.3.0. */
function startPage() {
  const entry = ({ label, path }) => {
    const first = all.get(path).tokens.filter(({ type }) => type !== "space")[1];
    const [sentence] = first.type === "paragraph" ? plain(first.tokens).split(/(?<=\.)\s/) : [""];
    return `<a href="${address(all.get(path))}">${escape(label)}</a> ${escape(sentence)}`;
  };
  const lists = contents.map(({ title, entries }) => `<section><h2>${title}</h2>${list(entries.map(entry))}</section>`);
  const title = "The manual of Watercooler";
  const licences = `<p><a href="./licenses.txt">Licences of the font, the icons and the libraries</a></p>`;
  const main = `<h1>${title}</h1><div class="contents">${lists.join("")}</div>${licences}`;
  return page(
    title,
    main,
    forwards(released, ({ name, anchor }) => (anchor ? `${name}-${anchor}` : name)),
  );
}

const entryPoints = [fileURLToPath(new URL("static/manual.css", ROOT))];
const styles = buildSync({ entryPoints, bundle: true, minifyWhitespace: true, external: ["*.woff2"], write: false });
files.set("manual.css", styles.outputFiles[0].text);
for (const script of ["manual.js", "essay.js"]) files.set(script, read(`static/${script}`));
for (const document of all.values()) files.set(address(document).slice(2), documentPage(document));
for (const moved of released.filter(({ name, then }) => !then.anchor && then.name !== name))
  files.set(address(moved.then).slice(2), movedPage(moved));
files.set(START, startPage()).set(RELEASED, files.get(START));

// The pages keep their names. Their checksum changes the app's page instead, which makes the service worker store them again.
const checksum = createHash("sha256");
for (const [name, content] of files) {
  writeFileSync(join(site, name), content);
  checksum.update(content);
}
const pages = [...files.keys()].filter((name) => name.endsWith(".html") && name !== RELEASED);
const [edition, stems] = [checksum.digest("hex").slice(0, 8), pages.map((name) => posix.basename(name, ".html"))];
const help = `<link rel="help" href="./${START}" data-edition="${edition}" data-pages="${stems.join(" ")}">`;
writeFileSync(join(site, "index.html"), app.replace(/(<link rel="help"[^>]*>)?(?=<link rel="license")/, help));
