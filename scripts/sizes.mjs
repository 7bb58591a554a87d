// Size budgets of the released site: lists the files of dist/ by the stage of a visit that needs them, and fails if a stage is too large.
// The sizes are those after gzip, which GitHub Pages sends.

import { readdirSync, readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

/**
 * The stages of a visit in order: name, visitors who need it, its files, and their maximum size after gzip in
 * bytes, with up to a tenth of slack.
 */
const STAGES = [
  [
    "the first picture",
    "everyone, at once",
    /^(index\.html|(first|boot|stopped)-.*\.js|favicon-.*|watercooler-.*\.css)$/,
    58_000,
  ],
  ["the font", "everyone, after the first picture", /^inter-.*\.woff2$/, 53_000],
  ["still pictures", "visitors with a link, one picture each", /^room-.*\.svg$/, 26_000],
  ["the page", "everyone, before the page responds", /^watercooler-.*(\.js|_bg\.wasm)$/, 970_000],
  ["the lessons", "visitors of a lesson or a puzzle, before it responds", /_lessons\.wasm$/, 380_000],
  ["the protocols", "visitors of a protocol, before it responds", /_protocols\.wasm$/, 365_000],
  ["the rest of the page", "everyone, after the page has started", /^watercooler-.*_rest\.wasm$/, 2_480_000],
  ["the update of old pages", "browsers that cached the first release", /^(boot|stopped)\.js$/, 1_000],
  ["the code editor", "visitors who write a protocol", /^editor/, 137_000],
  ["messages to a host page", "visitors of a page that embeds this one", /^embed-/, 1_500],
  ["the service worker", "everyone, after the page has started", /^offline\.js$/, 3_100],
  ["the manual and the licences", "everyone, in the background", /^(manual|licenses)/, 225_000],
  ["the manual's pictures", "readers, as they scroll to them", /^picture-/, 680_000],
  ["the workers", "visitors who start a long computation", /^worker-/, 1_000],
];

const START = ["the first picture", "the font", "the page"];
/** The kinds of first visits: name, the stages before the page responds, and their maximum size in all. */
const VISITS = [
  ["the home page", START, 1_100_000],
  ["a lesson or a puzzle", [...START, "the lessons"], 1_400_000],
  ["a protocol", [...START, "the protocols"], 1_400_000],
];

const dist = new URL("../dist/", import.meta.url);
const kilobytes = (bytes) => `${(bytes / 1000).toFixed(1)} kB`.padStart(10);
const total = (files, key) => files.reduce((sum, file) => sum + file[key], 0);

const files = readdirSync(dist, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => {
    const content = readFileSync(`${entry.parentPath ?? entry.path}/${entry.name}`);
    return { name: entry.name, plain: content.length, gzip: gzipSync(content).length };
  })
  .sort((a, b) => b.gzip - a.gzip);

const wrong = files
  .filter(({ name }) => !STAGES.some(([, , pattern]) => pattern.test(name)))
  .map(({ name }) => `${name} has no budget`);
console.log("     plain       gzip");
for (const [what, who, pattern, limit] of STAGES) {
  const needed = files.filter(({ name }) => pattern.test(name));
  const gzip = total(needed, "gzip");
  for (const file of needed) console.log(`${kilobytes(file.plain)} ${kilobytes(file.gzip)}    ${file.name}`);
  console.log(
    `${kilobytes(total(needed, "plain"))} ${kilobytes(gzip)}  ${what}, for ${who}; at most ${kilobytes(limit).trim()}`,
  );
  if (gzip > limit)
    wrong.push(`${what} has ${kilobytes(gzip).trim()} after gzip, more than ${kilobytes(limit).trim()}`);
}

for (const [what, stages, limit] of VISITS) {
  const patterns = STAGES.filter(([stage]) => stages.includes(stage)).map(([, , pattern]) => pattern);
  const needed = files.filter(({ name }) => patterns.some((pattern) => pattern.test(name)));
  const sentence = `${what} responds after ${kilobytes(total(needed, "gzip")).trim()}`;
  console.log(sentence);
  if (total(needed, "gzip") > limit) wrong.push(`${sentence}, more than ${kilobytes(limit).trim()}`);
}

if (wrong.length > 0) {
  console.error(`${wrong.join("; ")}: see scripts/sizes.mjs.`);
  process.exit(1);
}
