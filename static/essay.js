// Brings the figures of "How gossip works" to life: loads the app's program, which mounts them (src/components/essay.rs).

"use strict";

/** Shows a text below each still. */
function showNote(text) {
  for (const note of document.querySelectorAll(".figure-note")) if (note.textContent !== text) note.textContent = text;
}

/**
 * Says why the figures cannot start.
 * @param {Error & { isUnanswered?: boolean }} fault
 * @returns {string}
 */
function reasonFor(fault) {
  if (!window.watercooler) return "The simulator's loader is missing.";
  if (fault.isUnanswered && location.protocol === "file:") return "To move, it needs a web server, and not a file.";
  if (fault.isUnanswered && self.origin === "null") return "This frame is sandboxed; open the page on its own.";
  return fault.message;
}

/** @param {DOMStringMap} files The addresses of the program and of its JavaScript, its size, and whether the site is released. */
async function startFigures({ js, wasm, size, released }) {
  const onProgress = (share) => showNote(`Loading the simulator${share > 0 ? `: ${Math.floor(share * 100)}%` : "…"}`);
  try {
    const files = { js, wasm, size, isReleased: released !== undefined };
    const { glue, program, keepOffline } = await window.watercooler.load(files, { onProgress, onStall: showNote });
    await glue.default({ module_or_path: program });
    keepOffline();
  } catch (fault) {
    console.error(fault);
    const reason = reasonFor(fault);
    const isUpdatePossible = fault.isMissing || !window.watercooler;
    showNote(
      `This is a still picture. ${reason}${isUpdatePossible ? " If the site has just been updated, reload the page." : ""}`,
    );
  }
}

startFigures(document.currentScript.dataset);
