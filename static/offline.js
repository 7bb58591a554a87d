// The service worker, which keeps the released page for visits without a connection. Only released pages register it (static/boot.js).
//
// The page itself always comes from the server if that answers. All of its files have a checksum in their names, so a kept file is the right
// one for whatever page asks. A new version is stored whole, beside the last one, which open pages may still need: they load some parts late.

"use strict";

const PAGE = registration.scope;
/** The caches of this page: other pages of the same site have theirs. */
const PREFIX = `watercooler ${PAGE} `;
const NAMED = /[\w.-]+-[0-9a-f]{16}\w*\.\w+/g;
/** The versions that are kept. */
const VERSIONS = 2;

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

/** Stores a page with all files that it refers to, directly or through scripts and styles. The page comes last: a version without one is incomplete. */
async function keep(response) {
  const page = await response.text();
  // Something else has moved to this address.
  if (!page.includes(" data-rest=")) return registration.unregister();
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
        const content = (await caches.match(url)) ?? (await fetch(url));
        if (!content.ok) throw new Error(`${content.status} for ${url}`);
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

let keeping = Promise.resolve();
/** Stores one version at a time. */
const keepNext = (response) => (keeping = keeping.then(() => keep(response)).catch(() => {}));

/** Answers a visit with the page of the server, or else with the kept one. */
async function visit(event) {
  try {
    const response = await fetch(event.request);
    if (response.ok) event.waitUntil(keepNext(response.clone()));
    return response;
  } catch (cause) {
    const page = await kept();
    if (page) return page;
    throw cause;
  }
}

addEventListener("install", (event) => event.waitUntil(fetch(PAGE).then(keepNext)));
addEventListener("activate", (event) => event.waitUntil(clients.claim()));

addEventListener("fetch", (event) => {
  const { url, mode, method } = event.request;
  const path = url.replace(/[?#].*$/, "");
  if (method !== "GET" || !path.startsWith(PAGE)) return;
  if (mode === "navigate" && [PAGE, `${PAGE}index.html`].includes(path)) {
    event.respondWith(visit(event));
  } else if (path.match(NAMED)) {
    event.respondWith(caches.match(path).then((file) => file ?? fetch(event.request)));
  }
});
