// Keeps the page working, and true, while a browser translates it.
//
// A translator replaces, merges and reorders text nodes, and Yew goes on using the ones that it made. So before Yew touches a part of a
// translated sentence, the whole sentence is put back as Yew left it. The translator then sees new text, and translates it again.
//
// Translators work between the page's tasks. So nothing is observed while Yew renders, and nothing is restored until one has been here.

"use strict";

{
  const { insertBefore, removeChild } = Node.prototype;
  const nodeValue = Object.getOwnPropertyDescriptor(Node.prototype, "nodeValue");

  /** @type {WeakMap<Node, Node[]>} Yew's children of each element that was translated. */
  const ownChildren = new WeakMap();
  /** @type {WeakMap<Node, Node>} The element that each of those children belongs to. */
  const ownParent = new WeakMap();
  /** @type {WeakMap<Node, string>} Yew's text of each text node that was translated in place. */
  const ownText = new WeakMap();

  let isTouched = false;

  /**
   * Remembers how the page was before changes that are not Yew's.
   * @param {MutationRecord[]} changes
   */
  const remember = (changes) => {
    if (changes.length === 0) return;
    isTouched = true;

    for (const { type, target, oldValue } of changes) {
      if (type === "characterData" && !ownText.has(target)) ownText.set(target, oldValue);
    }

    // Takes the changes back in lists, the latest first.
    const before = new Map();
    for (const { type, target, addedNodes, removedNodes, previousSibling } of changes.reverse()) {
      const parent = type === "childList" ? target : target.parentNode;
      if (!parent || ownChildren.has(parent)) continue;

      const children = before.get(parent) ?? [...parent.childNodes];
      children.splice(children.indexOf(previousSibling) + 1, addedNodes.length, ...removedNodes);
      before.set(parent, children);
    }

    for (const [parent, children] of before) {
      ownChildren.set(parent, children);
      for (const child of children) if (!ownParent.has(child)) ownParent.set(child, parent);
    }
  };

  /**
   * Takes the translation of a node back. Children that are in their places stay there, and so keep the focus.
   * @param {Node} node
   */
  const restore = (node) => {
    if (ownText.has(node)) nodeValue.set.call(node, ownText.get(node));
    ownText.delete(node);

    const children = ownChildren.get(node);
    if (!ownChildren.delete(node)) return;

    for (const child of [...node.childNodes]) if (!children.includes(child)) removeChild.call(node, child);
    for (const [index, child] of children.entries()) {
      if (node.childNodes[index] !== child) insertBefore.call(node, child, node.childNodes[index] ?? null);
      ownParent.delete(child);
      restore(child);
    }
  };

  /**
   * Restores the sentence that a node is a part of, even if the translator has put a copy in the place of an element around it.
   * @param {Node} node
   */
  const restoreAround = (node) => {
    const parent = ownParent.get(node) ?? (node.isConnected ? null : node.parentNode);
    if (parent) restoreAround(parent);
    restore(node);
  };

  const observer = new MutationObserver(remember);
  const app = document.getElementById("app");
  let isObserving = false;

  const observe = () => {
    observer.observe(app, { subtree: true, childList: true, characterDataOldValue: true });
    isObserving = true;
  };
  observe();

  /**
   * Wraps one of the three ways in which Yew changes the page. Translators work outside the page's scripts, and do not come here.
   * @param {Function} change
   */
  const guarded = (change) =>
    function () {
      if (isObserving) {
        remember(observer.takeRecords());
        observer.disconnect();
        isObserving = false;
        queueMicrotask(observe);
      }

      if (isTouched) restoreAround(this);
      return change.apply(this, arguments);
    };

  Node.prototype.insertBefore = guarded(insertBefore);
  Node.prototype.removeChild = guarded(removeChild);
  Object.defineProperty(Node.prototype, "nodeValue", { ...nodeValue, set: guarded(nodeValue.set) });
}
