import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { addPreviewPictures } from "../site/preview.mjs";

const PAGES = ["index.html", "manual-gossip.html"];
const PICTURES = ["picture-playground-0123456789abcdef.webp", "picture-gossip-close-flooding-fedcba9876543210.webp"];

/** Returns the address of the picture that each page names, in a site with that address. */
function picturesAt(address) {
  const site = mkdtempSync(join(tmpdir(), "preview-"));
  try {
    for (const name of [...PAGES, ...PICTURES]) writeFileSync(join(site, name), "<title>A page</title>");
    addPreviewPictures(address, site);
    return PAGES.map((name) => /og:image" content="([^"]+)"/.exec(readFileSync(join(site, name), "utf8"))?.[1]);
  } finally {
    rmSync(site, { recursive: true });
  }
}

test("each picture has its full address, if the site's is known", () => {
  const expected = PICTURES.map((name) => `https://example.org/class/${name}`);
  for (const address of ["https://example.org/class", "https://example.org/class/"]) {
    assert.deepEqual(picturesAt(address), expected);
  }
  for (const address of ["", undefined]) assert.deepEqual(picturesAt(address), [undefined, undefined]);
});

test("an address that is none is refused", () => {
  for (const address of ["example.org", 'https://example.org/"><script>']) {
    assert.throws(() => picturesAt(address), /^Error: SITE_URL is /);
  }
});
