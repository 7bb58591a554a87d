// Prints the licence notices of everything in the page: font, icons, npm packages and crates. The released site has them.
// With a Rust target as its argument, it adds the crates of the terminal command for that target, which contains the page.

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
/** The npm packages that only build the site. */
const BUILD_TOOLS = /^node_modules\/(@?esbuild|marked)\b/;

const read = (...path) => readFileSync(join(...path), "utf8").replaceAll("\r", "");
const cargo = (...words) =>
  execFileSync("cargo", [...words, "--locked"], { cwd: ROOT, encoding: "utf8", maxBuffer: 2 ** 26 });

/** Returns the crates that are linked into a build, without those that only run in the compiler. */
function crates(target, ...features) {
  const tree = cargo("tree", `--target=${target}`, ...features, "--edges=normal,no-proc-macro", "--prefix=none");
  const linked = new Set(tree.match(/^\S+ v\S+/gm));
  const { packages } = JSON.parse(cargo("metadata", "--format-version=1", `--filter-platform=${target}`, ...features));

  return packages
    .filter(({ name, version, source }) => source && linked.has(`${name} v${version}`))
    .map((crate) => ({ ...crate, folder: dirname(crate.manifest_path) }));
}

/** Returns the packages of the code editor. */
function npmPackages() {
  const { packages } = JSON.parse(read(ROOT, "editor/package-lock.json"));

  return Object.keys(packages)
    .filter((path) => path && !BUILD_TOOLS.test(path))
    .map((path) => join(ROOT, "editor", path))
    .map((folder) => ({ ...JSON.parse(read(folder, "package.json")), folder }));
}

/** Returns the notices of a package, with those of code that it bundles. */
function notices({ name, folder, license, authors = [], repository }) {
  const files = readdirSync(folder, { recursive: true })
    .filter((path) => /^(licen[cs]e|copying|copyright|notice)/i.test(basename(path)))
    .filter((path) => statSync(join(folder, path)).isFile());
  if (files.length > 0) return files.sort().map((path) => read(folder, path));

  if (license === "BSL-1.0") return ["The Boost Software License asks for no notice in compiled programs."];
  if (!/^(MIT( OR |\/))?Apache-2\.0(( OR |\/)MIT)?$|^MIT$/.test(license))
    throw new Error(`${name} comes without the text of its licence, ${license}: add it to scripts/site/licenses.mjs.`);
  const owners = authors.join(", ") || `the authors of ${repository}`;
  if (license === "MIT") return [read(ROOT, "LICENSE-MIT").replace(/^Copyright.*/m, `Copyright ${owners}`)];
  return [`Copyright ${owners}`, read(ROOT, "LICENSE-APACHE")];
}

const [target] = process.argv.slice(2);
const packages = [...npmPackages(), ...crates("wasm32-unknown-unknown")];
if (target) packages.push(...crates(target, "--no-default-features", "--features=site"));

/** Each text once, by its words, with the names of what it covers. */
const sections = new Map();
function add(name, text) {
  const words = text.replace(/\s+/g, "");
  if (!sections.has(words)) sections.set(words, { text, names: new Set() });
  sections.get(words).names.add(name);
}

add("Watercooler", read(ROOT, "LICENSE-MIT"));
add("Watercooler, the Rust standard library (MIT OR Apache-2.0)", read(ROOT, "LICENSE-APACHE"));
for (const one of packages) {
  for (const text of notices(one)) add(`${one.name} ${one.version} (${one.license})`, text);
}

console.log(read(ROOT, "static/licenses.txt"));
for (const { names, text } of sections.values())
  console.log(`==== ${[...names].join(",\n     ")} ====\n\n${text.trimEnd()}\n`);
