// Size budgets of the released site: lists the files of dist/ by the stage of a visit that needs them, and fails if a stage is too large.

import { readdirSync, readFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";

/**
 * The stages of a visit in order: name, visitors who need it, its files, and their maximum size after Brotli in
 * bytes, with up to a tenth of slack.
 */
const STAGES = [
  [
    "the first picture",
    "everyone, at once",
    /^(index\.html|(first|boot|stopped)-.*\.js|favicon-.*|watercooler-.*\.css)$/,
    46_000,
  ],
  ["the font", "everyone, after the first picture", /^inter-.*\.woff2$/, 53_000],
  ["still pictures", "visitors with a link, one picture each", /^room-.*\.svg$/, 21_000],
  ["the page", "everyone, before the page responds", /^watercooler-.*(\.js|_bg\.wasm)$/, 735_000],
  ["the rest of the page", "everyone, after the page has started", /^watercooler-.*_rest\.wasm$/, 1_760_000],
  ["the update of old pages", "browsers that cached the first release", /^(boot|stopped)\.js$/, 1_000],
  ["the code editor", "visitors who write a protocol", /^editor/, 118_000],
  ["messages to a host page", "visitors of a page that embeds this one", /^embed-/, 1_500],
  ["the service worker", "everyone, after the page has started", /^offline\.js$/, 2_500],
  ["the manual and the licences", "everyone, in the background", /^(manual|licenses)/, 156_000],
  ["the manual's pictures", "readers, as they scroll to them", /^picture-/, 680_000],
  ["the workers", "visitors who start a long computation", /^worker-/, 1_000],
];

const dist = new URL("../dist/", import.meta.url);
const options = { params: { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY } };
const kilobytes = (bytes) => `${(bytes / 1000).toFixed(1)} kB`.padStart(10);
const total = (files, key) => files.reduce((sum, file) => sum + file[key], 0);

const files = readdirSync(dist, { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile())
  .map((entry) => {
    const content = readFileSync(`${entry.parentPath ?? entry.path}/${entry.name}`);
    return { name: entry.name, plain: content.length, brotli: brotliCompressSync(content, options).length };
  })
  .sort((a, b) => b.brotli - a.brotli);

const wrong = files
  .filter(({ name }) => !STAGES.some(([, , pattern]) => pattern.test(name)))
  .map(({ name }) => `${name} has no budget`);
console.log("     plain     brotli");
for (const [what, who, pattern, limit] of STAGES) {
  const needed = files.filter(({ name }) => pattern.test(name));
  const brotli = total(needed, "brotli");
  for (const file of needed) console.log(`${kilobytes(file.plain)} ${kilobytes(file.brotli)}    ${file.name}`);
  console.log(
    `${kilobytes(total(needed, "plain"))} ${kilobytes(brotli)}  ${what}, for ${who}; at most ${kilobytes(limit).trim()}`,
  );
  if (brotli > limit)
    wrong.push(`${what} has ${kilobytes(brotli).trim()} after Brotli, more than ${kilobytes(limit).trim()}`);
}

if (wrong.length > 0) {
  console.error(`${wrong.join("; ")}: see scripts/sizes.mjs.`);
  process.exit(1);
}
