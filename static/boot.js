// Starts the app: lets static/loader.js download it, and shows the progress and any fault on the loading screen.
// Not a module, though it loads one: where a browser refuses modules, as in a page opened from a file, this script
// still has to run and say so.

"use strict";

const { js, wasm, size, worker, editor, embed } = document.getElementById("boot").dataset;
/** Whether this is the released page, which scripts/site/finish.mjs marks. */
const isReleased = document.getElementById("boot").hasAttribute("data-rest");
const loading = document.getElementById("loading");
const styleSheet = document.querySelector("[rel=stylesheet][data-integrity]");
const bar = loading.querySelector("progress");

/** How long *Try again* waits for the host, in milliseconds. */
const PATIENCE = 15_000;

/** Resolves a path against the page; `import()` alone would resolve it against this script. */
const fromPage = (path) => new URL(path, document.baseURI).href;

/**
 * Loads the element `<code-editor>` (editor/index.js). That fails without a connection, or if the site was updated meanwhile; the mark
 * then shows a message. A script element would reload the page.
 */
window.watercooler.loadEditor = () => {
  const mark = (isMissing) => document.documentElement.toggleAttribute("data-no-editor", isMissing);
  return import(fromPage(editor)).then(
    () => mark(false),
    () => mark(true),
  );
};

// The app sends no form, and needs only the event. A sandbox without allow-forms would swallow that. Enter in a field clicks too.
addEventListener("click", (event) => {
  const submitter = event.target.closest?.("form button[type=submit]");
  if (!submitter || event.defaultPrevented) return;

  event.preventDefault();
  const { form } = submitter;
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent("submit", { submitter, bubbles: true, cancelable: true }));
});

/**
 * Shows a problem below the progress bar, in place of an earlier one.
 * @param {...(string | Node)} sentence
 */
function showProblem(...sentence) {
  const alert = Object.assign(document.createElement("p"), { className: "loading-error" });
  alert.setAttribute("role", "alert");
  alert.append(...sentence);

  hideProblem();
  loading.append(alert);
}

const hideProblem = () => loading.querySelector("[role=alert]")?.remove();

/** Reloads the page if the server answers. Otherwise the browser's own error page would take the place of this one. */
async function retry() {
  showProblem("Trying again…");
  try {
    await fetch(location.href, { method: "HEAD", cache: "no-store", signal: AbortSignal.timeout(PATIENCE) });
    location.reload();
  } catch {
    showProblem("The host still does not answer.", retryButton());
  }
}

const retryButton = () =>
  Object.assign(document.createElement("button"), { type: "button", textContent: "Try again", onclick: retry });

/** Whether index.html has reported a stall of the style sheet, which the progress of the program does not end. */
let areStylesLate = Boolean(window.lateStyles);

/** Shows how much of the program has arrived, from 0 to 1. */
function showProgress(share) {
  // An error has taken its place.
  if (!bar.isConnected) return;

  if (size) {
    bar.value = share;
    loading.querySelector(".loading-percent").textContent = `: ${Math.floor(bar.value * 100)}%`;
  }
  if (share !== 0 && !areStylesLate) hideProblem();
}

/** Waits for the style sheets that index.html has stopped waiting for, and rejects if they are not in effect. */
async function styles() {
  await window.lateStyles;
  areStylesLate = false;
  const style = getComputedStyle(document.documentElement);
  // static/styles/base.css sets the property. In a hidden frame, Firefox computes no style at all.
  if (style.getPropertyValue("--bg") || style.length === 0) return;
  throw await window.watercooler.faultOfStyles(styleSheet.href);
}

/** Starts a web worker with the program of this page, which is already compiled. */
window.watercooler.startWorker = () => {
  const started = new Worker(fromPage(worker), { type: "module" });
  started.postMessage({ js: fromPage(js), program: window.watercooler.program });
  return started;
};

/** Returns whether the site has been updated since this page was loaded, so that the files of this version may be gone. */
async function isOutdated() {
  try {
    const page = await fetch(location.href, { cache: "no-cache" });
    const text = await page.text();
    return page.ok && [js, wasm, styleSheet.getAttribute("href")].some((part) => !text.includes(part));
  } catch {
    return false;
  }
}

/** Returns advice if the browser forbids this page to read its own files: opened from a file or in a sandboxed frame. */
function apart() {
  if (location.protocol === "file:") {
    return [
      "Watercooler does not run from a file, because browsers do not let such a page load its parts. Please use a web server: run " +
        "“python3 -m http.server” in this folder and open http://localhost:8000/.",
    ];
  }
  if (self.origin !== "null") return undefined;
  const link = document.createElement("a");
  Object.assign(link, { href: location.href, target: "_blank", rel: "noopener", textContent: location.href });
  return [
    "Watercooler cannot be loaded in this frame: the frame is sandboxed, and the server does not give its files to sandboxed pages. " +
      "Please open it on its own: ",
    link,
    ". If the frame is yours, add allow-same-origin to its sandbox, or let the server send “Access-Control-Allow-Origin: *”.",
  ];
}

/** Replaces the progress bar with a fault of the loader, unless a reload brings the files of a newer version. */
async function giveUp(fault) {
  if ((await isOutdated()) && window.renew?.()) return;
  if (fault.cause) console.error(fault.cause);
  bar.parentElement.remove();
  const advice = fault.isUnanswered && apart();
  showProblem(...(advice || ["Watercooler cannot start. ", fault.message, fault.mayPass ? retryButton() : ""]));
}

async function boot() {
  const listeners = { onProgress: showProgress, onStall: (sentence) => showProblem(sentence, retryButton()) };
  let loaded;
  try {
    [loaded] = await Promise.all([window.watercooler.load({ js, wasm, size, isReleased }, listeners), styles()]);
  } catch (fault) {
    // index.html explains a missing script, such as the loader itself.
    return window.watercooler.load && !window.missingPart && giveUp(fault);
  }
  const { glue, program, keepOffline } = loaded;
  // index.html says that a file is missing.
  if (window.missingPart) return undefined;
  hideProblem();

  try {
    // Runs main(), which mounts the app.
    const { memory } = await glue.default({ module_or_path: program });
    Object.assign(window.watercooler, { memory, program });
  } catch (cause) {
    loading.remove();
    return window.watercooler.stopped(cause);
  }
  await drawn();
  loading.remove();
  if (/[?&]embed\b/.test(location.search)) import(fromPage(embed));
  if (!navigator.connection?.saveData) (window.requestIdleCallback ?? setTimeout)(prefetch);
  (window.requestIdleCallback ?? setTimeout)(keepOffline);
}

/** Waits until the app, still hidden, has drawn itself. That takes several frames, since parts of it are measured before they are drawn. */
async function drawn() {
  const parts = document.getElementById("app").getElementsByTagName("*");
  const soon = () => new Promise((resolve) => setTimeout(resolve));
  const frame = async () => {
    // Browsers draw no frames of a page in the background.
    await Promise.race([new Promise(requestAnimationFrame), new Promise((resolve) => setTimeout(resolve, 500))]);
    // The measured parts are drawn in several tasks after the frame.
    for (let turn = 0; turn < 4; turn += 1) await soon();
  };
  // At most 30 frames: a run that is already playing may add elements in every frame.
  for (let before = -1, left = 30; (before !== parts.length || before === 0) && left > 0; left -= 1, await frame())
    before = parts.length;
}

/** Fetches the script of workers, which an update may remove from the server. */
function prefetch() {
  document.head.append(Object.assign(document.createElement("link"), { rel: "prefetch", href: fromPage(worker) }));
}

boot();
