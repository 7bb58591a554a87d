// Errors and warnings. @codemirror/lint underlines them and moves them with the text. Each also stands below its line, where a finger
// can reach it.

import { isolateHistory } from "@codemirror/commands";
import { forEachDiagnostic, linter, nextDiagnostic, previousDiagnostic, setDiagnosticsEffect } from "@codemirror/lint";
import { StateField } from "@codemirror/state";
import { Decoration, EditorView, WidgetType, keymap } from "@codemirror/view";
import { element } from "./reference.js";

/** @typedef {import("@codemirror/state").EditorState} State */
/**
 * @typedef {{from: number, old: string, insert: string, note: boolean}} Change
 * One of a series; it applies to the result of those before it.
 */
/** @typedef {{from: number, to: number, severity: string, message: string, parts: string[], changes: Change[], more: boolean}} Problem */

/** The kinds of marks that have a message, and the class of their word. */
const UNDERLINES = { error: "wrong", warning: "doubtful" };

/**
 * Returns the place of the word or sign at a column, of the next one, or of the last one in the line.
 * @param {import("@codemirror/state").Line} line
 * @param {number} column
 */
function wordAt({ from, text }, column) {
  // Columns count characters, of which some have two units.
  const at = Array.from(text)
    .slice(0, column - 1)
    .join("").length;
  const words = Array.from(text.matchAll(/\w+|\S/gu), ({ 0: word, index }) => ({
    from: from + index,
    to: from + index + word.length,
  }));
  return words.find(({ to }) => to > from + at) ?? words.at(-1) ?? { from, to: from };
}

/** Words with signs that prose lacks, as in `this.peers`, `send(peer, m)` and `rows[key] = row`; and operators. */
const CODE =
  /\w*(?:[._][^\W_]+|\([^()]*\)|\[[^\]]*\]|#?\{(?:[^{}]|\{[^{}]*\})*\}|"[^"]*"|`[^`]*`)+(?: = \w+\b(?![.(]);?)?|[=!<>+*]=?|\?\?/;

/**
 * Chooses the fonts of a message that does not say what is code in it. Returns prose and code in turn.
 * @param {string} text
 * @param {string} underlined
 */
function typeset(text, underlined) {
  const isName = /^\w+$/.test(underlined) && !/^(a|for|if|in|it|this|to)$/.test(underlined);
  return text.split(new RegExp(`(${CODE.source}${isName ? `|\\b${underlined}\\b` : ""})`));
}

/**
 * Returns the effect that replaces the errors and warnings by those among some marks.
 * @param {import("./marks.js").Mark[]} marks
 */
export function setProblems(marks) {
  const problems = marks
    .filter(({ kind }) => kind in UNDERLINES)
    .map(({ line, column = 1, kind, text = "", parts, changes = [], more = false }) => {
      const { from, to } = wordAt(line, column);
      parts ??= typeset(text, line.text.slice(from - line.from, to - line.from));
      return { from, to, severity: kind, markClass: UNDERLINES[kind], message: text, parts, changes, more };
    });
  return setDiagnosticsEffect.of(problems);
}

/**
 * Returns the errors and warnings in the order of the text, each with its present line.
 * @param {State} state
 * @returns {(Problem & {line: import("@codemirror/state").Line})[]}
 */
export function problemsOf(state) {
  const problems = [];
  forEachDiagnostic(state, (problem, from) => problems.push({ ...problem, line: state.doc.lineAt(from) }));
  return problems;
}

/** @param {State} state */
export const firstError = (state) => problemsOf(state).find(({ severity }) => severity === "error");

/**
 * Makes some changes as one step of the history, unless they are meant for another text.
 * @param {EditorView} view
 * @param {Change[]} series
 */
export function apply(view, series) {
  if (series.length === 0) return;
  let { doc } = view.state;
  const steps = [];
  for (const { from, old, insert } of series) {
    const to = from + old.length;
    if (view.state.readOnly || doc.sliceString(from, to) !== old) return;
    doc = doc.replace(from, to, view.state.toText(insert));
    steps.push({ changes: { from, to, insert }, sequential: true });
  }

  view.dispatch(...steps, {
    selection: { anchor: series.at(-1).from },
    sequential: true,
    userEvent: "input.apply",
    annotations: isolateHistory.of("full"),
    effects: EditorView.announce.of("Applied."),
  });
  view.focus();
}

/**
 * Asks the page for the changes that follow all safe advice, if a message offers that. Otherwise the advice of a message is all.
 * @param {EditorView} view
 */
function applyAll(view) {
  if (!problemsOf(view.state).some(({ more }) => more)) return applyByKey(view);
  view.dom.dispatchEvent(
    new CustomEvent("applyall", { bubbles: true, composed: true, detail: view.state.doc.toString() }),
  );
  return true;
}

/**
 * Applies the advice in the line of the cursor, or else the first.
 * @param {EditorView} view
 */
function applyByKey(view) {
  const { head } = view.state.selection.main;
  const safe = problemsOf(view.state).filter(({ changes }) => changes.length > 0);
  const problem = safe.find(({ line }) => line.from <= head && head <= line.to) ?? safe[0];
  if (problem) apply(view, problem.changes);
  return Boolean(problem);
}

/** The message below a line. */
class Message extends WidgetType {
  /** @param {Problem} problem */
  constructor({ severity, parts, changes, more }) {
    super();
    this.content = { severity, parts, changes, more };
  }

  eq({ content }) {
    return JSON.stringify(content) === JSON.stringify(this.content);
  }

  toDOM(view) {
    const { severity, parts, changes, more } = this.content;
    const code = (text) => Object.assign(element("code", text), { translate: false });
    const message = element("div", ...parts.map((part, index) => (index % 2 === 1 ? code(part) : part)));

    const addButton = (label, keys, onclick) =>
      message.append(
        " ",
        Object.assign(element("button", label), { type: "button", title: keys, ariaKeyShortcuts: keys, onclick }),
      );
    const places = changes.filter(({ note }) => !note).length;
    if (places > 0) {
      addButton(places === 1 ? "Apply" : `Apply in ${places} places`, "Alt+Enter", () => apply(view, changes));
    }
    if (more)
      addButton(changes.length > 0 ? "Apply all" : "Apply all other advice", "Shift+Alt+Enter", () => applyAll(view));
    return Object.assign(message, { className: `message ${severity}`, translate: true });
  }
}

/** @param {State} state */
function draw(state) {
  const widgets = problemsOf(state).map((problem) => {
    const { number, to } = problem.line;
    // Before the next line rather than after this one, where CodeMirror loses the line break at the next key.
    const [at, side] = number < state.doc.lines ? [to + 1, -1] : [to, 1];
    return Decoration.widget({ widget: new Message(problem), block: true, side }).range(at);
  });
  return Decoration.set(widgets, true);
}

/** The problems as they were last set. */
const given = StateField.define({
  create: () => [],
  update: (problems, { effects }) => effects.find((effect) => effect.is(setDiagnosticsEffect))?.value ?? problems,
});

export const messages = [
  // A tooltip would repeat the message.
  linter(null, { tooltipFilter: () => null }),
  given,
  EditorView.decorations.compute(["doc", given], draw),
  EditorView.contentAttributes.compute(["doc", given], (state) => ({
    "aria-invalid": String(Boolean(firstError(state))),
  })),
  keymap.of([
    { key: "Alt-Enter", run: applyByKey, shift: applyAll },
    { key: "F8", run: nextDiagnostic, shift: previousDiagnostic },
  ]),
];
