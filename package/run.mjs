// Runs scenarios from JavaScript: in a web worker in browsers, on the same thread in Node.js.

/** This module's URL. Under a name, bundlers do not take the site's folder for a file to bundle. In some bundles it is undefined. */
const MODULE_URL = import.meta.url;
const isNode = typeof process === "object" && Boolean(process.versions?.node);

/** Imports a module that bundlers must leave alone: one of Node.js, or a script of the site. */
const importUnbundled = (name) => import(/* webpackIgnore: true */ /* @vite-ignore */ name);

/** Reads a file of the built site. */
async function read(url) {
  if (isNode) return (await importUnbundled("node:fs/promises")).readFile(url);
  const response = await fetch(url).catch((cause) => {
    const isElsewhere = url.origin !== location.origin;
    const advice = isElsewhere ? " A site on another origin must send the header Access-Control-Allow-Origin." : "";
    throw new Error(`${url} could not be read.${advice}`, { cause });
  });
  if (!response.ok) throw new Error(`${response.status} for ${url}`);
  return new Uint8Array(await response.arrayBuffer());
}

/** Returns the addresses of the site's scripts, and its compiled program (static/worker.js). The page names these files. */
async function parts(site) {
  const page = new TextDecoder().decode(await read(new URL("index.html", site)));
  const address = (name) => {
    const [, path] = page.match(` data-${name}="([^"]+)"`) ?? [];
    return path && new URL(path, site).href;
  };
  // The server of an app often answers every path with the app's page.
  if (!address("wasm")) throw new Error(`${site} has another page, and not Watercooler's site.`);
  const program = await WebAssembly.compile(await read(new URL(address("wasm"))));
  return { worker: address("worker"), js: address("js"), program };
}

/** Returns the parts of the site in a folder, or around a file such as `worker.js`. A folder with such a name comes first. */
async function findParts(folder) {
  try {
    return await parts(folder);
  } catch (error) {
    const mayBeFile = /\.[a-z]\w*\/$/.test(folder.pathname);
    if (!mayBeFile) throw error;
    return parts(new URL("..", folder));
  }
}

/** Starts a worker. Browsers refuse a script from another origin, but let a local one import it. */
function startWorker(script) {
  if (new URL(script).origin === location.origin) return new Worker(script, { type: "module" });
  const importer = URL.createObjectURL(new Blob([`import ${JSON.stringify(script)};`], { type: "text/javascript" }));
  const worker = new Worker(importer, { type: "module" });
  worker.addEventListener("message", () => URL.revokeObjectURL(importer), { once: true });
  return worker;
}

/** Runs an order in a worker of its own, and returns the reply. */
async function runInWorker(site, order) {
  const { worker: script, ...program } = await findParts(site);
  const worker = startWorker(script);
  worker.postMessage(program);
  const ask = (message) =>
    new Promise((reply, fail) => {
      worker.onmessage = ({ data }) => reply(data);
      worker.onerror = ({ message: why }) => fail(new Error(why || "Watercooler's worker could not be started."));
      worker.postMessage(message);
    });
  try {
    await ask(order);
    return await ask(0);
  } finally {
    worker.terminate();
  }
}

/** The programs on this thread, by the URL of their site. */
const programs = new Map();

/** Starts the program of a site on this thread. Returns a function that takes a message and returns the reply. */
async function startHere(site) {
  try {
    const { worker, ...program } = await findParts(site);
    return await (await importUnbundled(worker)).start(program);
  } catch (error) {
    // The site may be there at the next call.
    programs.delete(site.href);
    throw error;
  }
}

/** Runs an order on this thread, and returns the reply. */
async function runHere(site, order) {
  if (!programs.has(site.href)) programs.set(site.href, startHere(site));
  const ask = await programs.get(site.href);
  // The program holds one order. An `await` between these two lines would let another call replace it.
  ask(order);
  return ask(0);
}

/** Returns the URL of the site beside this package's files. */
function defaultSite() {
  // webpack puts the path of the source file there, which a browser cannot read.
  if (!MODULE_URL || (!isNode && MODULE_URL.startsWith("file:"))) {
    throw new Error('A bundle does not know where the site is. Pass it: run(commands, { site: "/watercooler/" }).');
  }
  return new URL("../dist/", MODULE_URL);
}

/** Returns the URL of the site's folder. `site` may be relative to the page, or in Node.js to the working directory. */
async function folderUrl(site) {
  const base = isNode ? (await importUnbundled("node:url")).pathToFileURL(`${process.cwd()}/`) : location.href;
  const url = new URL(site.href ?? site, base);
  // Without the last slash, the site's files would be sought beside the folder.
  if (!url.pathname.endsWith("/") && !url.pathname.endsWith(".html")) url.pathname += "/";
  return url;
}

/** Carries out commands, and returns the numbers of the run. Rejects with the line and the reason if a command fails. */
export async function run(commands, { site = defaultSite() } = {}) {
  const reply = await (isNode ? runHere : runInWorker)(await folderUrl(site), `run\n${commands}`);
  const { error, ...summary } = JSON.parse(reply);
  if (error) throw new Error(error);
  return summary;
}
