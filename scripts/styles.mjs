// Joins the style sheets of the built page into one file without comments, which compresses better and takes one
// request. `make dist` runs this after Trunk.

import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { transformSync } from "../editor/node_modules/esbuild/lib/main.js";

const dist = new URL("../dist/", import.meta.url);
const page = new URL("index.html", dist);
const JOINED = "watercooler.css";

const sheets = [];
const html = readFileSync(page, "utf8").replace(/\s*<link rel="stylesheet" href="([^"]+)"[^>]*>/g, (link, path) => {
  sheets.push(new URL(path, dist));
  return sheets.length === 1 ? link.replace(path, `./${JOINED}`) : "";
});
if (sheets.length === 0) throw new Error("dist/index.html has no style sheets to join.");

const joined = sheets.map((sheet) => readFileSync(sheet, "utf8")).join("\n");
writeFileSync(new URL(JOINED, dist), transformSync(joined, { loader: "css", minifyWhitespace: true }).code);
for (const sheet of sheets) rmSync(sheet);
writeFileSync(page, html);
