// The service worker, which keeps the released page for visits without a connection. Only released pages register it (static/boot.js).
//
// The page itself always comes from the server if that answers in time. All of its files have a checksum in their names, so a kept file is
// the right one for whatever page asks. A new version is stored whole, beside the last one, which open pages may still need: they load some
// parts late.

"use strict";

const PAGE = registration.scope;
/** The caches of this page: other pages of the same site have theirs. */
const PREFIX = `watercooler ${PAGE} `;
const NAMED = /[\w.-]+-[0-9a-f]{16}\w*\.\w+/g;
/** The versions that are kept. */
const VERSIONS = 2;
/** How long a visit waits for the server if a page is kept, in milliseconds. */
const PATIENCE = 4000;

/** Returns whether a text is the page of the app. */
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

/** Returns the newest page that is kept. */
async function kept() {
  for (const name of (await versions()).reverse()) {
    const page = await (await caches.open(name)).match(PAGE);
    if (page) return page;
  }
  return undefined;
}

/** Stores a page with all files that it refers to, also through scripts and styles. It comes last: a version without it is incomplete. */
async function keep(page) {
  // Something else has moved to this address.
  if (!isApp(page)) return registration.unregister();
  if (page === (await (await kept())?.text())) return undefined;

  const name = PREFIX + Date.now();
  const cache = await caches.open(name);
  try {
    const files = new Set();
    for (const texts = [page]; texts.length > 0;) {
      for (const [file] of texts.pop().matchAll(NAMED)) {
        // Pictures that are shown while the page loads are not worth the download.
        if (files.has(file) || file.includes("room-")) continue;
        files.add(file);
        const url = new URL(file, PAGE).href;
        const content = (await caches.match(url)) ?? (await download(url));
        if (!content.ok || (await isStandIn(url, content))) throw new Error(`The host lacks ${url}`);
        if (/\.(js|css)$/.test(file)) texts.push(await content.clone().text());
        await cache.put(url, content);
      }
    }
    await cache.put(PAGE, new Response(page, { headers: { "content-type": "text/html; charset=utf-8" } }));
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

/** Answers a visit with the page of the server, or with the kept one if the server is unreachable, out of order or silent. */
async function visit(event) {
  const answer = fetch(event.request);
  // A late answer is still kept for the next visit.
  event.waitUntil(answer.then((response) => keepNext(response.clone())).catch(() => {}));
  const page = await kept();
  if (!page) return answer;
  const complete = async (response) => {
    if (response.status >= 500 || [408, 429].includes(response.status)) return page;
    await response.clone().blob();
    return response;
  };
  const late = new Promise((resolve) => setTimeout(resolve, PATIENCE, page));
  return Promise.race([answer.then(complete).catch(() => page), late]);
}

addEventListener("install", (event) => event.waitUntil(dropDamaged().then(() => fetch(PAGE).then(keepNext))));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
  const { url, mode, method } = event.request;
  const path = url.replace(/[?#].*$/, "");
  if (method !== "GET" || !path.startsWith(PAGE)) return;
  if (mode === "navigate" && [PAGE, `${PAGE}index.html`].includes(path)) {
    event.respondWith(visit(event));
  } else if (path.match(NAMED)) {
    event.respondWith(caches.match(path).then((file) => file ?? download(path, event.request)));
  }
});
