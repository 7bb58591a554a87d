// Finishes the page that Trunk has built: adds the code editor and the manual, and makes a release ready for a web host.
// Trunk runs it after every build. It installs the npm packages that it needs, so that `trunk serve` alone gives the whole page.

import { execFileSync, spawnSync } from "node:child_process";
import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { brotliCompressSync, constants } from "node:zlib";
import { nameByContent } from "./names.mjs";
import { addPreviewPictures } from "./preview.mjs";

const site = process.env.TRUNK_STAGING_DIR;
const page = join(site, "index.html");
/** `trunk serve --release` is not a release: it adds an inline script for reloading, which the security policy would block. */
const isRelease = process.env.TRUNK_PROFILE === "release" && !readFileSync(page, "utf8").includes("<script>");

/** Installs the packages of editor/ unless they are current, by the rule of scripts/with.sh. Returns whether they are there. */
function installPackages() {
  const changedAt = (path) => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (changedAt("editor/node_modules/.package-lock.json") > changedAt("editor/package-lock.json")) return true;
  console.error("Installing the npm packages of the code editor and the manual.");
  // Through a shell, because on Windows npm is a batch file. Without retries, so that a machine that is offline soon has its page.
  const install = "npm ci --no-audit --no-fund --fetch-retries=0";
  return spawnSync(install, { cwd: "editor", shell: true, stdio: "inherit" }).status === 0;
}

/**
 * Replaces a part of the page.
 * @param {string} part
 * @param {string} replacement
 */
function replaceInPage(part, replacement) {
  const html = readFileSync(page, "utf8");
  if (!html.includes(part)) throw new Error(`index.html lacks ${part}.`);
  writeFileSync(page, html.replace(part, replacement));
}

const programName = () => readdirSync(site).find((name) => name.endsWith(".wasm"));

/**
 * Adds the program in Brotli, for browsers that unpack that themselves (static/loader.js). Hosts would decode or relabel a name with
 * ".br". No page names the copy, or the service workers of earlier releases would download it too.
 */
function addBrotliCopy() {
  const name = programName();
  const params = { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS };
  writeFileSync(
    join(site, name.replace(/\.wasm$/, ".bin")),
    brotliCompressSync(readFileSync(join(site, name)), { params }),
  );
}

/** Adds what a web host needs: the security policy, the licences, names with checksums, and the service worker. */
async function finishRelease() {
  replaceInPage('name="release-csp"', 'http-equiv="Content-Security-Policy"');

  // With `--public-url`, Trunk writes that before each name. The page's <base> has it too.
  const html = readFileSync(page, "utf8");
  const [, base] = html.match(/<base href="([^"]+)"/);
  writeFileSync(page, html.replaceAll(`="${base}`, '="./').replace('<base href="./', `<base href="${base}`));

  const licences = execFileSync(process.execPath, ["scripts/site/licenses.mjs"], { maxBuffer: Infinity });
  writeFileSync(join(site, "licenses.txt"), licences);

  const folder = pathToFileURL(`${site}/`);
  const { joinStyles } = await import("./styles.mjs");
  joinStyles(folder);
  nameByContent(folder);
  addBrotliCopy();
  addPreviewPictures(process.env.SITE_URL, site);

  // Browsers look for updates of a service worker at its old address.
  copyFileSync("static/offline.js", join(site, "offline.js"));
}

replaceInPage(" data-wasm=", ` data-size="${statSync(join(site, programName())).size}" data-wasm=`);

// The service workers of all releases know our page by this attribute, and unregister without it.
if (isRelease) replaceInPage(" data-wasm=", ' data-rest="" data-wasm=');

if (installPackages()) {
  const { buildSync } = await import("../../editor/node_modules/esbuild/lib/main.js");
  buildSync({
    entryPoints: ["editor/index.js"],
    outfile: join(site, "editor.js"),
    bundle: true,
    minify: true,
    loader: { ".css": "text", ".md": "text" },
    logLevel: "warning",
  });
  await import("./manual.mjs");
  if (isRelease) await finishRelease();
} else {
  console.error("The page has no code editor and no manual, because 'npm ci' failed in editor/.");
  // A page under development works without them.
  if (isRelease) process.exitCode = 1;
}
