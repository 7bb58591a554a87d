// The service worker, which keeps the released page for visits without a connection. Only released pages register it (static/loader.js).
//
// The page itself always comes from the server if that answers in time. All of its files have a checksum in their names, so a kept file is
// the right one for whatever page asks. A new version is stored whole, beside the last one, which open pages may still need: they load the
// editor late. The pages of the manual have no checksum either, and are treated like the page.

"use strict";

const PAGE = registration.scope;
/** The caches of this page: other pages of the same site have theirs. */
const PREFIX = `watercooler ${PAGE} `;
const NAMED = /[\w.-]+-[0-9a-f]{16}\w*\.\w+/g;
/** The first page of the manual. */
const MANUAL = `${PAGE}manual.html`;
/** The files that a page of the manual links to. Its text can name others, which need not exist. */
const LINKED = /(?<="\.\/)[\w-]+\.\w+/g;
/** The versions that are kept. */
const VERSIONS = 2;
/** How long a visit waits for the server if a page is kept, in milliseconds. */
const PATIENCE = 4000;

/** Returns whether a text is the released page of the app, which scripts/site/finish.mjs marks. */
const isApp = (text) => text.includes(" data-rest=");

/** Returns whether a response is a page in place of the file at that address. Many hosts answer with one for a file that they lack. */
async function isStandIn(url, response) {
  if (url.endsWith(".html")) return isApp(await response.clone().text());
  const beginning = await (await response.clone().blob()).slice(0, 100).text();
  return /^\s*<(!doctype html|html|head|body)\b/i.test(beginning) || isHtml(response);
}

const isHtml = (response) => /^text\/html/i.test(response.headers.get("content-type") ?? "");

/** Fetches a file. The browser's own cache may have a stand-in from before the host was mended. */
async function download(url, request = url) {
  const response = await fetch(request);
  return isHtml(response) && !url.endsWith(".html") ? fetch(url, { cache: "reload" }) : response;
}

/** Returns the names of the caches, oldest first. */
const versions = async () => (await caches.keys()).filter((name) => name.startsWith(PREFIX)).sort();

/** Returns the newest page that is kept for an address. */
async function kept(url) {
  for (const name of (await versions()).reverse()) {
    const page = await (await caches.open(name)).match(url);
    if (page) return page;
  }
  return undefined;
}

const asPage = (text) => new Response(text, { headers: { "content-type": "text/html; charset=utf-8" } });

/** Fetches a file whole; returns it, and the names of those that it refers to. */
async function load(url) {
  const isPage = url.endsWith(".html");
  const content = await (isPage ? fetch(url, { cache: "no-cache" }) : ((await caches.match(url)) ?? download(url)));
  if (!content.ok || (await isStandIn(url, content))) throw new Error(`The host lacks ${url}`);
  const text = /\.(js|css|html)$/.test(url) ? await content.clone().text() : "";
  // Some hosts redirect to the address without ".html", and browsers refuse a redirected response for a visit.
  return { file: isPage ? asPage(text) : content, names: text.match(isPage ? LINKED : NAMED) ?? [] };
}

/** Returns the pages of the manual, which the build lists in the app's page: some hosts rewrite the links between them. */
const manualPages = (page) =>
  (/ data-pages="([^"]*)"/.exec(page)?.[1] ?? "manual").split(" ").map((name) => `${name}.html`);

/** Returns whether a page is the newest that is kept, with all of its manual. An earlier release of this worker may have kept less. */
async function isKept(page) {
  const manual = await Promise.all(manualPages(page).map((name) => kept(PAGE + name)));
  return page === (await (await kept(PAGE))?.text()) && manual.every(Boolean);
}

/** Deletes half copies, second copies, and all but the last versions. The page comes last, so a copy without it is not whole. */
async function dropOld() {
  const pages = new Set();
  for (const name of (await versions()).reverse()) {
    const page = await (await (await caches.open(name)).match(PAGE))?.text();
    if (!page || pages.has(page) || pages.size === VERSIONS) await caches.delete(name);
    else pages.add(page);
  }
}

/**
 * Stores the page with the manual and all files that they refer to. Nothing is written before all have arrived: an earlier release of this
 * worker may run meanwhile, and would count half a copy as a version. If one is missing, the next visit tries again.
 */
async function keep(page) {
  // Something else has moved to this address.
  if (!isApp(page)) return registration.unregister();
  if (await isKept(page)) return undefined;

  // The loop also comes to the names that it adds.
  const [names, files] = [new Set([...(page.match(NAMED) ?? []), ...manualPages(page)]), new Map()];
  for (const name of names) {
    // Pictures are not worth the download: those of the manual are kept once they are seen.
    if (name.startsWith("picture-")) continue;
    const loaded = await load(PAGE + name);
    files.set(PAGE + name, loaded.file);
    for (const other of loaded.names) names.add(other);
  }
  files.set(PAGE, asPage(page));

  return navigator.locks.request(PREFIX, async () => {
    if (await isKept(page)) return;
    await dropOld();
    try {
      const cache = await caches.open(PREFIX + Date.now());
      for (const [url, file] of files) await cache.put(url, file);
    } finally {
      await dropOld();
    }
  });
}

/** Deletes the versions in which an earlier release of this worker has kept a stand-in. */
async function dropDamaged() {
  for (const name of await versions()) {
    const cache = await caches.open(name);
    for (const { url } of await cache.keys()) {
      if (url !== PAGE && (await isStandIn(url, await cache.match(url)))) await caches.delete(name);
    }
  }
}

let keeping = Promise.resolve();
/** Stores one version at a time. */
async function keepNext(response) {
  if (!response.ok) return;
  // Not in the queue: a server that falls silent halfway would block it.
  const page = await response.text();
  await (keeping = keeping.then(() => keep(page)).catch(() => {}));
}

/** Returns the server's answer, or the kept page if the server is unreachable, out of order or silent. */
function answerOr(answer, page) {
  if (!page) return answer;
  const complete = async (response) => {
    if (response.status >= 500 || [408, 429].includes(response.status)) return page;
    await response.clone().blob();
    return response;
  };
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE, page));
  return Promise.race([answer.then(complete).catch(() => page), late]);
}

async function visitApp(event) {
  const answer = fetch(event.request);
  // A late answer is still kept for the next visit.
  event.waitUntil(answer.then((response) => keepNext(response.clone())).catch(() => {}));
  return answerOr(answer, await kept(PAGE));
}

/** The first page stands in for a released address, whose anchors it knows. Some hosts leave out ".html". */
async function visitManual(url, event) {
  const answer = fetch(event.request);
  event.waitUntil(answer.then((response) => keepIfLive(response.clone())).catch(() => {}));
  const page = (await kept(url.replace(/(\.html)?$/, ".html"))) ?? (await kept(MANUAL));
  return answerOr(answer, page);
}

/** Stores the site's newest version if a page of the manual has live figures, which need the program anyway. */
async function keepIfLive(response) {
  if ((await response.text()).includes(" data-released>")) await keepNext(await fetch(PAGE, { cache: "no-cache" }));
}

/** Fetches a file that is not kept. A picture of the manual is then kept, as long as the newest version. */
async function fetchFile(url, event) {
  const file = await download(url, event.request);
  const newest = (await versions()).at(-1);
  if (newest && url.startsWith(`${PAGE}picture-`) && file.ok && !isHtml(file)) {
    const copy = file.clone();
    event.waitUntil(caches.open(newest).then((cache) => cache.put(url, copy)));
  }
  return file;
}

addEventListener("install", (event) => event.waitUntil(dropDamaged().then(() => fetch(PAGE).then(keepNext))));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
  const { url, mode, method } = event.request;
  const path = url.replace(/[?#].*$/, "");
  if (method !== "GET" || !path.startsWith(PAGE)) return;
  if (mode === "navigate" && [PAGE, `${PAGE}index.html`].includes(path)) {
    event.respondWith(visitApp(event));
  } else if (/^manual[\w-]*(\.html)?$/.test(path.slice(PAGE.length))) {
    event.respondWith(visitManual(path, event));
  } else if (path.match(NAMED)) {
    event.respondWith(caches.match(path).then((file) => file ?? fetchFile(path, event)));
  }
});
