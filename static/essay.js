// Brings the figures of "How gossip works" to life: loads the app's program, which mounts them (src/components/essay.rs).

"use strict";

/** @param {DOMStringMap} files The addresses of the program and of its JavaScript. */
async function startFigures({ js, wasm }) {
  try {
    const glue = await import(new URL(js, document.baseURI).href);
    await glue.default({ module_or_path: new URL(wasm, document.baseURI) });
  } catch {
    for (const note of document.querySelectorAll(".figure-note"))
      note.textContent =
        "This is a still picture, because the simulator could not be loaded. Reload the page to try again.";
  }
}

startFigures(document.currentScript.dataset);
