// Marks in the text: errors, warnings, lines that ran, and what they did. They come from two attributes, and move with the text.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";
import { setProblems } from "./messages.js";

/**
 * @typedef {object} Mark
 * @property {import("@codemirror/state").Line} line
 * @property {string} kind
 * @property {number} [column]
 * @property {string} [text]
 * @property {string[]} [parts]
 * @property {import("./messages.js").Change[]} [changes]
 * @property {boolean} [more]
 */

/** Returns the list in a JSON text, or an empty one if there is none. */
export function parseList(json) {
  try {
    const list = JSON.parse(json);
    return Array.isArray(list) ? list : [];
  } catch {
    return [];
  }
}

/** Replaces the marks of whole lines. */
const setMarks = StateEffect.define();

/** What a line did, beside it. */
class Note extends WidgetType {
  constructor(text) {
    super();
    this.text = text;
  }
  eq({ text }) {
    return text === this.text;
  }
  toDOM() {
    return Object.assign(document.createElement("span"), { className: "line-note", textContent: this.text });
  }
  // The editor handles a click on it. The browser would put the cursor at the start of the script, because the note floats.
  ignoreEvent() {
    return false;
  }
}

/** Returns a line by its number, or undefined if there is none. */
export const lineOf = (doc, number) =>
  Number.isInteger(number) && number >= 1 && number <= doc.lines ? doc.line(number) : undefined;

/** Moves a range with the text; returns undefined if its text was deleted. */
function move(range, changes) {
  const [from, to] = [changes.mapPos(range.from, 1), changes.mapPos(range.to, -1)];
  return from < to || range.from === range.to ? { ...range, from: Math.min(from, to), to } : undefined;
}

function draw(doc, marks) {
  return marks.flatMap(({ from, kind, text }) => {
    const line = doc.lineAt(from);
    if (kind === "ran" || kind === "suspect") return [Decoration.line({ class: kind }).range(line.from)];
    return kind === "note" && text ? [Decoration.widget({ widget: new Note(text), side: 1 }).range(line.to)] : [];
  });
}

export const marks = StateField.define({
  create: () => [],
  update(marks, { effects, changes, docChanged }) {
    const set = effects.find((effect) => effect.is(setMarks));
    if (set) return set.value;
    return docChanged ? marks.flatMap((mark) => move(mark, changes) ?? []) : marks;
  },
  provide: (field) =>
    EditorView.decorations.compute([field], (state) => Decoration.set(draw(state.doc, state.field(field)), true)),
});

/**
 * Returns the effects that replace the marks by an element's.
 * @param {Element} element
 * @param {import("@codemirror/state").Text} doc
 */
export function replaceMarks(element, doc) {
  const given = ["marks", "notes"].flatMap((name) => parseList(element.getAttribute(name)));
  const placed = given.map((mark) => ({ ...mark, line: lineOf(doc, mark?.line) })).filter(({ line }) => line);
  return [
    setMarks.of(placed.map(({ line: { from, to }, kind, text }) => ({ from, to, kind, text }))),
    setProblems(placed),
  ];
}
