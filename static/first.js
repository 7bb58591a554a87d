// Shows the prerendered playground until the app is ready, and replays what was pressed meanwhile.
// Not deferred: the browser has to know what is visible before it paints.

"use strict";

{
  const first = document.getElementById("first");

  /** Whether the browser has stored nothing for this page. */
  const isNew = () => {
    try {
      return !Object.keys(localStorage).some((key) => key.startsWith("watercooler."));
    } catch {
      // Without storage every visit is the first.
      return true;
    }
  };

  // ---- Queued clicks and keys ----

  const nameOf = (control) => control.getAttribute("aria-label") || control.textContent;
  const pressed = [];

  const remember = (does, control) => {
    pressed.push(does);
    control?.setAttribute("aria-busy", "true");
    first.querySelector("[role=status]").textContent = "In a moment: Watercooler is still being loaded.";
  };

  const onClick = (event) => {
    const control = event.target.closest("button, summary");
    if (!control || control.type === "submit") return;
    event.preventDefault();
    const name = nameOf(control);
    remember((find) => find(name)?.click(), control);
  };

  /** Queues the space bar, which pauses unless a control has the focus. */
  const onKey = (event) => {
    if (event.key !== " " || event.target.closest("button, summary, input")) return;
    event.preventDefault();
    const { key, code } = event;
    remember(() =>
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, code, bubbles: true, cancelable: true })),
    );
  };

  /** Queues a command, which is in the app's field by then. */
  const onSubmit = (event) => {
    event.preventDefault();
    remember(() => document.querySelector("#command [type=submit]").click());
  };

  // ---- The switch to the app ----

  /** Removes the prerendered playground, which covers the app, keeps the focus, and replays the queue. */
  const handOver = async () => {
    const find = (name) =>
      [...document.querySelectorAll("#app :is(button, summary)")].find((control) => nameOf(control) === name);
    const focused = first.contains(document.activeElement) && nameOf(document.activeElement);
    removeEventListener("keydown", onKey);
    const typed = first.querySelector(".command-input");
    const isTyping = document.activeElement === typed;
    first.remove();
    const field = document.getElementById("command-input");
    if (typed.value)
      Object.assign(field, { value: typed.value }).dispatchEvent(new InputEvent("input", { bubbles: true }));
    if (isTyping) field.focus({ preventScroll: true });
    else if (focused) find(focused)?.focus({ preventScroll: true });
    for (const does of pressed) {
      await new Promise((resolve) => setTimeout(resolve));
      does(find);
    }
  };

  window.isNew = isNew();
  // The app shows the same only if the address has no link and no options.
  if (window.isNew && !location.hash && !location.search) {
    // The app will set the same theme. Before that, the style sheet only knows the background colour of the dark theme.
    document.documentElement.dataset.theme = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
    first.className = "shown";
    addEventListener("keydown", onKey);
    first.addEventListener("click", onClick);
    first.addEventListener("submit", onSubmit);
    /** Resolves after the first paint, or after a second: browsers do not paint a page in the background. */
    const painted = new Promise((resolve) => {
      new PerformanceObserver((paints) => paints.getEntriesByName("first-contentful-paint").forEach(resolve)).observe({
        type: "paint",
        buffered: true,
      });
      setTimeout(resolve, 1000);
    });
    window.firstPicture = { handOver, isSeen: painted };
  } else {
    first.remove();
  }
}
