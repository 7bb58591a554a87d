// Names of the released files. Adds a checksum of its content to the name of each file and updates the references to it, so that a browser
// never mixes cached files of two versions. Only the pages, which people link to, and offline.js keep their names.
//
// A reference is a file's name in quotes or after "./".

import { createHash } from "node:crypto";
import { readdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";

/** The checksum in a name, or the place for it. Those of Trunk have 16 digits, without zeros at the beginning. */
const CHECKSUM = /-[0-9a-f]{10,16}(?=[_.])|(?=\.)/;

/** Renames the files of a built site by their content. */
export function nameByContent(site) {
  const files = readdirSync(site);
  const pages = files.filter((file) => file.endsWith(".html"));
  const names = new Map(pages.map((page) => [page, page]));

  /** Updates the references in a file. That changes the file's checksum, so the files that it refers to are renamed first. */
  const update = (file) => {
    if (!/\.(html|js|css)$/.test(file)) return;
    const path = new URL(file, site);
    const text = readFileSync(path, "utf8");
    writeFileSync(
      path,
      text.replace(/(["'`]|\.\/)([\w.-]+\.\w+)/g, (whole, before, other) =>
        files.includes(other) ? before + named(other) : whole,
      ),
    );
  };
  const named = (file) => {
    if (names.has(file)) return names.get(file) ?? fail(`${file} refers to itself, directly or through others.`);
    names.set(file, undefined);
    update(file);
    const path = new URL(file, site);
    const checksum = createHash("sha256").update(readFileSync(path)).digest("hex").slice(0, 16);
    const name = file.replace(CHECKSUM, `-${checksum}`);
    renameSync(path, new URL(name, site));
    names.set(file, name);
    return name;
  };

  pages.forEach(update);
  const unused = files.filter((file) => !names.has(file));
  if (unused.length > 0) fail(`No file of the page refers to ${unused.join(", ")}.`);
}

function fail(sentence) {
  throw new Error(sentence);
}
