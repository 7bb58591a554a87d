// A simulated browser: runs the built page in Node.js on a minimal DOM without layout. The caller gives the parts whose drawing depends on
// their size a size.

import { readdirSync, readFileSync } from "node:fs";

export const dist = new URL("../dist/", import.meta.url);

// ---- A minimal DOM ----

/** Stands in for every other object of a browser: any property can be read, set and called, without effect. */
const ignored = new Proxy(function () {}, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => "" : ignored),
  apply: () => ignored,
  set: () => true,
});
export const escape = (text, signs) => String(text).replace(signs, (sign) => `&#${sign.charCodeAt(0)};`);

class Node extends EventTarget {
  childNodes = [];
  parentNode = null;
  get lastChild() {
    return this.childNodes.at(-1) ?? null;
  }
  get nextSibling() {
    const all = this.parentNode.childNodes;
    return all[all.indexOf(this) + 1] ?? null;
  }
  insertBefore(child, next) {
    child.parentNode?.removeChild(child);
    this.childNodes.splice(next ? this.childNodes.indexOf(next) : this.childNodes.length, 0, child);
    child.parentNode = this;
    return child;
  }
  removeChild(child) {
    this.childNodes.splice(this.childNodes.indexOf(child), 1);
    child.parentNode = null;
    return child;
  }
}

class Text extends Node {
  constructor(text) {
    super();
    this.nodeValue = text;
  }
  get outerHTML() {
    return escape(this.nodeValue, /[&<]/g);
  }
}

/** The sizes of the measured parts by class, and that of all other elements. */
const sizes = { "picture-room": [0, 0], "cards-room": [0, 0], others: [0, 0] };

/** The distance of every element from the top of the window. */
let pageTop = 0;

class Element extends Node {
  attributes = new Map();
  style = { setProperty() {}, removeProperty: () => "normal" };
  constructor(tagName, namespaceURI = "http://www.w3.org/1999/xhtml") {
    super();
    Object.assign(this, { tagName, namespaceURI });
  }
  cloneNode() {
    return new Element(this.tagName, this.namespaceURI);
  }
  setAttribute(name, value) {
    this.attributes.set(name, value);
  }
  getAttribute(name) {
    return this.attributes.get(name) ?? (name === "tabindex" ? (this.tabIndex?.toString() ?? null) : null);
  }
  hasAttribute(name) {
    return this.attributes.has(name);
  }
  removeAttribute(name) {
    this.attributes.delete(name);
  }
  toggleAttribute() {}
  get parentElement() {
    return this.parentNode;
  }
  get isConnected() {
    return this === app || Boolean(this.parentNode?.isConnected);
  }
  /** Considers only the element names in a selector. */
  querySelectorAll(selector) {
    const kinds = selector.split(",").map((one) => one.match(/\w+/)[0]);
    return this.childNodes.flatMap((child) =>
      child instanceof Element
        ? [...(kinds.includes(child.tagName) ? [child] : []), ...child.querySelectorAll(selector)]
        : [],
    );
  }
  /** Considers only the parts `.class` and `[attribute]` of a selector, of which one has to match. */
  closest(selector) {
    const matches = ([, name, attribute]) =>
      name ? this.className.split(" ").includes(name) : this.hasAttribute(attribute);
    const parts = [...selector.matchAll(/\.([\w-]+)|\[([\w-]+)\]/g)];
    return parts.some(matches) ? this : (this.parentNode?.closest(selector) ?? null);
  }
  focus() {}
  setPointerCapture() {}
  querySelector() {
    return null;
  }
  contains(other) {
    return other === this || Boolean(other && this.contains(other.parentNode));
  }
  getContext() {
    return ignored;
  }
  get size() {
    return sizes[this.getAttribute("class")?.split(" ")[0]] ?? sizes.others;
  }
  get clientWidth() {
    return this.size[0];
  }
  get clientHeight() {
    return this.size[1];
  }
  /** The page reads this only to find out whether an element is visible. */
  get offsetWidth() {
    return 1;
  }
  get firstElementChild() {
    return this.childNodes.find((child) => child instanceof Element) ?? null;
  }
  getBoundingClientRect() {
    const [width, height] = this.size;
    return { left: 0, top: pageTop, right: width, bottom: pageTop + height, width, height };
  }
  get className() {
    return this.getAttribute("class") ?? "";
  }
  get value() {
    return this.getAttribute("value") ?? "";
  }
  /** Keeps the value as an attribute, so that it is part of the written HTML. */
  set value(value) {
    if (value) this.setAttribute("value", value);
  }
  get innerHTML() {
    return this.childNodes.map((child) => child.outerHTML).join("");
  }
  get outerHTML() {
    const attributes = [...this.attributes].map(([name, value]) => ` ${name}="${escape(value, /[&"]/g)}"`);
    const end = this.tagName === "input" ? "" : `${this.innerHTML}</${this.tagName}>`;
    return `<${this.tagName}${attributes.join("")}>${end}`;
  }
  /** Returns the first element with this class. */
  part(name) {
    if (this.getAttribute("class")?.split(" ")[0] === name) return this;
    return this.childNodes
      .filter((child) => child instanceof Element)
      .reduce((found, child) => found ?? child.part(name), undefined);
  }
}

// Deterministic: time passes when the clock is read, or when only timers are left.
let time = 0;
/** Milliseconds that pass between two readings of the clock. */
let pace;
let random = 0;
/** A counter for the ids of timers and visits. */
let starts = 0;
/** Pending timers by id. */
const waiting = new Map();
performance.now = () => {
  time += pace;
  return time;
};
Date.now = performance.now;
crypto.getRandomValues = (numbers) => {
  random += 1;
  return numbers.fill(random);
};

let app;
let body;
/** The element with the focus; it may have been removed. */
let focused;
/** The window's event target. */
let visitor;
/** The visitor's local and session storage. */
let kept;
/** The media queries that match. */
let media;
/** The active ResizeObservers. */
const measuring = new Set();
const storage = {
  get length() {
    return kept.size;
  },
  key: (at) => [...kept.keys()][at] ?? null,
  getItem: (key) => kept.get(key) ?? null,
  setItem: (key, value) => kept.set(key, value),
  removeItem: (key) => kept.delete(key),
};

/**
 * The number of frames that the page may still draw, the time of the last one, a function to call before each, and the requests that wait.
 */
let frames;
/** Milliseconds that are added to each frame. */
let longerMs;

class ResizeObserver {
  constructor(measure) {
    this.measure = measure;
  }
  observe() {
    measuring.add(this);
  }
  disconnect() {
    measuring.delete(this);
  }
}

const nobody = class {
  static [Symbol.hasInstance]() {
    return false;
  }
};

Object.assign(globalThis, {
  window: globalThis,
  self: globalThis,
  Window: class {
    static [Symbol.hasInstance](value) {
      return value === globalThis;
    }
  },
  Node,
  Element,
  HTMLElement: Element,
  HTMLCanvasElement: Element,
  // The only drawing context is `ignored`.
  CanvasRenderingContext2D: Function,
  SVGElement: Element,
  ShadowRoot: nobody,
  KeyboardEvent: Event,
  ResizeObserver,
  document: {
    title: "",
    get body() {
      return body;
    },
    get activeElement() {
      return focused?.isConnected ? focused : body;
    },
    documentElement: new Element("html"),
    getElementById: (id) => (id === "app" ? app : null),
    createElement: (name) => new Element(name),
    createElementNS: (space, name) => new Element(name, space),
    createTextNode: (text) => new Text(text),
    querySelector: () => null,
    elementFromPoint: () => null,
    addEventListener() {},
    removeEventListener() {},
  },
  addEventListener: (...all) => visitor.addEventListener(...all),
  // Node.js takes `capture` only in an object.
  removeEventListener: (type, listener, capture) => visitor.removeEventListener(type, listener, { capture }),
  devicePixelRatio: 1,
  getComputedStyle: () => ({ getPropertyValue: () => "#808080" }),
  history: { replaceState() {}, pushState() {} },
  scrollTo() {},
  localStorage: storage,
  sessionStorage: storage,
  location: { hash: "", search: "", href: "http://localhost/" },
  matchMedia: (query) => Object.assign(new EventTarget(), { matches: media.includes(query) }),
  setTimeout(act, pause = 0, ...given) {
    starts += 1;
    waiting.set(starts, { at: time + pause, act: () => act(...given) });
    return starts;
  },
  clearTimeout: (id) => waiting.delete(id),
  requestAnimationFrame(draw) {
    if (frames.left <= 0) {
      starts += 1;
      frames.held.set(starts, draw);
      return starts;
    }
    if (frames.left === Infinity) return setTimeout(() => draw(performance.now()));
    frames.left -= 1;
    frames.now += longerMs + 1 + ((frames.left * 7.3) % 13);
    frames.meanwhile(frames.left);
    return setTimeout(draw, 0, frames.now);
  },
  cancelAnimationFrame: (id) => waiting.delete(id) || frames.held.delete(id),
  watercooler: {},
});

// Newer versions of Node.js have one.
globalThis.navigator ??= { vendor: "" };

// ---- The page ----

/** Resolves when the page has nothing left to do. */
async function rest() {
  for (;;) {
    // Promises first.
    await new Promise(setImmediate);
    if (waiting.size === 0) return;
    const [id, { at, act }] = [...waiting].reduce((a, b) => (b[1].at < a[1].at ? b : a));
    waiting.delete(id);
    time = Math.max(time, at);
    act();
  }
}

/** Returns the file names of the page's JavaScript glue and its WebAssembly program. */
export function program() {
  const js = readdirSync(dist).find((name) => /^watercooler-[^_]*\.js$/.test(name));
  return { js, wasm: js.replace(".js", "_bg.wasm") };
}

/**
 * Starts the page for a new visitor and returns the program's exports. `so` lists the matching media queries, `search` and `hash` are parts
 * of the address; `bytes` is the program, by default that of dist/. Without an address the page plays, and waits for `pass` to get frames.
 * It also waits if `frameMs` makes its frames longer.
 */
export async function start(
  { isSlow = false, so = [], search = "", hash = "", frameMs = 0 },
  bytes = readFileSync(new URL(program().wasm, dist)),
) {
  media = so;
  longerMs = frameMs;
  // Until a visitor scrolls, the window has no height, and the page takes every card to be in sight.
  [pageTop, globalThis.innerHeight] = [0, undefined];
  Object.assign(location, { search, hash });
  frames = { left: (search || hash) && !frameMs ? Infinity : 0, now: 0, held: new Map() };
  pace = isSlow ? 20 : 0.01;
  app = new Element("div");
  body = new Element("BODY");
  visitor = new EventTarget();
  kept = new Map();
  [time, random] = [0, 0];
  measuring.clear();
  // A new query string makes Node.js load the module again.
  starts += 1;
  const { default: run } = await import(`${new URL(program().js, dist)}?${starts}`);
  const exports = await run({ module_or_path: bytes });
  await rest();
  return exports;
}

/** Returns the page's HTML. */
export const html = () => app.innerHTML;

/** Changes the sizes of parts of the page at once. */
export async function resize(all) {
  Object.assign(sizes, all);
  for (const { measure } of measuring) measure();
  await rest();
}

/** Scrolls a telephone's window until the elements begin so far below its top. */
export async function scroll(top) {
  [pageTop, globalThis.innerHeight] = [top, 844];
  visitor.dispatchEvent(new Event("scroll"));
  await rest();
}

/** Dispatches events to an element. */
function happen(element, types, more) {
  const path = [];
  for (let around = element; around; around = around.parentNode) path.push(around);
  for (const type of types) {
    for (const listens of [visitor, app]) {
      const event = Object.assign(new Event(type, { bubbles: true, cancelable: true }), { pointerType: "mouse" }, more);
      Object.defineProperties(event, { target: { value: element }, composedPath: { value: () => path } });
      listens.dispatchEvent(event);
    }
  }
}

/** Moves the mouse to a position in a part of the page. */
export const point = (part, clientX, clientY) =>
  happen(app.part(part), ["pointerover", "pointerenter", "pointermove"], { pointerId: 1, clientX, clientY });

/** Moves the mouse all over a part of the page of the given size, and then out of it. */
export async function cross(part, [width, height]) {
  for (let step = 0; step < 100; step += 1) {
    point(part, (width * step) / 100, (height * ((7 * step) % 100)) / 100);
    await rest();
  }
  happen(app.part(part), ["pointerleave"], { pointerId: 1 });
  await rest();
}

/** Lets a number of frames of different lengths pass, with a call of `meanwhile` before each. `first` is called at the beginning. */
export async function pass(count, meanwhile = () => {}, first = () => {}) {
  const { held, now } = frames;
  frames = { left: count, now: Math.max(now, performance.now()), meanwhile, held: new Map() };
  for (const draw of held.values()) requestAnimationFrame(draw);
  first();
  await rest();
}

/** Presses the button with this name and lets frames pass. */
export async function press(name, count, meanwhile) {
  const names = [name].flat();
  const isNamed = (button) =>
    names.includes(button.getAttribute("aria-label") ?? button.innerHTML.replace(/<[^>]*>/g, ""));
  const button = app.querySelectorAll("button").find(isNamed);
  if (!button) throw new Error(`There is no button “${name}” on the page.`);
  await click(button, count, meanwhile);
}

/** Returns the buttons in a part of the page; none if the part is not there. */
export const buttons = (part) => app.part(part)?.querySelectorAll("button") ?? [];

/** Clicks a button, if there is one, and lets frames pass. */
export async function click(button, count, meanwhile) {
  if (!button) return;
  focused = button;
  await pass(count, meanwhile, () => happen(button, ["pointerover", "pointerdown", "focusin", "click"]));
}

/** Clicks or touches a position in a part of the page. */
export async function tap(part, clientX, clientY, pointerType) {
  const pointer = { pointerId: 1, button: 0, detail: 1, isPrimary: true, pointerType, clientX, clientY };
  for (const type of ["pointermove", "pointerdown", "pointerup", pointerType === "touch" ? "touchend" : "click"])
    await pass(1, undefined, () => happen(app.part(part), [type], pointer));
}

/** Presses a key, in a part of the page if one is named, and lets frames pass. */
export const key = (key, count, part) =>
  pass(count, undefined, () =>
    happen(part ? app.part(part) : app, ["keydown"], { key, code: key, getModifierState: () => false }),
  );
