// Code splitting of the page's program, for a faster first visit. The first part contains the code that runs while the page starts and
// gossip goes on for a while; static/boot.js fetches the second part after that is visible. `make dist` runs this after the first
// picture.
//
// Typical visits are simulated (visit.mjs) with a program that records which functions are called. The others go to the second part, each
// as a whole. In their place the first part has stubs. A stub calls the function, and first fetches the second part if it is missing: a
// wrong guess costs time, but nothing breaks. The second part has no state of its own. It also brings some large
// constants (constants.mjs): the visits are simulated without them, and one stays if code of the first part has its address.
//
// Lessons and protocols each begin with an excerpt of the second part, which is found in the same way. The second part replaces it
// later. So only their visitors ever load it, and no call has to cross between three parts for long.

import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { laterConstants, segments, without } from "./constants.mjs";
import { firstVisits, lessonVisits, protocolVisits, LESSONS, PROTOCOLS, PUZZLES, SENT } from "./typical-visits.mjs";
import { dist, html, program } from "./visit.mjs";

const { default: binaryen } = await import(pathToFileURL(process.env.BINARYEN));
const {
  BulkMemory,
  BulkMemoryOpt,
  CallIndirectOverlong,
  MutableGlobals,
  Multivalue,
  NontrappingFPToInt,
  ReferenceTypes,
  SignExt,
} = binaryen.Features;
/** The WebAssembly features that Rust's compiler uses. Every supported browser has them. */
const FEATURES =
  BulkMemory |
  BulkMemoryOpt |
  CallIndirectOverlong |
  MutableGlobals |
  Multivalue |
  NontrappingFPToInt |
  ReferenceTypes |
  SignExt;
const { i32, none } = binaryen;
const UNLIMITED = 2 ** 32 - 1;
/**
 * The maximum number of instructions of a function that stays in the first part although it was not called. Such functions are small, and
 * real visits may take other branches. The limit is higher for functions that are called from a function that ran.
 */
const SHORT = 30;
const SHORT_NEARBY = 150;

/**
 * The excerpts: the visits that find their code, the paths of the texts that they bring, and their own limit for nearby functions. That is
 * as high as the budgets of sizes.mjs allow.
 */
const EXCERPTS = {
  lessons: {
    visits: lessonVisits,
    paths: /^(lessons\/(?!challenges|write-it-yourself)|scenarios\/incidents\/)/,
    shortNearby: 110,
  },
  protocols: { visits: protocolVisits, paths: /^protocols\//, shortNearby: 400 },
};

const { js, wasm } = program();

/** Parses a program, by default that of dist/. */
function read(bytes = readFileSync(new URL(wasm, dist))) {
  const module = binaryen.readBinary(bytes);
  module.setFeatures(FEATURES);
  return module;
}

/** Returns a program's elements of a kind: functions, globals, tables... */
const all = (module, kind) =>
  Array.from({ length: module[`getNum${kind}s`]() }, (_, at) =>
    binaryen[`get${kind}Info`](module[`get${kind}ByIndex`](at)),
  );
/** Returns the functions that a program defines itself. */
const defined = (module) => all(module, "Function").filter((it) => !it.module);

/** Makes a program record which of its functions are called; returns a function that reads their names from its exports. */
function watch(module) {
  const names = defined(module).map(({ name, params, results, vars, body }) => {
    const mark = `called ${name}`;
    module.addGlobal(mark, i32, true, module.i32.const(0));
    module.addGlobalExport(mark, mark);
    module.removeFunction(name);
    module.addFunction(
      name,
      params,
      results,
      vars,
      module.block(null, [module.global.set(mark, module.i32.const(1)), body], results),
    );
    return name;
  });
  return (exports) => names.filter((name) => exports[`called ${name}`].value);
}

/** Replaces a program's data segments. */
function setSegments(module, all) {
  const active = all.map(({ offset, data }) => ({ offset: module.i32.const(offset), data, passive: false }));
  module.setMemory(module.getMemoryInfo().initial, UNLIMITED, null, active);
}

/** Returns the constants whose first bytes none of these functions, given as text, refers to. */
function unmentioned(constants, texts) {
  const numbers = texts.flatMap((text) =>
    Array.from(text.matchAll(/(?:i32\.const |offset=)(\d{7,})/g), ([, it]) => +it),
  );
  return constants.filter(({ offset }) => !numbers.some((number) => offset <= number && number < offset + 16));
}

function written(module) {
  if (!module.validate()) throw new Error("Splitting the program produced an invalid one.");
  const bytes = module.emitBinary();
  module.dispose();
  return bytes;
}

/** Returns the names of the functions that are called during some visits, by a program that lacks the `constants`. */
async function visited(visits, constants) {
  const module = read();
  setSegments(module, without(segments(module), constants));
  const called = watch(module);

  const ran = new Set();
  for await (const exports of visits(new WebAssembly.Module(written(module)))) {
    if (html().includes("\0")) throw new Error("A visit shows a text that comes later: see scripts/constants.mjs.");
    for (const name of called(exports)) ran.add(name);
  }
  return ran;
}

/** Returns whether a function only traps. Binaryen reduces functions to this that it considers unused. */
const isEmpty = ({ module, body }) => !module && binaryen.getExpressionId(body) === binaryen.UnreachableId;

const whole = read();
const functions = all(whole, "Function");
const texts = new Map(defined(whole).map(({ name, body }) => [name, binaryen.emitText(body)]));

/** Returns the functions that some functions call directly. */
const callees = (names) =>
  [...names].flatMap((name) => Array.from(texts.get(name).matchAll(/\(call \$([^\s)]+)/g), ([, called]) => called));

/** Returns the functions that stand beside some in the table of indirect calls: mostly the other methods of a trait object. */
function siblings(names) {
  const table = all(whole, "ElementSegment").flatMap(({ data }) => data);
  return table.filter((_, at) => table.slice(Math.max(at - 2, 0), at + 3).some((name) => names.has(name)));
}

/** Returns the names of the functions that can come later than those that ran. The `nearby` ones stay up to a length. */
function postponable(ran, nearby, shortNearby) {
  // In the text format every instruction begins with a bracket.
  const isShort = (name) => texts.get(name).split("(").length - 1 <= (nearby.has(name) ? shortNearby : SHORT);
  return [...texts.keys()].filter((name) => !ran.has(name) && !isShort(name));
}

/** Returns the name under which the first part exports an element to the others. */
const shared = (kind, name) => `${kind}${name.replace(/^\D+/, "")}`;

const functionNames = (module) => new Set(all(module, "Function").map(({ name }) => name));

/** Returns the code of a part as text, given the functions that it postpones. */
const code = (module, postponed) =>
  defined(module)
    .filter(({ name }) => texts.has(name) && !postponed.has(name))
    .map(({ name }) => texts.get(name));

/** Replaces functions with stubs, which find them at their `places` in the table "rest". "need" fetches the rest if a place is empty. */
function addStubs(module, places) {
  for (const { name, params, results } of functions.filter(({ name }) => places.has(name))) {
    const place = () => module.i32.const(places.get(name));
    const given = binaryen.expandType(params).map((type, at) => module.local.get(at, type));
    const need = module.if(module.i32.eqz(module.global.get("isWhole", i32)), module.call("need", [place()], none));
    const call = module.call_indirect("rest", place(), given, params, results);
    module.removeFunction(name);
    module.addFunction(name, params, results, [], module.block(null, [need, call], results));
  }
}

/** Returns the first part, without the functions that have `places` in the table. */
function firstPart(places) {
  const first = read();
  // Exported before unused elements are removed: otherwise functions in a table would count as unused if the first part has no indirect
  // call of their type.
  for (const { name } of all(whole, "Table")) first.addTableExport(name, shared("t", name));
  for (const { name } of all(whole, "Global")) first.addGlobalExport(name, shared("g", name));

  first.addTable("rest", places.size, places.size);
  first.addTableExport("rest", "rest");
  first.addGlobal("isWhole", i32, true, first.i32.const(0));
  first.addGlobalExport("isWhole", "isWhole");

  first.addFunctionImport("join", "rest", "join", none, none);
  const isMissing = first.ref.is_null(first.table.get("rest", first.local.get(0, i32), binaryen.funcref));
  first.addFunction("need", i32, none, [], first.if(isMissing, first.call("join", [], none)));
  first.addFunctionExport("need", "need");

  addStubs(first, places);
  first.runPasses(["remove-unused-module-elements"]);
  return first;
}

/**
 * Returns a part that uses the memory, the tables, the globals and the `kept` functions of the first. It puts the `offered` functions at
 * their places in the table, and has stubs for the `postponed` ones.
 */
function laterPart(kept, offered, postponed = new Map()) {
  const part = read();
  for (const { name } of all(part, "Export")) part.removeExport(name);
  for (const { name } of all(part, "ElementSegment")) part.removeElementSegment(name);

  for (const { name } of all(part, "Table")) part.addTableImport(name, "app", shared("t", name));
  for (const { name, type, mutable } of all(part, "Global")) {
    part.removeGlobal(name);
    part.addGlobalImport(name, "app", shared("g", name), type, mutable);
  }
  // Short functions that the first part never calls are only here.
  for (const it of functions.filter((it) => it.module || kept.has(it.name))) {
    part.removeFunction(it.name);
    part.addFunctionImport(it.name, "app", shared(it.module ? "i" : "f", it.name), it.params, it.results);
  }

  part.addTableImport("rest", "app", "rest");
  part.addGlobalImport("isWhole", "app", "isWhole", i32, true);
  part.addFunctionImport("need", "app", "need", i32, none);
  addStubs(part, postponed);
  for (const [name, place] of offered) part.addActiveElementSegment("rest", `${place}`, [name], part.i32.const(place));
  part.runPasses(["remove-unused-module-elements"]);
  return part;
}

/** Makes a part write constants into the memory of the first. */
function bringConstants(part, constants) {
  setSegments(part, constants);
  part.addMemoryImport("0", "app", "memory");
}

/** Exports the functions of the first part that others import. */
function connect(first, others) {
  const present = functionNames(first);
  const imports = others.flatMap((part) => all(part, "Function").filter((it) => it.module));
  const bases = new Map(imports.map(({ name, base }) => [name, base]));

  for (const { name, module, base, params, results } of functions.filter(({ name }) => bases.has(name))) {
    if (!present.has(name)) first.addFunctionImport(name, module, base, params, results);
    first.addFunctionExport(name, bases.get(name));
  }
}

/** Splits the program; returns the parts by the ends of their file names. */
async function split() {
  const constants = laterConstants(whole);
  const ranFirst = await visited(firstVisits, constants);
  const leaving = postponable(ranFirst, new Set(callees(ranFirst)), SHORT_NEARBY);
  const places = new Map(leaving.map((name, place) => [name, place]));
  const placesOf = (isChosen) => new Map([...places].filter(([name]) => isChosen(name)));

  const first = firstPart(places);
  const moved = unmentioned(constants, code(first, places));
  setSegments(first, without(segments(first), moved));

  const inFirst = functionNames(first);
  const kept = new Set([...inFirst].filter((name) => !places.has(name)));
  const stubs = placesOf((name) => inFirst.has(name));
  const later = {};

  for (const [kind, { visits, paths, shortNearby }] of Object.entries(EXCERPTS)) {
    const lacking = moved.filter(({ path = "" }) => !paths.test(path));
    const ran = await visited(visits, lacking);
    const unused = new Set(postponable(ran, new Set([...callees(ran), ...siblings(ran)]), shortNearby));
    const postponed = placesOf((name) => unused.has(name));
    const offered = placesOf((name) => inFirst.has(name) && !unused.has(name));
    const excerpt = laterPart(kept, offered, postponed);

    const last = unmentioned(lacking, code(excerpt, postponed));
    bringConstants(
      excerpt,
      moved.filter((constant) => !last.includes(constant)),
    );
    for (const name of functionNames(excerpt)) if (postponed.has(name)) stubs.set(name, places.get(name));
    later[kind] = excerpt;
  }

  later.rest = laterPart(kept, stubs);
  bringConstants(later.rest, moved);
  connect(first, Object.values(later));
  return { bg: first, ...later };
}

/** Replaces a piece of text that has to occur exactly once. */
function replaced(text, from, to) {
  if (text.split(from).length !== 2) throw new Error(`Expected once: ${from}`);
  return text.replace(from, () => to);
}

const fileOf = (kind) => wasm.replace("_bg", `_${kind}`);
const wasEmpty = new Set(functions.filter(isEmpty).map(({ name }) => name));
for (const [kind, part] of Object.entries(await split())) {
  const emptied = defined(part).filter((it) => isEmpty(it) && !wasEmpty.has(it.name));
  if (emptied.length > 0) throw new Error(`Splitting the program emptied ${emptied.length} functions.`);
  writeFileSync(new URL(fileOf(kind), dist), written(part));
}

// Each part imports from the other; static/boot.js connects them.
const glue = new URL(js, dist);
const importing = replaced(
  readFileSync(glue, "utf8"),
  '"./watercooler_bg.js": import0,',
  '"./watercooler_bg.js": import0, rest: globalThis.watercooler.rest,',
);
writeFileSync(
  glue,
  replaced(
    importing,
    "wasm.__wbindgen_start();",
    "globalThis.watercooler.rest.begin(wasm);\n    wasm.__wbindgen_start();",
  ),
);
const page = new URL("index.html", dist);
const files = ["rest", ...Object.keys(EXCERPTS)].map((kind) => `data-${kind}="./${fileOf(kind)}"`);
const names = `data-lesson-names="${[...LESSONS, ...PUZZLES].join(" ")}" data-protocol-names="${PROTOCOLS.join(" ")}"`;
// Links begin with the name of a scenario (src/scenario/link.rs).
const sent = new Set(SENT.map((link) => Buffer.from(link.split(".")[1], "base64url").toString().split(" ")[0]));
writeFileSync(
  page,
  replaced(
    readFileSync(page, "utf8"),
    ' data-js="',
    ` ${files.join(" ")} ${names} data-sent="${[...sent].join(" ")}" data-js="`,
  ),
);
