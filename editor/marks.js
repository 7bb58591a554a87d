// Marks in the text: errors, warnings, lines that ran, and what they did. They come from two attributes, and move with the text.

import { StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType } from "@codemirror/view";

/** Returns the list in a JSON text, or an empty one if there is none. */
function parseList(json) {
  try {
    const list = JSON.parse(json);
    return Array.isArray(list) ? list : [];
  } catch {
    return [];
  }
}

/** Replaces all marks. */
const setMarks = StateEffect.define();

/** The message below a line. */
class Message extends WidgetType {
  constructor(kind, text) {
    super();
    this.kind = kind;
    this.text = text;
  }
  eq({ kind, text }) {
    return kind === this.kind && text === this.text;
  }
  toDOM() {
    return Object.assign(document.createElement("div"), { className: `message ${this.kind}`, textContent: this.text });
  }
}

/** What a line did, beside it. */
class Note extends Message {
  toDOM() {
    return Object.assign(document.createElement("span"), { className: "line-note", textContent: this.text });
  }
}

/** Returns a line by its number, or undefined if there is none. */
export const lineOf = (doc, number) =>
  Number.isInteger(number) && number >= 1 && number <= doc.lines ? doc.line(number) : undefined;

/** Returns the place of the word or sign at a column, of the next one, or of the last one in the line. */
function wordAt({ from, text }, column) {
  // Columns count characters, of which some have two units.
  const at = Array.from(text)
    .slice(0, column - 1)
    .join("").length;
  const words = Array.from(text.matchAll(/\w+|\S/gu), ({ 0: word, index }) => ({
    from: from + index,
    to: from + index + word.length,
  }));
  return words.find(({ to }) => to > from + at) ?? words.at(-1);
}

/** Returns a mark with its place in the text, or nothing if there is no such line. */
function place(doc, mark) {
  const { column, kind, text = "" } = mark ?? {};
  const line = lineOf(doc, mark?.line);
  return line
    ? [{ from: line.from, to: line.to, word: column >= 1 ? wordAt(line, column) : undefined, kind, text: String(text) }]
    : [];
}

/** Moves a range with the text; returns undefined if its text was deleted. */
function move(range, changes) {
  const [from, to] = [changes.mapPos(range.from, 1), changes.mapPos(range.to, -1)];
  return from < to || range.from === range.to ? { ...range, from: Math.min(from, to), to } : undefined;
}

function moveMarks(marks, changes) {
  return marks.flatMap((mark) => {
    const moved = move(mark, changes);
    return moved ? [{ ...moved, word: mark.word && move(mark.word, changes) }] : [];
  });
}

/** The kinds of marks that have a message, and the class of their word. */
const UNDERLINES = { error: "wrong", warning: "doubtful" };

function draw(doc, marks) {
  return marks.flatMap(({ from, kind, text, word }) => {
    const line = doc.lineAt(word?.from ?? from);
    if (kind === "ran" || kind === "suspect") return [Decoration.line({ class: kind }).range(line.from)];
    if (kind === "note" && text) return [Decoration.widget({ widget: new Note(kind, text), side: 1 }).range(line.to)];
    if (!(kind in UNDERLINES)) return [];
    // Before the next line rather than after this one, where CodeMirror loses the line break at the next key.
    const [at, side] = line.number < doc.lines ? [line.to + 1, -1] : [line.to, 1];
    const message = Decoration.widget({ widget: new Message(kind, text), block: true, side }).range(at);
    return word && word.from < word.to
      ? [message, Decoration.mark({ class: UNDERLINES[kind] }).range(word.from, word.to)]
      : [message];
  });
}

const compute = (doc, marks) => ({ marks, drawn: Decoration.set(draw(doc, marks), true) });

export const marks = StateField.define({
  create: () => ({ marks: [], drawn: Decoration.none }),
  update(value, { effects, changes, docChanged, newDoc }) {
    const set = effects.find((effect) => effect.is(setMarks));
    if (set) return compute(newDoc, set.value);
    return docChanged ? compute(newDoc, moveMarks(value.marks, changes)) : value;
  },
  provide: (field) => [
    EditorView.decorations.from(field, ({ drawn }) => drawn),
    EditorView.contentAttributes.from(field, ({ marks }) => ({ "aria-invalid": String(errorsOf(marks).length > 0) })),
  ],
});

const errorsOf = (marks) => marks.filter(({ kind }) => kind === "error");
const messagesOf = (marks) => marks.filter(({ kind }) => kind in UNDERLINES);

/** Returns the number of the first line with an error, if there is one. */
export function firstError(state) {
  const [error] = errorsOf(state.field(marks).marks);
  return error && state.doc.lineAt(error.from).number;
}

/** Returns the effects that replace the marks by an element's, and read new messages out to users of screen readers. */
export function replaceMarks(state, element, doc = state.doc) {
  const given = ["marks", "notes"].flatMap((name) => parseList(element.getAttribute(name)));
  const placed = given.flatMap((mark) => place(doc, mark));
  const known = messagesOf(state.field(marks).marks).map(({ text }) => text);
  const added = messagesOf(placed).filter(({ text }) => !known.includes(text));
  const lines = added.map(({ from, text }) => `Line ${doc.lineAt(from).number}: ${text}`);
  return [setMarks.of(placed), ...(lines.length > 0 ? [EditorView.announce.of(lines.join(" "))] : [])];
}
