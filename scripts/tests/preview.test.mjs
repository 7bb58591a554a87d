import assert from "node:assert/strict";
import { test } from "node:test";
import { pictureTags } from "../site/preview.mjs";

const FILES = ["index.html", "picture-playground-0123456789abcdef.webp"];

test("the picture has its full address, if the site's is known", () => {
  for (const address of ["https://example.org/class", "https://example.org/class/"]) {
    assert.match(
      pictureTags(address, FILES),
      /"https:\/\/example.org\/class\/picture-playground-0123456789abcdef.webp"/,
    );
  }

  assert.equal(pictureTags("", FILES), "");
  assert.equal(pictureTags(undefined, FILES), "");
});

test("an address that is none is refused", () => {
  for (const address of ["example.org", 'https://example.org/"><script>']) {
    assert.throws(() => pictureTags(address, FILES), /^Error: SITE_URL is /);
  }
});
