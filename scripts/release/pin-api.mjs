// Turns rustdoc's JSON of a release into Rust that compiles only as long as the library still offers all of that release's API.
// It leaves out what the files of earlier releases, in the same folder, have pinned.
// `make pin` runs it once per release; tests/released/api.rs defines the macro `pin!` and says what each of its forms proves.
//
//     node scripts/release/pin-api.mjs NATIVE.json WASM.json tests/released/api/RELEASE.rs
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { pinnedIn, refuseInsides, section } from "./pin-file.mjs";

const FORMAT_VERSION = 57;
/** Traits that a program cannot name in stable Rust, or cannot depend on. */
const IGNORED_TRAITS = /::(Freeze|UnsafeUnpin|StructuralPartialEq|TrivialClone|Drop)$/;
/** The hidden items that Yew derives from a struct of properties. */
const DERIVED_BY_YEW = /^(Has\w*Props\w+|Check\w*PropsAll|\w*Props(Builder|Wrapper)|_\w*Props)$/;
/** The module for our own tests and examples. */
const NO_API = "watercooler::internal";
/** The public paths of foreign items that are not at the top of their crate, or of a module of `std`. */
const FOREIGN = {
  DeserializeOwned: "serde::de::DeserializeOwned",
  FunctionProvider: "yew::functional::FunctionProvider",
};
/** Stands for a type that is reachable but has no public path. */
const UNNAMED = "_";
const hasUnnamed = (code) => /(?<![\w'])_(?![\w:])/.test(code);

const kindOf = (tagged) => (typeof tagged === "string" ? [tagged] : Object.entries(tagged)[0]);
const isHidden = (item) => JSON.stringify(item.attrs).includes("doc(hidden)");
const angled = (parts) => (parts.length ? `<${parts.join(", ")}>` : "");
const unique = (list) => [...new Set(list)];

/** Returns the public items as `{ path, item }`, and their further paths. An item's first path is its shortest documented one. */
function exportsOf({ index, root }) {
  const [items, aliases, paths] = [[], [], new Map()];
  const [shown, hidden] = [[{ path: index[root].name, id: root }], []];
  const enqueue = (parent, ids) => {
    for (const child of ids.map((id) => index[id])) {
      const { name, id, is_glob } = child.inner.use ?? child;
      if (is_glob) enqueue(parent, index[id].inner.module?.items ?? index[id].inner.enum.variants);
      else if (!DERIVED_BY_YEW.test(name) && `${parent}::${name}` !== NO_API)
        (isHidden(child) ? hidden : shown).push({ path: `${parent}::${name}`, id });
    }
  };
  for (let next; (next = shown.shift() ?? hidden.shift());) {
    const { path, id } = next;
    if (paths.has(id) || !index[id]) {
      aliases.push(next);
      continue;
    }
    paths.set(id, path);
    items.push({ path, item: index[id] });
    enqueue(path, index[id].inner.module?.items ?? []);
  }
  return { items, aliases, paths };
}

/** Writes rustdoc's types as Rust. `self` replaces `Self`, and `elided` each lifetime that is left out. */
class Writer {
  constructor(crate, paths, self = "Self", elided = null) {
    Object.assign(this, { crate, paths, self, elided });
  }

  with({ self = this.self, elided = this.elided }) {
    return new Writer(this.crate, this.paths, self, elided);
  }

  /** Returns the public path of an item. Rustdoc knows only where foreign items are defined. */
  name(id) {
    if (this.paths.has(id)) return this.paths.get(id);
    const known = this.crate.paths[id];
    if (!known || known.crate_id === 0) return UNNAMED;
    const [[crate, module], name] = [known.path, known.path.at(-1)];
    if (["std", "core", "alloc"].includes(crate)) return `std::${module}::${name}`;
    return FOREIGN[name] ?? `${crate.replace(/_core$/, "")}::${name}`;
  }

  lifetime(name) {
    return name && name !== "'_" ? name : (this.elided ?? name);
  }

  path({ id, args }, more = []) {
    if (args?.parenthesized) return this.name(id) + this.call(args.parenthesized.inputs, args.parenthesized.output);
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const argument = (it) => (it.lifetime ? this.lifetime(it.lifetime) : it.type ? this.type(it.type) : it.const.expr);
    const constraint = ({ name, binding }) =>
      binding.equality
        ? `${name} = ${this.type(binding.equality.type)}`
        : `${name}: ${this.bounds(binding.constraint)}`;
    return this.name(id) + angled([...given.map(argument), ...constraints.map(constraint), ...more]);
  }

  /** Writes the arguments and the result of a callback, which has its own elided lifetimes. */
  call(inputs, output) {
    const plain = this.with({ elided: null });
    return `(${inputs.map((it) => plain.type(it)).join(", ")})${output ? ` -> ${plain.type(output)}` : ""}`;
  }

  binder(params) {
    return params.length ? `for${angled(params.map((it) => it.name))} ` : "";
  }

  bounds(bounds) {
    const bound = ({ trait_bound: it, outlives, use }) => {
      if (use) return `use<${use.map((it) => kindOf(it)[1]).join(", ")}>`;
      if (outlives) return this.lifetime(outlives);
      return this.binder(it.generic_params) + (it.modifier === "maybe" ? "?" : "") + this.path(it.trait);
    };
    return bounds.map(bound).join(" + ");
  }

  type(type) {
    const [kind, it] = kindOf(type);
    switch (kind) {
      case "resolved_path":
        return this.path(it);
      case "generic":
        return it === "Self" ? this.self : it;
      case "primitive":
        return it === "never" ? "!" : it;
      case "tuple":
        return `(${it.map((part) => this.type(part)).join(", ")}${it.length === 1 ? "," : ""})`;
      case "slice":
        return `[${this.type(it)}]`;
      case "array":
        return `[${this.type(it.type)}; ${it.len}]`;
      case "borrowed_ref": {
        const [lifetime, to] = [this.lifetime(it.lifetime), this.type(it.type)];
        const isSum = (it.type.dyn_trait || it.type.impl_trait) && to.includes(" + ");
        return `&${lifetime ? `${lifetime} ` : ""}${it.is_mutable ? "mut " : ""}${isSum ? `(${to})` : to}`;
      }
      case "function_pointer":
        return `${this.binder(it.generic_params)}fn${this.call(
          it.sig.inputs.map(([, input]) => input),
          it.sig.output,
        )}`;
      case "impl_trait":
        return `impl ${this.bounds(it)}`;
      case "dyn_trait": {
        const traits = it.traits.map((part) => this.binder(part.generic_params) + this.path(part.trait));
        return `dyn ${[...traits, ...(it.lifetime ? [this.lifetime(it.lifetime)] : [])].join(" + ")}`;
      }
      case "qualified_path":
        return it.trait?.path
          ? `<${this.type(it.self_type)} as ${this.path(it.trait)}>::${it.name}`
          : `${this.type(it.self_type)}::${it.name}`;
      default:
        throw new Error(`A type of the kind "${kind}" cannot be written yet: add it to Writer.type.`);
    }
  }

  /** Returns the named parameters of an item, and all its bounds as clauses of `where`. */
  generics({ params, where_predicates }) {
    const named = params.filter((it) => !it.kind.type?.is_synthetic);
    const inline = named.map(({ name, kind }) => [
      name,
      kind.lifetime?.outlives.join(" + ") ?? this.bounds(kind.type.bounds),
    ]);
    const apart = where_predicates.map(({ bound_predicate: it, lifetime_predicate: life }) =>
      life
        ? [life.lifetime, life.outlives.join(" + ")]
        : [this.binder(it.generic_params) + this.type(it.type), this.bounds(it.bounds)],
    );
    const clauses = [...inline, ...apart].filter(([, bounds]) => bounds).map((clause) => clause.join(": "));
    return { params: named.map((it) => it.name), clauses };
  }

  /** Returns a function's arguments and result as `(a: A) -> R`, and its generics. */
  signature({ sig, generics }, receiver = "a") {
    const declared = this.generics(generics);
    const isMethod = sig.inputs[0]?.[0] === "self";
    // Outside a method, a result that borrows from `self` has to say so.
    const borrowed = isMethod ? sig.inputs[0][1].borrowed_ref : null;
    const result = sig.output && this.with({ elided: borrowed && (borrowed.lifetime ?? "'s") }).type(sig.output);
    const lends = /'s\b/.test(result);
    const input = ([, type], at) =>
      at === 0 && isMethod
        ? `${receiver}: ${this.with({ elided: lends ? "'s" : null }).type(type)}`
        : `${"abcdefghijklmnop"[at]}: ${this.type(type)}`;
    if (lends) declared.params.unshift("'s");
    return { ...declared, code: `(${sig.inputs.map(input).join(", ")})${result ? ` -> ${result}` : ""}` };
  }
}

/** Returns one use of `pin!`, with the parameters and bounds of these generics. */
function pin(code, ...generics) {
  const clauses = unique(generics.flatMap((it) => it.clauses ?? [])).join(", ");
  const params = unique([...(/'e\b/.test(code + clauses) ? ["'e"] : []), ...generics.flatMap((it) => it.params)]);
  const lifetimesFirst = [...params.filter((it) => it[0] === "'"), ...params.filter((it) => it[0] !== "'")];
  return `pin!(${code}${params.length ? ` where [${lifetimesFirst.join(", ")}] ${clauses}`.trimEnd() : ""});`;
}

/** Returns the pin of a function or constant at `path`, inside an `impl` or trait with the generics `outer`. */
function valuePin(writer, path, { inner }, outer = { params: [] }) {
  if (inner.function) {
    const signature = writer.signature(inner.function);
    const types = signature.params.filter((it) => it[0] !== "'");
    const call = `${inner.function.header.is_const ? "const " : ""}fn ${path}${types.length ? `::${angled(types)}` : ""}`;
    return hasUnnamed(signature.code) ? pin(`let ${path}`) : pin(call + signature.code, outer, signature);
  }
  const type = writer.with({ elided: "'static" }).type(kindOf(inner)[1].type);
  if (hasUnnamed(type)) return pin(`let ${path}`);
  return pin(inner.static ? `const &${path} => &'static ${type}` : `const ${path} => ${type}`, outer);
}

/** Returns the pin of the fields of a struct, or of the variants of an enum. */
function shapePin(writer, path, { inner, attrs }) {
  const { index } = writer.crate;
  const [kind, shape] = kindOf(inner);
  const generics = writer.generics(shape.generics);
  const type = path + angled(generics.params);
  const inType = writer.with({ self: type });
  const typeOf = (id) => inType.type(index[id].inner.struct_field);
  const named = (ids) => `{ ${ids.map((id) => `${index[id].name}: ${typeOf(id)}`).join(", ")} }`;
  const fields = ({ tuple, plain, struct = plain }) =>
    tuple ? `(${tuple.map(typeOf).join(", ")})` : struct ? ` ${named(struct.fields)}` : "";
  if (kind === "enum") {
    const variants = shape.variants.map((id) => index[id].name + fields(index[id].inner.variant.kind));
    return pin(`enum ${path} as ${type} { ${variants.join(", ")} }`, generics);
  }
  const { tuple, plain } = shape.kind;
  const isOpen = attrs.includes("non_exhaustive") || plain?.has_stripped_fields || tuple?.includes(null);
  if (!isOpen) return pin(`struct ${path} as ${type} {${fields(shape.kind)}}`, generics);
  const visible = (tuple ?? plain?.fields ?? []).filter((id) => id !== null);
  return visible.length ? pin(`fields ${type} ${named(visible)}`, generics) : [];
}

/** Returns the pin of the properties that a component requires. Yew lists them in a hidden module. */
function propsPin({ index }, path, { name }) {
  const required = name.endsWith("Props") && Object.values(index).find((it) => it.name === `_${name}`);
  return required ? pin(`props ${path} { ${required.inner.module.items.map((id) => index[id].name).join(", ")} }`) : [];
}

/** Returns the pins of a trait: for its callers, and for types that implement only its required items, or all. */
function traitPins(writer, path, { inner: { trait } }) {
  if (trait.generics.params.length)
    throw new Error(`${path} is generic, which cannot be pinned yet: add that to traitPins.`);
  const members = trait.items.map((id) => writer.crate.index[id]);
  const types = members.filter((it) => it.inner.assoc_type);
  // Another crate can neither implement nor call a method with a type that has no public path.
  const isSealed = ({ inner }) => inner.function && hasUnnamed(writer.signature(inner.function, "self").code);
  const values = members.filter((it) => !it.inner.assoc_type && !isSealed(it));
  const [caller, any] = [writer.with({ self: "This" }), { params: ["This"], clauses: [`This: ${path}`] }];
  const bounded = [["This", trait.bounds], ...types.map((it) => [`This::${it.name}`, it.inner.assoc_type.bounds])];
  const definition = ({ name, inner }) => {
    if (inner.assoc_const) return `const ${name}: ${writer.type(inner.assoc_const.type)} = panic!();`;
    const { params, clauses, code } = writer.signature(inner.function, "self");
    return `fn ${name}${angled(params)}${code}${clauses.length ? ` where ${clauses.join(", ")}` : ""} { panic!() }`;
  };
  const implementation = (members) => {
    const clauses = [["Self", trait.bounds], ...types.map((it) => [`Its${it.name}`, it.inner.assoc_type.bounds])];
    const items = [...types.map((it) => `type ${it.name} = Its${it.name};`), ...members.map(definition)];
    const params = ["ItsOwn", ...types.map((it) => `Its${it.name}`)];
    return pin(`trait ${path} { ${items.join(" ")} }`, {
      params,
      clauses: clauses.map(([of, bounds]) => `${of}: ${writer.bounds(bounds)}`),
    });
  };
  const isRequired = ({ inner }) => (inner.function ? !inner.function.has_body : !inner.assoc_const.value);
  return [
    implementation(values.filter(isRequired)),
    implementation(values),
    ...values.map((it) => valuePin(caller, `This::${it.name}`, it, any)),
    ...bounded
      .filter(([, bounds]) => bounds.length)
      .map(([of, bounds]) => pin(`impl ${of} [${caller.bounds(bounds)}]`, any)),
    ...(trait.is_dyn_compatible && !types.length ? [pin(`impl &dyn ${path} [Sized]`)] : []),
  ];
}

/** Returns the pins of these `impl` blocks: their public members, and the traits that they implement. */
function implPins(writer, blocks) {
  const { index } = writer.crate;
  const [pins, traits] = [[], new Map()];
  for (const block of blocks.filter((it) => !it.blanket_impl && !it.is_negative)) {
    const type = writer.with({ elided: "'e" }).type(block.for);
    const inBlock = writer.with({ self: type });
    const generics = inBlock.generics(block.generics);
    const members = block.items.map((id) => index[id]).filter(Boolean);
    if (!block.trait) {
      pins.push(
        ...members.map((it) =>
          valuePin(inBlock, `${writer.name(block.for.resolved_path.id)}::${it.name}`, it, generics),
        ),
      );
      continue;
    }
    // The conditions of an auto trait leave out the bounds of the type itself.
    if (block.is_synthetic)
      generics.clauses.push(...inBlock.generics(kindOf(index[block.for.resolved_path.id].inner)[1].generics).clauses);
    const named = inBlock.with({ elided: "'e" });
    const types = members
      .filter((it) => it.inner.assoc_type)
      .map((it) => `${it.name} = ${named.type(it.inner.assoc_type.type)}`);
    const trait = named.path(
      block.trait,
      types.filter((it) => !hasUnnamed(it) && !/Props(Builder)\b/.test(it)),
    );
    if (IGNORED_TRAITS.test(trait) || hasUnnamed(`${type} ${trait} ${generics.clauses}`)) continue;
    const key = `${type} ${generics.params.some((it) => it[0] !== "'") && generics.clauses}`;
    traits.set(key, [...(traits.get(key) ?? []), { type, trait, generics }]);
  }
  const together = (all) =>
    pin(
      `impl ${all[0].type} [${all
        .map((it) => it.trait)
        .sort()
        .join(" + ")}]`,
      ...all.map((it) => it.generics),
    );
  return [...[...traits.values()].map(together), ...pins];
}

/** The file that defines each exported item, by the item's path. @type {Map<string, string | undefined>} */
const sourceFiles = new Map();

/** Returns the pins of a crate, each with the path of the item that it belongs to. */
function pinsOf(file) {
  const crate = JSON.parse(readFileSync(file, "utf8"));
  if (crate.format_version !== FORMAT_VERSION)
    console.warn(`${file} has format ${crate.format_version}, not ${FORMAT_VERSION}: check the result.`);
  const { items, aliases, paths } = exportsOf(crate);
  for (const { path, item } of items) sourceFiles.set(path, item.span?.filename);
  const writer = new Writer(crate, paths);
  const blocks = (ids) => ids.map((id) => crate.index[id]?.inner.impl).filter(Boolean);
  const pinsOfItem = (path, item) => {
    const [kind, it] = kindOf(item.inner);
    if (kind === "struct" || kind === "enum")
      return [shapePin(writer, path, item), propsPin(crate, path, item), implPins(writer, blocks(it.impls))].flat();
    if (kind === "trait") return [traitPins(writer, path, item), implPins(writer, blocks(it.implementations))].flat();
    if (["function", "constant", "static"].includes(kind)) return [valuePin(writer, path, item)];
    if (kind !== "type_alias") return [pin(`use ${path}`)];
    const generics = writer.generics(it.generics);
    return [pin(`type ${path}${angled(generics.params)} = ${writer.type(it.type)}`, generics)];
  };
  const aliasPin = ({ path, id }) => [pin(`use ${path} = ${writer.name(id)}`), path];
  return new Map([
    ...items.flatMap(({ path, item }) => pinsOfItem(path, item).map((code) => [code, path])),
    ...aliases.map(aliasPin),
  ]);
}

const [native, wasm] = process.argv.slice(2, 4).map(pinsOf);
const output = process.argv[4];
const releases = readdirSync(dirname(output))
  .filter((name) => name !== basename(output))
  .map((name) => readFileSync(join(dirname(output), name), "utf8"));

/** Returns the module `name`, with those of these pins that no earlier release has for the same targets. */
function additions(condition, name, pins) {
  const earlier = releases.flatMap((file) => [pinnedIn(file, "everywhere"), pinnedIn(file, name)]);
  const added = pins.filter(([code]) => !earlier.some((isPinned) => isPinned(code)));
  refuseInsides(added.map(([, path]) => ({ path, file: sourceFiles.get(path) })));
  return section(`${condition}mod ${name}`, added);
}

const among = (pins, others, isShared) => [...pins].filter(([code]) => others.has(code) === isShared);
const sections = [
  "//! What a release added to the public API. Generated by `make pin`; never edit it.",
  additions("", "everywhere", among(native, wasm, true)),
  additions('#[cfg(not(target_arch = "wasm32"))]\n', "native", among(native, wasm, false)),
  additions('#[cfg(all(target_arch = "wasm32", feature = "ui"))]\n', "page", among(wasm, native, false)),
];
writeFileSync(output, `${sections.join("\n\n")}\n`);
