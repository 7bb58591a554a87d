// The files in tests/released/api/: writes their modules, and finds out what they have pinned already.

const LINE_CHARS = 200;
const TYPE_PATH = /\b(?:[a-z_0-9]+::)+([A-Z][A-Z0-9]*[a-z]\w*)/g;

const isImport = (code) => code.startsWith("pin!(use ");

/** Returns a pin without the paths of the types that are imported; `imports` has the path for each name. */
const shorten = (code, imports) =>
  isImport(code) ? code : code.replace(TYPE_PATH, (path, name) => (imports.get(name) === path ? name : path));

/** Joins words to lines of about `LINE_CHARS` characters. */
function fill(words) {
  const lines = [];
  for (const word of words) {
    if (lines.length && lines.at(-1).length + word.length < LINE_CHARS) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Returns a module with these pins. Of all types with one name, it imports the most used one. */
export function section(head, pins) {
  const sorted = pins.sort(([, a], [, b]) => Number(a > b) - Number(a < b)).map(([code]) => code);
  const [uses, imports] = [new Map(), new Map()];
  for (const [path, name] of sorted
    .filter((code) => !isImport(code))
    .join()
    .matchAll(TYPE_PATH)) {
    uses.set(path, (uses.get(path) ?? 0) + 1);
    if (uses.get(path) > (uses.get(imports.get(name)) ?? 0)) imports.set(name, path);
  }
  const modules = new Map();
  for (const [name, path] of [...imports].sort(([, a], [, b]) => (a > b ? 1 : -1))) {
    const module = path.slice(0, -name.length);
    modules.set(module, [...(modules.get(module) ?? []), name]);
  }
  const header = [...modules].map(([module, names]) => `use ${module}{${names.join(", ")}};`);
  return [`${head} {`, ...fill(header), "", ...fill(sorted.map((code) => shorten(code, imports))), "}"].join("\n");
}

/** Returns a function that says whether the module of that name, in a generated file, has a pin. rustfmt may have changed it. */
export function pinnedIn(file, name) {
  if (file.includes(`mod ${name} {}`)) return () => false;

  const [, header, pins] = new RegExp(`^mod ${name} \\{\\n([^]*?)^$([^]*?)^\\}$`, "m").exec(file);
  const imports = new Map();
  for (const [, module, types] of header.matchAll(/use ([\w:]+::)([^;]*);/g)) {
    for (const type of types.match(/\w+/g)) imports.set(type, module + type);
  }
  const known = new Set(pins.trim().split(/\s+(?=pin!\()/));
  return (code) => known.has(shorten(code, imports));
}

/**
 * Throws if a release would pin more of the page's insides.
 * @param {{ path: string, file?: string }[]} added The items that are new or have grown, and the files that define them.
 */
export function refuseInsides(added) {
  const isInside = ({ path, file }) =>
    /^watercooler::(page|components)::/.test(path) || /^src\/(page|components)\b/.test(file ?? "");
  const paths = new Set(added.filter(isInside).map(({ path }) => path));
  if (paths.size > 0)
    throw new Error(`The page's public API has grown in ${[...paths].join(", ")}: make the additions private.`);
}
