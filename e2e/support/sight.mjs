// The one check of a screen. It judges by no class names: only by text, controls, and what the browser has drawn.

import { drawn } from "./harness.mjs";

/**
 * Returns a line for each fault: words on words, words that are sliced or covered, a short text that ends in an ellipsis, and controls that
 * are covered or outside the window.
 * @param {import("playwright-core").Page | import("playwright-core").Frame} page
 * @returns {Promise<string[]>}
 */
export async function faultsOfSight(page) {
  await page.evaluate(() => document.fonts.ready);
  await drawn(page);
  return page.evaluate(findFaults);
}

/** Runs in the page. */
async function findFaults() {
  // People pass each other while they glide to new seats. A test that moves the clock by hand chooses its own moment.
  while (!window.clock_ && document.querySelector(".settling")) {
    await new Promise(requestAnimationFrame);
    await window.drawn_?.();
  }

  const CONTROLS = "button, a[href], input, select, textarea, summary, [role=button], [role=tab]";
  /** A text of up to so many letters has to be whole, except in a log. */
  const WHOLE_LETTERS_MAX = 18;
  const LOGS = "[aria-label^=Log]";
  /** A moving message may pass a name. */
  const MOVING = "[data-moving]";
  const SLACK_PX = 1.5;

  const root = document.documentElement;
  const scope = document.querySelector(":modal") ?? document.body;
  const faults = new Set();

  const cached = (compute) => {
    const known = new Map();
    return (key) => (known.has(key) ? known : known.set(key, compute(key))).get(key);
  };
  const style = cached((element) => getComputedStyle(element));
  const isVertical = (element) => style(element).writingMode.startsWith("vertical");
  const quoted = (text) => `"${text.trim().slice(0, 40)}"`;
  const nameOf = (element) => quoted(element.ariaLabel || element.textContent || element.id || element.localName);

  // ---- Boxes: a range for each axis ----

  const boxOf = ({ left, right, top, bottom }) => [
    [left, right],
    [top, bottom],
  ];
  const length = ([from, to]) => to - from;
  const common = (a, b) => [Math.max(a[0], b[0]), Math.min(a[1], b[1])];
  const shared = (a, b) => [common(a[0], b[0]), common(a[1], b[1])];
  const hasArea = (box) => box.every((range) => length(range) > SLACK_PX);
  const has = (box, point) => box.every(([from, to], axis) => from <= point[axis] && point[axis] <= to);
  const middle = (box) => box.map(([from, to]) => (from + to) / 2);

  // ---- What is shown ----

  const isForScreenReaders = cached(
    (element) => element && (style(element).clipPath === "inset(50%)" || isForScreenReaders(element.parentElement)),
  );
  const isShown = cached((element) => {
    if (style(element).display === "contents") return isShown(element.parentElement);
    return element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !isForScreenReaders(element);
  });

  /** Returns the frames that clip the content of an element, from the nearest to the window. */
  const framesOf = cached((element) => {
    const windowBox = boxOf(new DOMRect(0, 0, root.clientWidth, root.clientHeight));
    if (!element) return [{ box: windowBox, overflow: ["hidden", "hidden"] }];
    if (element === document.body) {
      const pageBox = boxOf(new DOMRect(0, -scrollY, root.clientWidth, root.scrollHeight));
      return [{ box: pageBox, overflow: ["hidden", "hidden"] }];
    }

    const { position, overflowX, overflowY, display, textOverflow, webkitLineClamp } = style(element);
    let parent = position === "fixed" ? null : element.parentElement;
    if (position === "absolute") parent = element.offsetParent ?? parent;
    const hasBox = display !== "contents" && (display !== "inline" || element.localName === "svg");
    if (!hasBox || (overflowX === "visible" && overflowY === "visible")) return framesOf(parent);

    const box = boxOf(element.getBoundingClientRect());
    const ellipsis = [textOverflow === "ellipsis" && !/flex|grid/.test(display), webkitLineClamp !== "none"];
    if (ellipsis[0]) box[0][1] -= Number.parseFloat(style(element).paddingRight);
    if (isVertical(element)) ellipsis.reverse();
    return [{ box, overflow: [overflowX, overflowY], ellipsis }, ...framesOf(parent)];
  });

  /** Returns the part of a box that is in sight, and what takes the rest. Scrolling takes nothing. */
  function clipped(whole, element) {
    const result = { box: [...whole], isSliced: false, hasEllipsis: false };
    for (const frame of framesOf(element)) {
      for (const axis of [0, 1]) {
        if (frame.overflow[axis] === "visible" || !hasArea(result.box)) continue;

        const rest = common(result.box[axis], frame.box[axis]);
        const lost = length(result.box[axis]) - length(rest);
        result.box[axis] = rest;
        if (frame.ellipsis?.[axis]) result.hasEllipsis ||= lost > 0.05;
        else if (!/auto|scroll/.test(frame.overflow[axis])) result.isSliced ||= lost > SLACK_PX;
      }
    }
    return result;
  }

  // ---- What lies on top ----

  const isOpaque = (element) => !/rgba|\//.test(style(element).backgroundColor);
  const surfaces = [...scope.querySelectorAll("*")]
    .filter(isOpaque)
    .map((element) => ({ element, box: boxOf(element.getBoundingClientRect()) }));
  /** A menu, a tooltip or a bar floats above the page, with a background of its own. */
  const isMenu = cached((element) => {
    const { position, zIndex } = style(element);
    if (!isOpaque(element)) return false;
    return (
      element.role === "tooltip" ||
      /fixed|sticky/.test(position) ||
      (zIndex !== "auto" && element.querySelector(CONTROLS) !== null)
    );
  });

  /** Returns the other elements above an element, in the middle of a box. */
  function above(element, box) {
    const stack = document.elementsFromPoint(...middle(box).map((at) => at - 0.5));
    const depth = stack.findIndex((other) => other.contains(element));
    return stack.slice(0, Math.max(depth, 0)).filter((other) => isShown(other) && !other.closest(MOVING));
  }

  const sheet = new CSSStyleSheet();
  sheet.replaceSync("* { pointer-events: auto !important }");
  /** The same for words, which are also hidden by what takes no clicks. */
  function drawnAbove(element, box) {
    if (!document.adoptedStyleSheets.includes(sheet)) document.adoptedStyleSheets.push(sheet);
    return above(element, box);
  }

  // ---- Controls ----

  function checkControl(control) {
    const [first] = control.getClientRects();
    // A skip link waits above the page until it has the focus.
    if (!first || first.bottom + scrollY <= 0) return;

    const page = framesOf(control).at(-1);
    // The window is not what hides a control in a list that scrolls.
    const isScrolled = framesOf(control.parentElement).length > 1;
    const isOutside = boxOf(first).some(
      (range, axis) => length(range) - length(common(range, page.box[axis])) > SLACK_PX,
    );
    if (isOutside && !isScrolled && !control.closest("svg")) faults.add(`${nameOf(control)} is outside the window`);

    // The middle of a drawn thing, such as a link, need not be its own.
    const { box } = clipped(boxOf(first), control);
    if (!hasArea(box) || control.closest("svg, [inert]") || style(control).pointerEvents === "none") return;
    const covers = above(control, box).filter((other) => !control.contains(other));
    if (covers.length > 0 && !covers.some(isMenu)) faults.add(`${nameOf(control)} is covered by ${nameOf(covers[0])}`);
  }

  // ---- Words ----

  const range = new Range();

  /** Returns the boxes of the letters of a text: one for each line, or for each letter if the text is rotated. */
  function boxesOf(node) {
    const element = node.parentElement;
    const matrix = element.getScreenCTM?.();
    if (matrix && Math.abs(matrix.b) > 0.01 && element.getNumberOfChars) {
      return Array.from({ length: element.getNumberOfChars() }, (_, index) => {
        const letter = element.getExtentOfChar(index);
        const { x, y } = new DOMPoint(letter.x + letter.width / 2, letter.y + letter.height / 2).matrixTransform(
          matrix,
        );
        const half = letter.height / 4;
        return boxOf(new DOMRect(x - half, y - half, 2 * half, 2 * half));
      });
    }

    // Where spaces are kept, one at the end of a line hangs beyond it.
    const pieces = node.data.matchAll(style(element).whiteSpace === "pre-wrap" ? /\S+/g : /\S(.*\S)?/gs);
    const rectangles = [...pieces].flatMap((piece) => {
      range.setStart(node, piece.index);
      range.setEnd(node, piece.index + piece[0].length);
      return [...range.getClientRects()];
    });
    // A line is higher than its letters.
    const across = isVertical(element) ? 0 : 1;
    const letters = (line) => [line[0] + 0.18 * length(line), line[1] - 0.12 * length(line)];
    return rectangles
      .map(boxOf)
      .map((box) => box.with(across, letters(box[across])))
      .filter(hasArea);
  }

  /** Checks a text by itself, and returns its parts that are in sight. */
  function checkText(node) {
    const [element, name] = [node.parentElement, quoted(node.data)];
    const parts = boxesOf(node).map((box) => ({ element, name, node, ...clipped(box, element) }));
    const seen = parts.filter(({ box }) => hasArea(box));
    if (seen.length === 0) return [];

    if (parts.some((part) => part.isSliced)) faults.add(`${name} is sliced`);
    const mustBeWhole = element.textContent.trim().length <= WHOLE_LETTERS_MAX && !element.closest(LOGS);
    if (mustBeWhole && parts.some((part) => part.hasEllipsis)) faults.add(`${name} ends in an ellipsis`);

    const [buttonWidth] = boxOf((element.closest("button, summary") ?? root).getBoundingClientRect());
    for (const { box } of seen) {
      if (length(box[0]) - length(common(box[0], buttonWidth)) > SLACK_PX) faults.add(`${name} leaves its button`);
      // Asking the browser what lies on top is slow.
      if (!surfaces.some((other) => has(other.box, middle(box)) && !other.element.contains(element))) continue;
      const covers = drawnAbove(element, box).filter(isOpaque);
      if (covers.length > 0 && !covers.some(isMenu)) faults.add(`${name} is covered by ${nameOf(covers[0])}`);
    }
    return seen;
  }

  function checkPairs(words) {
    words.sort((a, b) => a.box[1][0] - b.box[1][0]);
    for (const [index, one] of words.entries()) {
      for (let next = index + 1; words[next]?.box[1][0] < one.box[1][1]; next += 1) {
        const other = words[next];
        const overlap = shared(one.box, other.box);
        if (one.node === other.node || !hasArea(overlap)) continue;

        const isUnderMenu = [one, other].some(({ element }) => drawnAbove(element, overlap).some(isMenu));
        if (!isUnderMenu) faults.add(`${one.name} lies on ${other.name}`);
      }
    }
  }

  if (root.scrollWidth > root.clientWidth) faults.add("the page scrolls sideways");
  [...scope.querySelectorAll(CONTROLS)].filter(isShown).forEach(checkControl);

  const words = [];
  const walker = document.createTreeWalker(scope, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    if (node.data.trim() && isShown(node.parentElement) && !node.parentElement.closest(MOVING))
      words.push(...checkText(node));
  }
  checkPairs(words);

  document.adoptedStyleSheets = document.adoptedStyleSheets.filter((other) => other !== sheet);
  return [...faults];
}
