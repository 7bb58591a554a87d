// Highlighting and indentation of Rhai (https://rhai.rs/book/ref/), one line at a time.

import { StreamLanguage } from "@codemirror/language";

export const KEYWORDS = new Set(
  "as break catch const continue do else export fn for global if import in let loop private return switch throw try until while".split(
    " ",
  ),
);
const PAIRS = { "{": "}", "(": ")", "[": "]", "`": "`", '"': '"' };

/**
 * Enters a bracket or a string. `open` is a linked list of them, innermost first; `indent` is the indentation of the
 * line that begins it.
 */
const enter = (stream, state, opening) =>
  (state.open = { closing: PAIRS[opening], indent: stream.indentation(), around: state.open });
const leave = (state) => (state.open = state.open?.around);
const isInString = ({ open }) => open?.closing === '"' || open?.closing === "`";

/** Block comments can be nested. */
function comment(stream, state) {
  while (state.comments > 0 && !stream.eol()) {
    if (stream.match("/*")) state.comments += 1;
    else if (stream.match("*/")) state.comments -= 1;
    else stream.next();
  }
  return "comment";
}

/** Reads a string up to its end, that of the line, or an expression in `${}`. Only a string in backticks has expressions and no escapes. */
function string(stream, state) {
  const { closing } = state.open;
  const isTemplate = closing === "`";
  while (!stream.eol()) {
    if (isTemplate && stream.match("${")) {
      enter(stream, state, "{");
      return "string";
    }
    const next = stream.next();
    if (next === closing) {
      leave(state);
      return "string";
    }
    // A backslash at the end continues the string on the next line.
    if (!isTemplate && next === "\\" && !stream.next()) return "string";
  }
  if (!isTemplate) leave(state);
  return "string";
}

function word(name, state) {
  const isDefined = state.isAfterFn;
  state.isAfterFn = name === "fn";
  if (name === "this") return "self";
  if (name === "true" || name === "false") return "bool";
  if (KEYWORDS.has(name)) return "keyword";
  if (!isDefined) return null;
  // The simulator calls the functions whose names begin with "on_".
  return name.startsWith("on_") ? "variableName.special" : "variableName.definition";
}

export const rhai = StreamLanguage.define({
  name: "rhai",
  startState: () => ({ comments: 0, open: undefined, isAfterFn: false, colonIndent: undefined, pythonIn: null }),
  token(stream, state) {
    if (state.comments > 0) return comment(stream, state);
    if (isInString(state)) return string(stream, state);
    if (stream.eatSpace()) return null;
    if (stream.match("//")) {
      stream.skipToEnd();
      return "comment";
    }
    if (stream.match("/*")) {
      state.comments = 1;
      return comment(stream, state);
    }
    if (state.colonIndent !== undefined) state.pythonIn = state.open;
    state.colonIndent = stream.match(/^:\s*(\/\/.*)?$/, false) ? stream.indentation() : undefined;
    const name = stream.match(/^[a-z_]\w*/i);
    if (name) return word(name[0], state);
    if (stream.match(/^(0[xob][\da-f_]+|\d[\d_]*(\.\d[\d_]*)?(e[+-]?\d+)?)/i)) return "number";
    if (stream.match(/^'(\\.[^']*|[^'\\])'/u)) return "string";
    const next = stream.next();
    if (PAIRS[next]) enter(stream, state, next);
    else if (next === state.open?.closing) leave(state);
    return isInString(state) ? string(stream, state) : null;
  },
  /**
   * Returns null, for the indentation of the line before, within comments and strings, and in the bracket `pythonIn`,
   * where a line has ended with a colon.
   */
  indent({ comments, open, colonIndent, pythonIn }, textAfter, { unit }) {
    if (comments > 0 || isInString({ open })) return null;
    if (open && textAfter.startsWith(open.closing)) return open.indent;
    if (colonIndent !== undefined) return colonIndent + unit;
    if (pythonIn === open) return null;
    return open ? open.indent + unit : 0;
  },
  languageData: {
    commentTokens: { line: "//", block: { open: "/*", close: "*/" } },
    indentOnInput: /^\s*[}\])]$/,
  },
});
