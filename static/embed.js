// Connects an embedded page with the page around it (docs/embed.md): posts what happens in the run, and takes commands.
// static/boot.js loads this script once the app is ready.

"use strict";

{
  const root = document.documentElement;

  /** Returns whether a text is an address. Safari has `URL.canParse` only from version 17. */
  const isAddress = (text) => {
    try {
      return Boolean(new URL(text));
    } catch {
      return false;
    }
  };

  /** The least height that suits a lesson or an experiment, in CSS pixels. */
  const HEIGHT_MIN = 500;
  const parameters = new URLSearchParams(location.search);

  /** The origins that the frame's address allows to give commands. Only these schemes: the origins of all others are the same, "null". */
  const hosts = parameters
    .getAll("host")
    .filter((host) => /^https?:/.test(host) && isAddress(host))
    .map((host) => new URL(host).origin);

  /** Posts an event. Anyone may read it: it says nothing about the user. */
  const post = (watercooler, about) => parent.postMessage({ watercooler, ...about }, "*");

  let isFinished = false;
  const postMoment = () => {
    const moment = JSON.parse(root.dataset.moment);
    post("moment", moment);
    if (moment.agreement === 1 && !isFinished) post("finished", moment);
    isFinished = moment.agreement === 1;
  };

  let width;
  /** Posts the height that suits the frame's width. It depends on the width alone, so that a host can follow it without a loop. */
  const postSize = () => {
    if (innerWidth === width) return;
    width = innerWidth;
    // Only the playground has a stage, with a caption above it and controls below.
    const stage = document.querySelector(".stage");
    const height = stage ? innerHeight - stage.clientHeight + width * 0.6 : Math.max(HEIGHT_MIN, width * 0.7);
    post("resize", { width, height: Math.round(height) });
  };

  /** Leaves the keys of a presentation clicker to the slides around the frame, which get no keys once the frame has the focus. */
  const postRemote = (event) => {
    if (!["PageDown", "PageUp"].includes(event.key)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    post("key", { key: event.key });
    // The next slide needs the keys.
    parent.focus();
  };

  addEventListener("message", ({ data, origin, source }) => {
    if (source !== parent || !hosts.includes(origin) || typeof data?.tell !== "string") return;
    dispatchEvent(new CustomEvent("told", { detail: data.tell }));
  });

  if (parent !== window) {
    post("ready");
    postMoment();
    postSize();
    new MutationObserver(postMoment).observe(root, { attributeFilter: ["data-moment"] });
    addEventListener("resize", postSize);
    if (parameters.get("remote") === "host") addEventListener("keydown", postRemote, { capture: true });
  }
}
