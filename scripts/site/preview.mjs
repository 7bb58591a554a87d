// The picture in the preview of a pasted link. Open Graph needs its full address, which a build knows only if it is told.

/**
 * Returns the tags that name the picture, or nothing without an address.
 * @param {string | undefined} address the site's address
 * @param {string[]} files the names of the site's files
 * @param {string} stem the beginning of the picture's name
 * @returns {string}
 */
export function pictureTags(address, files, stem = "picture-playground") {
  if (!address) return "";
  if (!/^https?:\/\/[^\s"<>?#]+$/.test(address)) {
    throw new Error(`SITE_URL is ${address}; give the address of the site, like https://example.org/watercooler/.`);
  }

  const picture = files.find((name) => name.startsWith(stem));
  if (!picture) throw new Error(`The manual has no ${stem}, which the preview needs.`);

  const folder = address.replace(/\/?$/, "/").replaceAll("&", "&amp;");
  return `<meta property="og:image" content="${folder}${picture}" /><meta name="twitter:card" content="summary_large_image" />`;
}
