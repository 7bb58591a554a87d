// The script of the manual's pages (scripts/site/manual.mjs): the visitor's theme, released addresses, and the search.
// Not deferred: the theme has to be known before the first paint.

"use strict";

/** The most results that are listed. */
const RESULTS_MAX = 20;
/** The length of a result's excerpt, in characters. */
const EXCERPT = 160;
/** The factor for the scores of the guides, of the reference, and of the pages for contributors, which seldom answer a user. */
const GROUP_RANKS = [1.15, 1, 0.5];
/** Words of a question that say nothing about its subject. */
const FILLERS = new Set(
  "a an and are can do does how i in is it many my of on or the to what where why with".split(" "),
);
/** The fewest letters of a word in which a typing error is looked for. */
const TYPO_LETTERS_MIN = 5;

/** Applies what the visitor has chosen under Display in the app. */
function applyDisplay() {
  let display = {};
  try {
    display = JSON.parse(localStorage.getItem("watercooler.display")) ?? {};
  } catch {
    // Without storage the system's settings apply.
  }
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const theme = ["dark", "light"].includes(display.theme) ? display.theme : system;
  Object.assign(document.documentElement.dataset, { theme, text: display.text ?? 100 });
}

/** Goes from a released page or anchor to the page that has its content now. */
function forward() {
  const link = document.getElementById(location.hash.slice(1)) ?? document.querySelector(".moved");
  if (link?.matches(".released a, .moved")) location.replace(link.href);
}

// ---- The search. It reads the pages themselves, so there is no index to build, download or keep. ----

const textOf = (element) => element.textContent.replace(/\s+/g, " ").trim();

/** Returns the sections of a page: title, address, and the paragraphs, items, rows and blocks of code. */
async function sectionsOf(link) {
  const { href, textContent: label } = link;
  const group = link.closest(".contents > *");
  const rank = GROUP_RANKS[[...group.parentElement.children].indexOf(group)];
  const response = await fetch(href);
  if (!response.ok) throw new Error(`${response.status} for ${href}`);
  const page = new DOMParser().parseFromString(await response.text(), "text/html");
  page.querySelector(".outline")?.remove();
  const sections = [];
  for (const element of page.querySelectorAll("main :is(h1, h2, h3, h4, p, li, tbody tr, pre)")) {
    if (element.id) {
      const heading = textOf(element);
      const title = element.matches("h1") ? label : `${label} › ${heading}`;
      sections.push({ heading, title, href: `${href}#${element.id}`, rank, blocks: [] });
    } else {
      const parts = Array.from(element.cells ?? [element], textOf);
      sections.at(-1).blocks.push({ text: parts.filter(Boolean).join(" · "), start: parts[0] });
    }
  }
  return sections;
}

let loaded;
/** Returns the sections of all pages, which are fetched once; after a failure, the next search tries again. */
function allSections() {
  loaded ??= Promise.all(Array.from(document.querySelectorAll(".contents a"), sectionsOf)).catch((error) => {
    loaded = undefined;
    throw error;
  });
  return loaded.then((pages) => pages.flat());
}

/** Returns the words of a query that matter. An option keeps its dashes, and a word such as one-way its hyphen. */
function wordsOf(query) {
  const all = query.toLowerCase().match(/(?:--)?[\p{L}\p{N}_]+(?:-[\p{L}\p{N}_]+)*/gu) ?? [];
  const telling = all.filter((word) => !FILLERS.has(word));
  return telling.length > 0 ? telling : all;
}

/** Returns patterns for a word with one letter missing, added or wrong, or with two letters swapped. */
const typos = (word) =>
  Array.from(word).flatMap((letter, at, letters) => {
    const [before, next, after] = [
      letters.slice(0, at).join(""),
      letters[at + 1] ?? "",
      letters.slice(at + 2).join(""),
    ];
    return [
      `${before}\\p{L}?${next}${after}`,
      `${before}\\p{L}${letter}${next}${after}`,
      before + next + letter + after,
    ];
  });

/** Returns a pattern for the words that begin with this one, in British or American spelling; if the manual has none, for similar ones. */
function patternOf(word, sections) {
  const beginning = (source) => new RegExp(`(?<![\\p{L}\\p{N}])(?:${source})`, "iu");
  const exact = beginning(word.replace(/(?<=\p{L}{3})ou?r/u, "ou?r").replace(/(?<=\w)-/g, "[- ]"));
  const isTypo = word.length >= TYPO_LETTERS_MIN && !sections.some((section) => has(section, exact));
  return isTypo ? beginning(typos(word).join("|")) : exact;
}

const has = ({ title, blocks }, word) => word.test(title) || blocks.some(({ text }) => word.test(text));

/** Returns the weight of each word, 1 on average. A word that most sections have, such as "room", says little. */
function rarities(sections, words) {
  const logs = words.map((word) => {
    const count = sections.filter((section) => has(section, word)).length;
    return Math.log((sections.length + 2) / (count + 1));
  });
  const mean = logs.reduce((sum, log) => sum + log, 0) / logs.length;
  return logs.map((log) => log / mean);
}

/** Returns the sections that have any of the words, best first, each with its best block. */
function search(sections, words) {
  const weights = rarities(sections, words);
  const total = (isFound) => words.reduce((sum, word, index) => sum + (isFound(word) ? weights[index] : 0), 0);
  const count = (text) => total((word) => word.test(text));
  const begins = (text) => words.some((word) => text.search(word) === 0);
  const weight = ({ text }) => 2 * count(text) + (begins(text) ? 1 : 0);
  const results = sections.map((section) => {
    const found = total((word) => has(section, word));
    const hits = section.blocks.filter(({ text }) => count(text) > 0).sort((a, b) => weight(b) - weight(a));
    const inHeading = count(section.heading);
    // A heading that is nothing but the words comes first: a term of the glossary, or a protocol.
    const heading = inHeading * (6 + 4 / section.heading.split(" ").length);
    const score = 4 * found + heading + (hits[0] ? 2 * weight(hits[0]) : 0) + Math.min(hits.length, 4) / 4;
    const block = hits[0] ?? section.blocks[0];
    const isHeading = words.every((word) => word.test(section.heading));
    return { ...section, block, isHeading, score: found && score * section.rank };
  });
  return results.filter(({ score }) => score > 0).sort((a, b) => b.score - a.score);
}

function element(name, properties, ...children) {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
}

/** Returns the part of a text around its first match, with all matches marked. */
function excerpt(text, words) {
  const any = new RegExp(`(${words.map(({ source }) => source).join("|")})`, "iu");
  const from = text.lastIndexOf(" ", text.search(any) - EXCERPT / 4) + 1;
  const part = (from > 0 ? "… " : "") + text.slice(from, from + EXCERPT) + (text.length > from + EXCERPT ? "…" : "");
  return part.split(any).map((piece, index) => (index % 2 ? element("mark", {}, piece) : piece));
}

/** Returns a result as an item. Its link has a text fragment, by which the browser scrolls to the block within the section. */
function item({ title, href, block, isHeading }, words) {
  const start = block && !isHeading && encodeURIComponent(block.start.split(" ", 8).join(" ")).replaceAll("-", "%2D");
  const parts = [element("strong", {}, title), element("span", {}, ...excerpt(block?.text ?? "", words))];
  return element("li", {}, element("a", { href: start ? `${href}:~:text=${start}` : href }, ...parts));
}

function summary(count) {
  if (count === 0) return "Nothing found. Try another word, or look through the glossary.";
  if (count > RESULTS_MAX) return `The best ${RESULTS_MAX} of ${count} sections`;
  return count === 1 ? "1 section" : `${count} sections`;
}

/** Shows the results for the text in the field. */
async function showResults(field, found) {
  const [query, status] = [field.value, found.querySelector("[role=status]")];
  const typed = wordsOf(query);
  found.hidden = typed.length === 0;
  if (found.hidden) return;
  if (!loaded) status.textContent = "Searching…";
  const sections = await allSections().catch(() => undefined);
  if (query !== field.value) return;
  const words = typed.map((word) => patternOf(word, sections ?? []));
  const results = search(sections ?? [], words);
  status.textContent = sections ? summary(results.length) : "The manual could not be loaded. Check your connection.";
  found.querySelector("ul").replaceChildren(...results.slice(0, RESULTS_MAX).map((result) => item(result, words)));
}

function startSearch() {
  const area = document.querySelector(".search");
  const [field, found] = area.children;
  for (const type of ["input", "click"]) field.addEventListener(type, () => showResults(field, found));
  area.addEventListener("keydown", (event) => {
    const stops = [field, ...(found.hidden ? [] : found.querySelectorAll("a"))];
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      stops[stops.indexOf(event.target) + step]?.focus();
    } else if (event.key === "Enter" && event.target === field) {
      stops[1]?.click();
    } else if (event.key === "Escape") {
      field.focus();
      found.hidden = true;
    }
  });
  for (const type of ["click", "focusin"]) {
    addEventListener(type, ({ target }) => {
      if (!area.contains(target) || (type === "click" && target.closest("a"))) found.hidden = true;
    });
  }
}

applyDisplay();
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", applyDisplay);
addEventListener("hashchange", forward);
addEventListener("DOMContentLoaded", () => {
  forward();
  startSearch();
});
