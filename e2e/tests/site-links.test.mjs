// The links of the built site, whose files have other names than in the source.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import { go, helpMenu, open } from "../support/page.mjs";

/** Returns the addresses that a page links to, without those of other sites. */
const linksOf = (page) =>
  page
    .locator("a[href], link[href], img")
    .evaluateAll((all) => all.map(({ href, src }) => href ?? src).filter((href) => href.startsWith?.(location.origin)));

/** Returns the links and the IDs of a page of the site, without opening it. */
const read = (page, file) =>
  page.evaluate(async (file) => {
    const parsed = new DOMParser().parseFromString(await (await fetch(file)).text(), "text/html");
    const links = [...parsed.querySelectorAll("a[href], link[href], img")]
      .map((element) => new URL(element.getAttribute("href") ?? element.getAttribute("src"), file).href)
      .filter((href) => href.startsWith(location.origin));
    return { links, ids: [...parsed.querySelectorAll("[id]")].map(({ id }) => `#${id}`) };
  }, file);

test("site: every link of the page and of the manual leads somewhere", async ({ newPage, site }) => {
  const page = await open(newPage);
  const links = new Set(await linksOf(page));
  const collect = async () => (await linksOf(page)).forEach((link) => links.add(link));
  for (const place of await page.getByRole("navigation", { name: "Places" }).getByRole("link").allInnerTexts()) {
    await go(page, place);
    await collect();
  }
  await helpMenu(page);
  await collect();
  assert.ok([...links].some((link) => link.endsWith("manual-teachers.html")));

  // The IDs in each file. The loop also comes to the links that it finds in other pages.
  const files = new Map();
  const dead = [];
  for (const link of links) {
    const { origin, pathname, hash } = new URL(link);
    const file = origin + pathname;
    if (!files.has(file)) {
      const isThere = (await page.request.get(file)).ok();
      files.set(file, isThere ? [] : null);
      if (isThere && file.endsWith(".html")) {
        const found = await read(page, file);
        for (const further of found.links) links.add(further);
        files.set(file, found.ids);
      }
    }
    // After the address of the app itself, a `#` begins a run.
    const needsId = hash !== "" && file !== site.url;
    if (!files.get(file) || (needsId && !files.get(file).includes(hash))) dead.push(link);
  }
  assert.ok(files.get(`${site.url}manual-limits.html`).length > 0, "the manual was read");
  assert.deepEqual(dead, []);
});
