// The style sheet of the released page: one file without comments, which compresses better and takes one request.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { transformSync } from "../../editor/node_modules/esbuild/lib/main.js";

const JOINED = "watercooler.css";

/**
 * Joins the style sheets of a built site.
 * @param {URL} site
 */
export function joinStyles(site) {
  const page = new URL("index.html", site);
  const sheets = [];
  const html = readFileSync(page, "utf8").replace(/\s*<link rel="stylesheet" href="([^"]+)"[^>]*>/g, (link, path) => {
    sheets.push(new URL(path, site));
    return sheets.length === 1 ? link.replace(path, `./${JOINED}`) : "";
  });
  if (sheets.length === 0) throw new Error("index.html has no style sheets to join.");

  const joined = sheets.map((sheet) => readFileSync(sheet, "utf8")).join("\n");
  writeFileSync(new URL(JOINED, site), transformSync(joined, { loader: "css", minifyWhitespace: true }).code);
  for (const sheet of sheets) rmSync(sheet);
  writeFileSync(page, html);
}
