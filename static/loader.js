// The loader of the app and of "How gossip works": downloads the program, says what is wrong if it cannot, and stores the site for
// visits without a connection. It blames the host, the connection or the browser only for what it has checked.
// Not a JavaScript module, for the same reason as boot.js.

"use strict";

{
  /** The time without a byte after which a download is called stalled, in milliseconds. */
  const STALLED_AFTER = 15_000;
  /** The smallest valid program. */
  const EMPTY_PROGRAM = new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]);
  const AS_PROGRAM = { headers: { "content-type": "application/wasm" } };

  /** A reason why the program cannot start. Its message is for the visitor. */
  class Fault extends Error {
    /** Whether another attempt may succeed. */
    mayPass = true;
    /** Whether no response could be read. Any response, even an error, shows that the page may read its files. */
    isUnanswered = false;
    /** Whether the host does not have a file, as after an update of the site. */
    isMissing = false;
  }
  const fault = (sentence, facts) => Object.assign(new Fault(sentence), facts);

  /** Resolves a path against the page; `import()` alone would resolve it against this script. */
  const fromPage = (path) => new URL(path, document.baseURI).href;
  const nameOf = (path) => path.split("/").at(-1);

  /** The directives of a security policy that have blocked a request, by its address. */
  const blocked = new Map();
  addEventListener("securitypolicyviolation", (event) => blocked.set(event.blockedURI, event.effectiveDirective));

  /** Returns the fault of a request that has failed without an answer. */
  async function unanswered(path, cause) {
    // The page's own policy blocks a redirect to another site, and reports that like a blocked request.
    const firstAnswer = await fetch(fromPage(path), { method: "HEAD", redirect: "manual" }).catch(() => {});
    if (firstAnswer?.type === "opaqueredirect") {
      const advice = "You may have to sign in; otherwise the host must send the file itself.";
      return fault(`The host redirects ${nameOf(path)} to an address that does not deliver it. ${advice}`, { cause });
    }

    // Only a header of the host can put a whole tab into a sandbox.
    if (self.origin === "null" && parent === window && location.protocol !== "file:") {
      const advice = "The host must add allow-same-origin to that sandbox.";
      const sentence = `The host's security policy has a sandbox, in which the page cannot read ${nameOf(path)}.`;
      return fault(`${sentence} ${advice}`, { cause, mayPass: false });
    }

    return (await blockedByPolicy(path, cause)) ?? interrupted(path, firstAnswer, cause);
  }

  /** Returns the fault of a file that has not arrived whole. `response` is undefined if not even its headers have. */
  function interrupted(path, response, cause) {
    const encoding = response?.headers.get("content-encoding");
    const lack = `${nameOf(path)} did not arrive. Please check your connection.`;
    const doubt = encoding ? ` If that works, the host may be wrong to call the file ${encoding}.` : "";
    return fault(lack + doubt, { cause, isUnanswered: !response });
  }

  /** Returns a fault if a security policy has blocked the latest request for a file. */
  async function blockedByPolicy(path, cause) {
    // The browser reports a violation in a later task.
    await new Promise((later) => setTimeout(later));
    const directive = blocked.get(fromPage(path))?.replace("-elem", "");
    const sentence = `The host's security policy blocks ${nameOf(path)}. The host must allow 'self' in ${directive}.`;
    return directive && fault(sentence, { cause, mayPass: false });
  }

  const standIn = (path) =>
    fault(`The host sends a web page in place of ${nameOf(path)}. The file is missing, or you have to sign in.`);

  const stalled = (path) =>
    `The download has stalled: nothing of ${nameOf(path)} has arrived in the last ${STALLED_AFTER / 1000} seconds.`;

  /** Fetches a file of the site, and rejects an answer with an error status. */
  async function fetchFile(path) {
    const response = await fetch(fromPage(path)).catch(async (cause) => Promise.reject(await unanswered(path, cause)));
    if (response.ok) return response;

    const isBusy = response.status >= 500 || response.status === 429;
    const advice = isBusy ? "Please try again in a few minutes." : "It must serve every file of the site.";
    throw fault(`The host answers with status ${response.status} for ${nameOf(path)}. ${advice}`, {
      isMissing: response.status === 404,
    });
  }

  /** Imports a module. Browsers do not tell why an import fails, so a request for the same file finds that out. */
  async function importFile(path) {
    try {
      return await import(fromPage(path));
    } catch (cause) {
      const wrongType = await faultOfType(path, /(java|ecma)script/, ".js files as text/javascript");
      throw wrongType ?? fault(`${nameOf(path)} could not be run: ${cause.message}`, { cause });
    }
  }

  /** Returns the fault of a style sheet that is not in effect. */
  async function faultOfStyles(path) {
    // A policy has blocked the first request before this script could listen.
    const link = Object.assign(document.createElement("link"), { rel: "stylesheet", href: path });
    await new Promise((settled) => document.head.append(Object.assign(link, { onload: settled, onerror: settled })));
    const found = (await blockedByPolicy(path)) ?? (await faultOfType(path, /css/, ".css files as text/css"));
    return (
      found ??
      fault(`${nameOf(path)} has arrived, but is not Watercooler's style sheet. The host must send it unchanged.`)
    );
  }

  /** Returns a fault unless the host sends a file with a fitting type. */
  async function faultOfType(path, fitting, duty) {
    const type = (await fetchFile(path)).headers.get("content-type") ?? "";
    if (type.startsWith("text/html")) return standIn(path);
    const sent = type ? `with the type ${type}` : "without a type";
    return fitting.test(type) ? undefined : fault(`The host sends ${nameOf(path)} ${sent}. It must send ${duty}.`);
  }

  /** Rejects if this page cannot run any WebAssembly. */
  async function checkWebAssembly() {
    if (typeof WebAssembly !== "object") {
      const lack = "Watercooler needs WebAssembly, which this browser does not have or has switched off.";
      throw fault(`${lack} Please try a current Firefox, Chrome, Edge or Safari.`, { mayPass: false });
    }
    await WebAssembly.compile(EMPTY_PROGRAM).catch((cause) => {
      const advice = "The host must allow 'wasm-unsafe-eval' in script-src.";
      throw fault(`The host's security policy forbids WebAssembly. ${advice}`, { cause, mayPass: false });
    });
  }

  /** Compiles a program, while it is downloaded if the response has the right content type. */
  async function compile(response) {
    const isNamed = response.headers.get("content-type") === "application/wasm";
    return isNamed ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
  }

  /** Reads a program to its end, and returns its chunks. */
  async function readProgram(path, response, size, onBytes) {
    const reader = response.body.getReader();
    const read = () => reader.read().catch((cause) => Promise.reject(interrupted(path, response, cause)));
    const chunks = [];
    let received = 0;
    for (let chunk = await read(); !chunk.done; chunk = await read()) {
      if (received === 0 && chunk.value[0] > 0) throw notProgram(path, response);
      chunks.push(chunk.value);
      received += chunk.value.length;
      onBytes(received);
    }

    if (received < size) throw fault(`The host sends only ${received} of the ${size} bytes of ${nameOf(path)}.`);
    return chunks;
  }

  /** Returns the fault of a file that does not begin with a zero byte, as every program does. */
  function notProgram(path, response) {
    if (response.headers.get("content-type")?.startsWith("text/html")) return standIn(path);
    return fault(`What the host sends as ${nameOf(path)} is no WebAssembly program. It must send the file unchanged.`);
  }

  /** Downloads and compiles the program from one file. `unpack` turns that file's response into the program's. */
  async function download(path, size, onBytes, unpack = (response) => response) {
    onBytes(0, path);
    const response = unpack(await fetchFile(path));
    const copy = response.clone();
    const compiled = compile(response);
    // A fault of the download comes first. This prevents a report of an unhandled rejection until then.
    compiled.catch(() => {});

    const chunks = await readProgram(path, copy, size, (bytes) => onBytes(bytes, path));
    const program = await compiled.catch((cause) => {
      const reasons = "Either the file is damaged, or this browser is too old";
      const advice = "please update it, or try a current Firefox, Chrome, Edge or Safari.";
      throw fault(`${nameOf(path)} has arrived, but cannot be compiled. ${reasons}: ${advice}`, { cause });
    });
    return { program, chunks };
  }

  /** Downloads the smaller copy in Brotli if this browser can unpack it, and the program itself after any failure. */
  async function downloadSmaller({ wasm, size, isReleased }, onBytes) {
    // A service worker has the program already, or is fetching it for its own copy of the site.
    if (isReleased && !serviceWorkers()?.controller) {
      try {
        const brotli = new DecompressionStream("brotli");
        const unpack = (response) => new Response(response.body.pipeThrough(brotli), AS_PROGRAM);
        // scripts/site/finish.mjs makes this file.
        return await download(wasm.replace(/\.wasm$/, ".bin"), size, onBytes, unpack);
      } catch {
        // The usual file follows.
      }
    }
    return download(wasm, size, onBytes);
  }

  /** Returns the browser's service workers, unless it has none or a sandbox forbids them. */
  function serviceWorkers() {
    try {
      return navigator.serviceWorker;
    } catch {
      return undefined;
    }
  }

  /**
   * Starts the service worker (static/offline.js), which stores the site. It looks for each file in all caches, so the program that is
   * left there is not downloaded again. It then deletes that cache, like any other without the page.
   */
  async function keepOffline(wasm, chunks) {
    // A page in a frame is not what the visitor came for.
    if (parent !== window || navigator.connection?.saveData || !serviceWorkers()) return;
    if (!(await caches.match(fromPage(wasm)))) {
      const cache = await caches.open(`watercooler ${fromPage("./")} 0`);
      await cache.put(fromPage(wasm), new Response(new Blob(chunks), AS_PROGRAM));
    }
    await serviceWorkers().register(fromPage("offline.js"));
  }

  /**
   * Loads the program and its JavaScript. Rejects with a `Fault`.
   * @param {{js: string, wasm: string, size?: string, isReleased: boolean}} files `size` is that of the program, which a compressed
   *   response does not tell.
   * @param {{onProgress: (share: number) => void, onStall: (sentence: string) => void}} listeners The share is NaN without a size.
   * @returns {Promise<{glue: object, program: WebAssembly.Module, keepOffline: () => void}>}
   */
  async function load(files, { onProgress, onStall }) {
    let stallTimer;
    let isOver = false;
    let hasGlue = false;
    const onBytes = (bytes, path) => {
      // The download goes on after a fault of the other file.
      if (isOver) return;
      onProgress(bytes / files.size);
      clearTimeout(stallTimer);
      stallTimer = setTimeout(() => {
        // With both files here, the browser is still compiling.
        if (!(bytes >= files.size)) onStall(stalled(path));
        else if (!hasGlue) onStall(stalled(files.js));
      }, STALLED_AFTER);
    };

    try {
      await checkWebAssembly();
      const imported = importFile(files.js).finally(() => (hasGlue = true));
      const [glue, { program, chunks }] = await Promise.all([imported, downloadSmaller(files, onBytes)]);
      // Storage can be forbidden or full, and the page works without it.
      return { glue, program, keepOffline: () => files.isReleased && keepOffline(files.wasm, chunks).catch(() => {}) };
    } finally {
      isOver = true;
      clearTimeout(stallTimer);
    }
  }

  window.watercooler = Object.assign(window.watercooler ?? {}, { load, faultOfStyles });
}
