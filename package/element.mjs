// The element <water-cooler>: Watercooler in a frame, which the browser loads once it is about to be seen.

/** The attributes that become parameters of the frame's address (docs/embed.md). */
const PARAMETERS = ["view", "controls", "lesson", "theme", "autoplay", "remote"];
/** This module's URL. Under a name, bundlers do not take the site's folder for a file to bundle. In some bundles it is undefined. */
const MODULE_URL = import.meta.url;

/** Returns the URL of the site beside this package's files. */
function defaultSite() {
  // webpack puts the path of the source file there, which a page from a server cannot read.
  if (!MODULE_URL || (MODULE_URL.startsWith("file:") && location.protocol !== "file:")) {
    throw new Error('A bundle does not know where the site is. Name it: <water-cooler src="/watercooler/">.');
  }
  return new URL("../dist/", MODULE_URL);
}

class WaterCooler extends HTMLElement {
  static observedAttributes = ["src", "scenario", ...PARAMETERS];

  #frame;
  #isReady = false;
  #told = [];
  #onMessage = ({ data, source }) => {
    if (!this.#frame || source !== this.#frame.contentWindow || typeof data?.watercooler !== "string") return;
    const { watercooler, ...detail } = data;
    if (watercooler === "ready") {
      this.#isReady = true;
      for (const commands of this.#told.splice(0)) this.tell(commands);
    }
    if (watercooler === "resize" && !this.style.height) this.#frame.style.height = `${detail.height}px`;
    this.dispatchEvent(new CustomEvent(watercooler, { detail }));
  };

  /** Gives commands, like `heal`; before the frame is ready they wait. */
  tell(commands) {
    if (this.#isReady) this.#frame.contentWindow.postMessage({ tell: commands }, new URL(this.#frame.src).origin);
    else this.#told.push(commands);
  }

  connectedCallback() {
    if (!this.style.display) this.style.display = "block";
    addEventListener("message", this.#onMessage);
    this.#load();
  }

  disconnectedCallback() {
    removeEventListener("message", this.#onMessage);
    this.#unload();
  }

  attributeChangedCallback() {
    if (this.#frame) this.#load();
  }

  #unload() {
    this.#frame?.remove();
    this.#frame = undefined;
    this.#isReady = false;
  }

  #load() {
    this.#unload();
    const address = new URL(this.getAttribute("src") ?? defaultSite(), document.baseURI);
    address.searchParams.set("embed", "1");
    address.searchParams.set("host", location.origin);
    for (const name of PARAMETERS)
      if (this.hasAttribute(name)) address.searchParams.set(name, this.getAttribute(name) || "1");
    if (this.hasAttribute("scenario")) address.hash = encodeURIComponent(this.getAttribute("scenario"));
    this.#frame = Object.assign(document.createElement("iframe"), {
      loading: "lazy",
      src: address.href,
      title: this.title || "Watercooler",
    });
    Object.assign(this.#frame.style, { border: "0", width: "100%", height: this.style.height ? "100%" : "500px" });
    this.append(this.#frame);
  }
}

customElements.define("water-cooler", WaterCooler);
