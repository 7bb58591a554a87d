// The code editor: the element <code-editor>, made of CodeMirror (https://codemirror.net/) in a shadow root.
//
// Attributes
//   text      the program. Setting it replaces the text in the editor; typing does not change it. Do not set it to the
//             text of each `edit`: the user may have typed more since.
//   label     the accessible name
//   readonly  allows no changes
//   marks     a JSON list of errors, warnings and lines that ran, such as [{"line": 3, "column": 7, "kind": "error", "text": "There is no
//             variable bok."}, {"line": 5, "kind": "ran"}]; lines and columns begin at 1. The editor scrolls to a new
//             error, unless the user is typing elsewhere. "parts" is the text as prose and code in turn, and "changes" has what
//             the button Apply does: see messages.js. "more" adds the button Apply all.
//   changes   the answer to the event `applyall`: changes in the same format, which are made at once
//   notes     more marks, for a bug: the kind "suspect", and "note" with a text that stands beside its line
//   show      the first and the last line to scroll to, such as "5 9"; a third number makes a repeated request a new one
// Events
//   edit      after each change by the user; its `detail` is the whole text
//   applyall  when the user presses Apply all; its `detail` is the whole text
//   keydown   does not leave the element, because the page has shortcuts
// Methods
//   show(first, last), focus()

/*! Contains CodeMirror by Marijn Haverbeke and others, under the MIT licence. */

import { acceptCompletion, autocompletion, ifNotIn } from "@codemirror/autocomplete";
import {
  defaultKeymap,
  history,
  historyKeymap,
  indentWithTab,
  isolateHistory,
  simplifySelection,
} from "@codemirror/commands";
import { HighlightStyle, bracketMatching, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { search, searchKeymap } from "@codemirror/search";
import { Annotation, Compartment, EditorState, Transaction } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { complete } from "./completion.js";
import css from "./editor.css";
import { hover } from "./hover.js";
import { lineOf, marks, parseList, replaceMarks } from "./marks.js";
import { apply, firstError, messages, problemsOf } from "./messages.js";
import { rhai } from "./rhai.js";
import { wrapping } from "./wrapping.js";

const HELP = "The Tab key indents. To leave the editor, press Escape and then Tab.";
const APPLY_HELP = ". Alt+Enter applies this.";
const APPLY_ALL_HELP = " Shift+Alt+Enter applies all safe advice.";

/** The words of CodeMirror's search as the page writes them. */
const PHRASES = {
  next: "Next",
  previous: "Previous",
  "match case": "Match case",
  regexp: "Regex",
  "by word": "Whole words",
  replace: "Replace",
  "replace all": "Replace all",
  close: "Close",
};

/** How many lines `show` keeps between a line and the edge. */
const LINES_AROUND = 3;

/** The most lines that one key inserts. */
const TYPED_LINES = 3;

/** How long after Escape the Tab key leaves the editor, unless another key is pressed, in milliseconds. */
const LEAVE_WITHIN = 10_000;

const style = new CSSStyleSheet();
style.replaceSync(css);

const colours = HighlightStyle.define([
  { tag: tags.keyword, class: "keyword" },
  { tag: tags.self, class: "this" },
  { tag: tags.special(tags.variableName), class: "hook" },
  { tag: tags.definition(tags.variableName), class: "function" },
  { tag: tags.string, class: "string" },
  { tag: [tags.number, tags.bool], class: "number" },
  { tag: tags.comment, class: "comment" },
]);

/** Marks changes of the attribute `text`, which cause no event. */
const isFromPage = Annotation.define();

/** Handles an Escape key that closes neither the search nor a list of names. */
function letTabLeave(view) {
  view.setTabFocusMode(LEAVE_WITHIN);
  simplifySelection(view);
  return true;
}

class CodeEditor extends HTMLElement {
  static observedAttributes = ["readonly", "label", "text", "marks", "notes", "show", "changes"];

  /** The attributes that have changed since the editor was last on the page. */
  #changed = new Set();
  #options = new Compartment();
  /** Whether the latest change came from typing, rather than from pasting a program or from the page. */
  #isTyping = false;
  /** The messages that screen readers got last. */
  #announced = [];
  #view;
  /** The text of the plain text area that stood in for the editor until this script had loaded. */
  #typed = this.querySelector("textarea")?.value;
  #state = EditorState.create({
    extensions: [
      lineNumbers(),
      highlightSpecialChars(),
      history(),
      rhai,
      syntaxHighlighting(colours),
      indentUnit.of("    "),
      EditorState.tabSize.of(4),
      indentOnInput(),
      bracketMatching(),
      search({ top: true }),
      EditorState.phrases.of(PHRASES),
      autocompletion({ override: [ifNotIn(["comment", "string"], complete)], icons: false }),
      wrapping,
      marks,
      messages,
      hover,
      this.#options.of([]),
      keymap.of([
        { key: "Tab", run: acceptCompletion },
        ...searchKeymap,
        ...historyKeymap,
        { key: "Escape", run: letTabLeave },
        ...defaultKeymap,
        indentWithTab,
      ]),
      EditorView.updateListener.of(({ docChanged, changes, transactions, state }) => {
        if (!docChanged) return;
        const isOwn = !transactions.some((change) => change.annotation(isFromPage));
        this.#isTyping = isOwn && !transactions.some((change) => change.isUserEvent("input.apply"));
        changes.iterChanges((...[, , , , inserted]) => (this.#isTyping &&= inserted.lines <= TYPED_LINES));
        if (isOwn)
          this.dispatchEvent(new CustomEvent("edit", { bubbles: true, composed: true, detail: state.doc.toString() }));
      }),
      // The page opens files that are dropped anywhere on it.
      EditorView.domEventHandlers({ drop: ({ dataTransfer }) => dataTransfer?.files.length > 0 }),
    ],
  });

  constructor() {
    super();
    const help = Object.assign(document.createElement("p"), { id: "help", textContent: HELP, hidden: true });
    const root = this.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [style];
    root.append(help);
    // Outside the shadow root, a key in the editor looks like one on the page, which has shortcuts.
    this.addEventListener("keydown", (event) => event.stopPropagation());
    // It covers some code, so it is shown only after the key that it explains.
    this.addEventListener("keyup", ({ key }) => (help.hidden = key !== "Tab" && (key !== "Shift" || help.hidden)));
  }

  connectedCallback() {
    this.#view = new EditorView({ state: this.#state, root: this.shadowRoot });
    this.shadowRoot.prepend(this.#view.dom);
    for (const name of CodeEditor.observedAttributes) if (this.#changed.delete(name)) this.#apply(name);
  }

  disconnectedCallback() {
    this.#state = this.#view.state;
    this.#view.destroy();
    this.#view = undefined;
  }

  attributeChangedCallback(name) {
    if (this.#view) this.#apply(name);
    else this.#changed.add(name);
  }

  /** Scrolls to some lines, or to as many of the first as fit, if there are lines of these numbers. */
  show(first, last = first) {
    const view = this.#view;
    const [from, to] = [first, last].map((line) => view && lineOf(view.state.doc, line));
    if (!from || !to) return;
    // Not with CodeMirror's own effect, which also scrolls the page.
    const read = () => {
      const { scrollTop, clientHeight } = view.scrollDOM;
      const margin = LINES_AROUND * view.defaultLineHeight;
      const [top, bottom] = [from, to].map((line) => view.lineBlockAt(Math.min(line.from, view.state.doc.length)));
      const isInSight = top.top >= scrollTop && bottom.bottom + view.documentPadding.top <= scrollTop + clientHeight;
      return isInSight
        ? scrollTop
        : Math.min(top.top - margin, Math.max(scrollTop, bottom.bottom + margin - clientHeight));
    };
    const write = (top, isFirst) => {
      view.scrollDOM.scrollTop = top;
      // The heights of lines that were never drawn are estimates.
      if (isFirst) requestAnimationFrame(() => view.requestMeasure({ read, write: (top) => write(top, false) }));
    };
    // CodeMirror scrolls to the cursor in the next frame.
    requestAnimationFrame(() => view.requestMeasure({ read, write: (top) => write(top, true) }));
  }

  focus() {
    this.#view?.focus();
  }

  #apply(name) {
    const value = this.getAttribute(name);
    if (name === "text") {
      this.#replace(this.#typed ?? value ?? "");
      this.#typed = undefined;
    } else if (name === "marks" || name === "notes") {
      this.#view.dispatch({ effects: replaceMarks(this, this.#view.state.doc) });
      if (!this.#isTyping) this.show(firstError(this.#view.state)?.line.number);
      if (!this.#isTyping || !this.#view.hasFocus) this.#announce();
    } else if (name === "changes") {
      apply(this.#view, parseList(value));
    } else if (name === "show") {
      this.show(...(value ?? "").split(" ", 2).map(Number));
      this.#announce();
    } else this.#setOptions();
  }

  /** Reads new errors and warnings out to users of screen readers. */
  #announce() {
    const problems = problemsOf(this.#view.state);
    const added = problems.filter(({ message }) => !this.#announced.includes(message));
    this.#announced = problems.map(({ message }) => message);

    const lines = added.map(
      ({ line, message, changes, more }) =>
        `Line ${line.number}: ${message}${changes.length > 0 ? APPLY_HELP : ""}${more ? APPLY_ALL_HELP : ""}`,
    );
    if (lines.length > 0) this.#view.dispatch({ effects: EditorView.announce.of(lines.join(" ")) });
  }

  #replace(text) {
    const { state } = this.#view;
    const { doc } = state;
    const insert = state.toText(text);
    if (insert.eq(doc)) return;
    // The marks belong to the new text, whichever attribute was set first.
    const effects = replaceMarks(this, insert);
    // Undo brings back a replaced program.
    const annotations = [isFromPage.of(true), isolateHistory.of("full"), Transaction.addToHistory.of(doc.length > 0)];
    this.#view.dispatch({ changes: { from: 0, to: doc.length, insert }, effects, annotations });
  }

  #setOptions() {
    const isReadOnly = this.hasAttribute("readonly");
    const content = {
      "aria-label": this.getAttribute("label") ?? "",
      tabindex: "0",
      translate: "no",
      "aria-describedby": isReadOnly ? "" : "help",
    };
    this.#view.dispatch({
      effects: this.#options.reconfigure([
        EditorState.readOnly.of(isReadOnly),
        EditorView.contentAttributes.of(content),
      ]),
    });
  }
}

customElements.define("code-editor", CodeEditor);
