// The service worker, which keeps the released page for visits without a connection. Only released pages register it (static/boot.js).
//
// The page itself always comes from the server if that answers in time. All of its files have a checksum in their names, so a kept file is
// the right one for whatever page asks. A new version is stored whole, beside the last one, which open pages may still need: they load the
// editor late. The pages of the manual have no checksum either, and are treated like the page.

"use strict";

const PAGE = registration.scope;
/** The caches of this page: other pages of the same site have theirs. */
const PREFIX = `watercooler ${PAGE} `;
const NAMED = /[\w.-]+-[0-9a-f]{16}\w*\.\w+/g;
/** The first page of the manual, which links to the others. */
const MANUAL = `${PAGE}manual.html`;
/** The files that a page of the manual links to. Its text can name others, which need not exist. */
const LINKED = /(?<="\.\/)[\w-]+\.\w+/g;
/** The versions that are kept. */
const VERSIONS = 2;
/** How long a visit waits for the server if a page is kept, in milliseconds. */
const PATIENCE = 4000;

/** Returns whether a text is the released page of the app, which scripts/finish.mjs marks. */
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

/** Stores a file, and returns the names of those that it refers to. */
async function store(cache, url) {
  const isPage = url.endsWith(".html");
  const content = await (isPage ? fetch(url, { cache: "no-cache" }) : ((await caches.match(url)) ?? download(url)));
  if (!content.ok || (await isStandIn(url, content))) throw new Error(`The host lacks ${url}`);
  const text = /\.(js|css|html)$/.test(url) ? await content.clone().text() : "";
  // Some hosts redirect to the address without ".html", and browsers refuse a redirected response for a visit.
  await cache.put(url, isPage ? asPage(text) : content);
  return text.match(isPage ? LINKED : NAMED) ?? [];
}

/** Stores the page with the manual and all files that they refer to. It comes last: a version without it is incomplete. */
async function keep(page) {
  // Something else has moved to this address.
  if (!isApp(page)) return registration.unregister();
  // An earlier release of this worker may have kept the same page without the manual.
  if (page === (await (await kept(PAGE))?.text()) && (await kept(MANUAL))) return undefined;

  const name = PREFIX + Date.now();
  const cache = await caches.open(name);
  try {
    // The loop also comes to the files that it adds.
    const files = new Set([...(page.match(NAMED) ?? []), "manual.html"]);
    for (const file of files) {
      // Pictures are not worth the download: those of the manual are kept once they are seen.
      if (file.startsWith("picture-")) continue;
      for (const other of await store(cache, PAGE + file)) files.add(other);
    }
    await cache.put(PAGE, asPage(page));
  } catch {
    // The connection was lost, or the site is being updated: the next visit tries again.
    return caches.delete(name);
  }
  return Promise.all((await versions()).slice(0, -VERSIONS).map((old) => caches.delete(old)));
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

/** The first page stands in for a released address, whose anchors it knows. */
async function visitManual(url, request) {
  const page = (await kept(url)) ?? (await kept(MANUAL));
  return answerOr(fetch(request), page);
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
  } else if (path.startsWith(`${PAGE}manual`) && path.endsWith(".html")) {
    event.respondWith(visitManual(path, event.request));
  } else if (path.match(NAMED)) {
    event.respondWith(caches.match(path).then((file) => file ?? fetchFile(path, event)));
  }
});
