// The picture in the preview of a pasted link. Open Graph needs its full address, which a build knows only if it is told.

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The pages that have a preview, each with the beginning of its picture's name. */
const PICTURES = { "index.html": "picture-playground", "manual-gossip.html": "picture-gossip-close-flooding" };

/**
 * Names the picture in each page that has a preview. The pictures must have their final names.
 * @param {string | undefined} address the site's address
 * @param {string} site the site's folder
 */
export function addPreviewPictures(address, site) {
  for (const [name, stem] of Object.entries(PICTURES)) {
    const page = join(site, name);
    const tags = pictureTags(address, readdirSync(site), stem);
    writeFileSync(
      page,
      readFileSync(page, "utf8").replace("<title>", () => `${tags}<title>`),
    );
  }
}

/**
 * Returns the tags that name the picture, or nothing without an address.
 * @param {string | undefined} address the site's address
 * @param {string[]} files the names of the site's files
 * @param {string} stem the beginning of the picture's name
 * @returns {string}
 */
function pictureTags(address, files, stem) {
  if (!address) return "";
  if (!/^https?:\/\/[^\s"<>?#]+$/.test(address)) {
    throw new Error(`SITE_URL is ${address}; give the address of the site, like https://example.org/watercooler/.`);
  }

  const picture = files.find((name) => name.startsWith(stem));
  if (!picture) throw new Error(`The manual has no ${stem}, which the preview needs.`);

  const folder = address.replace(/\/?$/, "/").replaceAll("&", "&amp;");
  return `<meta property="og:image" content="${folder}${picture}" /><meta name="twitter:card" content="summary_large_image" />`;
}
