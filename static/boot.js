// The loader: downloads the app, shows the progress, starts the app, and explains errors.
// Not a module, though it loads one: where a browser refuses modules, as in a page opened from a file, this script
// still has to run and say so.

"use strict";

const {
  js,
  wasm,
  rest,
  lessons,
  protocols,
  worker,
  editor,
  embed,
  rooms = "",
  sent = "",
  lessonNames,
  protocolNames,
} = document.getElementById("boot").dataset;
const loading = document.getElementById("loading");
const bar = loading.querySelector("progress");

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

/**
 * Shows the name of the scenario that a link opens. The name is at the beginning of the link (src/scenario/link.rs), so it can be read
 * before the app has loaded. `data-rooms` has the title of each scenario, and a still picture if there is one. Returns the name.
 */
function announce() {
  const [, text] = location.hash.match(/^#w\d+\.([\w-]+)/) ?? [];
  if (!text) return undefined;
  let begins = "";
  try {
    begins = atob(text.slice(0, 100).replace(/-/g, "+").replace(/_/g, "/"));
  } catch {
    // The app will report the error in the link.
  }
  const [name] = begins.match(/^[a-z][a-z\d-]*(?=\s)/) ?? [];
  const [title, room] = new URLSearchParams(rooms).get(name)?.split("|") ?? [];
  loading.querySelector("p").textContent = `Opening ${title ? `“${title}”` : "a run that was shared"}.`;
  if (room) showRoom(room);
  return name;
}

/** Shows a scenario's still picture, from a file. */
async function showRoom(path) {
  const room = Object.assign(document.createElement("div"), { className: "still-room", inert: true });
  loading.querySelector("progress").before(room);
  try {
    const response = await fetch(fromPage(path));
    if (!response.ok) throw new Error(response.status);
    room.innerHTML = await response.text();
  } catch {
    // The download of the app will report a lost connection.
    room.remove();
  }
}

// The app sends no form, and needs only the event. A sandbox without allow-forms would swallow that. Enter in a field clicks too.
addEventListener("click", (event) => {
  const submitter = event.target.closest?.("form button[type=submit]");
  if (!submitter || event.defaultPrevented) return;

  event.preventDefault();
  const { form } = submitter;
  if (form.reportValidity())
    form.dispatchEvent(new SubmitEvent("submit", { submitter, bubbles: true, cancelable: true }));
});

/** Compiles a program, while it is downloaded if the server sends the right content type. */
async function compile(response) {
  const isNamed = response.headers.get("content-type") === "application/wasm";
  return isNamed ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/** Downloads programs and updates the progress bar. The returned promise `programs` rejects if this browser cannot compile them. */
async function download(...paths) {
  const responses = await Promise.all(paths.map((path) => fetch(fromPage(path))));
  const refused = responses.find(({ ok }) => !ok);
  if (refused) throw new Error(`${refused.status} for ${refused.url}`);

  // The length of a compressed response counts compressed bytes, but those read here are decompressed: then the bar shows no percentage.
  const sizes = responses.map(({ headers }) =>
    headers.has("content-encoding") ? 0 : Number(headers.get("content-length")),
  );
  const size = sizes.every((size) => size > 0) && sizes.reduce((sum, size) => sum + size);
  let received = 0;
  const follow = async (reader) => {
    let { done, value } = await reader.read();
    // Some servers send an HTML page in place of a missing file. A program begins with a zero byte, a page does not.
    if (done || value[0] !== 0) throw new Error("What was downloaded is not a program.");
    for (; !done; { done, value } = await reader.read()) {
      received += value.length;
      if (size) bar.value = received / size;
    }
  };
  const readers = responses.map((response) => response.clone().body.getReader());
  const programs = Promise.all(responses.map(compile));
  // The caller handles the error; this prevents a report of an unhandled rejection until then.
  programs.catch(() => {});
  await Promise.all(readers.map(follow));
  return { programs };
}

/**
 * The second part of the app, which most visitors need only after the page has started (scripts/split.mjs). It uses the memory of the first
 * part, whose exports are passed to `begin` before it starts. The first part calls `join` when it needs a function that is still missing.
 * A lesson or a protocol begins with an `excerpt` of the second part.
 */
const later = {
  begin(app) {
    later.app = app;
    if (later.excerpt) new WebAssembly.Instance(later.excerpt, { app });
    if (later.program) later.join();
  },
  join() {
    if (later.app.isWhole.value) return;
    try {
      later.program ??= new WebAssembly.Module(readAtOnce(rest));
    } catch (cause) {
      window.watercooler.isCutOff = true;
      throw cause;
    }
    new WebAssembly.Instance(later.program, { app: later.app });
    later.app.isWhole.value = 1;
  },
};
window.watercooler.rest = later;

/** Reads a file synchronously: the program that needs it is in the middle of a call. */
function readAtOnce(path) {
  const request = new XMLHttpRequest();
  request.open("GET", fromPage(path), false);
  // A synchronous request can only return text. With this character set the low byte of each character is a byte of the file.
  request.overrideMimeType("text/plain; charset=x-user-defined");
  request.send();
  if (request.status !== 200) throw new Error(`${request.status} for ${request.responseURL}`);
  return Uint8Array.from(request.responseText, (character) => character.charCodeAt(0));
}

/** Starts a web worker with the program of this page, which is already compiled. */
window.watercooler.startWorker = () => {
  const started = new Worker(fromPage(worker), { type: "module" });
  started.postMessage({ js: fromPage(js), program: window.watercooler.program, rest: later.program });
  return started;
};

/** Returns whether the site has been updated since this page was loaded, so that the files of this version may be gone. */
window.watercooler.isOutdated = async () => {
  try {
    const page = await fetch(location.href, { cache: "no-cache" });
    const text = await page.text();
    return page.ok && [js, wasm, rest].some((part) => part && !text.includes(part));
  } catch {
    return false;
  }
};

const reloadButton = (reload) =>
  Object.assign(document.createElement("button"), { type: "button", textContent: "Reload", onclick: reload });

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

/** Replaces the progress bar with an error message, and logs the cause on the console. */
function giveUp(cause, ...sentence) {
  document.getElementById("first")?.remove();
  if (cause) console.error(cause);
  const alert = document.createElement("p");
  alert.className = "loading-error";
  alert.setAttribute("role", "alert");
  alert.append(...sentence);
  bar.replaceWith(alert);
}

/** Returns the excerpt for an address that names a lesson, a puzzle or a protocol's scenario, and nothing that needs more. */
function fittingExcerpt() {
  const options = new URLSearchParams(location.search);
  const needsMore = ["view", "learn", "write", "check", "experiments", "crowd"].some((name) => options.has(name));
  if (location.hash || needsMore) return undefined;

  const isAmong = (list) => (name) => list.split(" ").includes(name);
  if (options.has("lesson")) return options.get("lesson").split(",").every(isAmong(lessonNames)) ? lessons : undefined;
  return isAmong(protocolNames)(options.get("scenario")) ? protocols : undefined;
}

/** Returns the parts of the program that this visit needs to start. `scenario` is the name at the beginning of its link. */
function firstParts(scenario) {
  const isTypicalLink = window.isNew && !location.search && sent.split(" ").includes(scenario);
  if (!rest || window.firstPicture || isTypicalLink) return [wasm];

  // The service worker has the whole program at hand.
  const isKept = self.origin !== "null" && navigator.serviceWorker?.controller;
  return [wasm, (!isKept && fittingExcerpt()) || rest];
}

async function boot() {
  const scenario = announce();
  if (typeof WebAssembly !== "object") {
    return giveUp(
      undefined,
      "Watercooler needs WebAssembly, which this browser does not have or has switched off. " +
        "Please try a current Firefox, Chrome, Edge or Safari.",
    );
  }

  // The first paint has the connection to itself.
  await window.firstPicture?.isSeen;

  const parts = firstParts(scenario);
  const isFollowed = rest && !parts.includes(rest);
  let glue, app;
  try {
    [glue, app] = await Promise.all([import(fromPage(js)), download(...parts)]);
  } catch (cause) {
    if ((await window.watercooler.isOutdated()) && window.renew()) return undefined;
    // A TypeError means that no response could be read. Any response, even an error, shows that the page may read its files.
    const why = cause instanceof TypeError && apart();
    const again = [
      "Watercooler could not be downloaded. Please check your connection, or try again in a few minutes. ",
      reloadButton(() => location.reload()),
    ];
    return giveUp(cause, ...(why || again));
  }

  let program;
  try {
    [program, later[isFollowed ? "excerpt" : "program"]] = await app.programs;
  } catch (cause) {
    return giveUp(
      cause,
      "This browser seems to be too old for Watercooler. Please update it, or try a current Firefox, Chrome, Edge or Safari.",
    );
  }

  // index.html has said in its place that a file is missing.
  if (!bar.isConnected) return undefined;

  try {
    // Runs main(), which mounts the app.
    const { memory } = await glue.default({ module_or_path: program });
    Object.assign(window.watercooler, { memory, program });
  } catch (cause) {
    loading.remove();
    return window.watercooler.stopped(cause);
  }
  await drawn();
  const held = isFollowed && hold();
  loading.remove();
  window.firstPicture?.handOver();
  // Also if `handOver` failed: the first picture covers the app.
  document.getElementById("first")?.remove();
  if (isFollowed) await follow(held);
  if (/[?&]embed\b/.test(location.search)) import(fromPage(embed));
  if (!navigator.connection?.saveData) (window.requestIdleCallback ?? setTimeout)(prefetch);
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

/**
 * Queues clicks and keys until the second part of the app has loaded, except those that scripts/typical-visits.mjs tries. Otherwise the
 * page would freeze while it loads the second part. Returns a function that changes the message about the delay, and one that replays the
 * queue.
 */
function hold() {
  const atOnce = later.excerpt
    ? '.lesson #stage, .narration, [data-place="play"]'
    : '[aria-label="Add node"], [data-place="play"]';
  const HELD = ["click", "keydown"];
  const pressed = [];
  const note = document.createElement("p");
  note.className = "in-a-moment";
  note.setAttribute("role", "status");
  let said = ["In a moment: the rest of Watercooler is still being loaded."];
  /** Sets the message, which is shown once something was pressed. */
  const say = (...sentence) => {
    said = sentence;
    if (pressed.length > 0) note.replaceChildren(...said);
  };
  const remember = (event) => {
    const { target, type } = event;
    // The buttons in this message and in the dialog of static/stopped.js always work.
    if (target.closest(".in-a-moment, .stopped")) return;
    const isShortcut =
      /^\S$/.test(event.key) && !event.ctrlKey && !event.altKey && !event.metaKey && !target.closest("input, textarea");
    if (type === "keydown" ? !isShortcut : target.closest(atOnce)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    pressed.push(() => target.dispatchEvent(new event.constructor(type, event)));
    say(...said);
  };
  document.body.append(note);
  for (const type of HELD) addEventListener(type, remember, true);
  const replay = async () => {
    for (const type of HELD) removeEventListener(type, remember, true);
    note.remove();
    for (const press of pressed) {
      press();
      await new Promise((soon) => setTimeout(soon));
    }
  };
  return { say, replay };
}

/** Fetches the second part of the app, with exponential back-off after errors, and then replays the queue in `held`. */
async function follow(held) {
  for (let pause = 5_000; !later.program; pause *= 2) {
    try {
      // Compiled after the download: streaming decodes on this thread, and the running page would stutter.
      const response = await fetch(fromPage(rest));
      const program = await WebAssembly.compile(await response.arrayBuffer());
      later.program ??= program;
    } catch {
      if (await window.watercooler.isOutdated()) {
        held.say(
          "Watercooler has been updated, and this page lacks a part of the old version. ",
          reloadButton(window.watercooler.reload),
        );
      } else {
        held.say(
          "The rest of Watercooler could not be downloaded yet. Please check your connection: Watercooler keeps trying.",
        );
      }
      await new Promise((again) => setTimeout(again, pause));
    }
  }
  later.join();
  await held.replay();
}

/** Fetches the script of workers, which an update may remove from the server, and keeps the page for visits without a connection. */
function prefetch() {
  document.head.append(Object.assign(document.createElement("link"), { rel: "prefetch", href: fromPage(worker) }));
  // Only a released page has a second part. A page in a frame is not what the visitor came for.
  if (rest && parent === window) navigator.serviceWorker?.register(fromPage("offline.js")).catch(() => {});
}

boot();
