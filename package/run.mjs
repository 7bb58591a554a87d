// Runs scenarios from JavaScript: in a web worker in browsers, on the same thread in Node.js.

const SITE = new URL("../dist/", import.meta.url);
const isNode = typeof process === "object" && Boolean(process.versions?.node);

/** Reads a file of the built site. */
async function read(url) {
  if (isNode) return (await import("node:fs/promises")).readFile(url);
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

let started;
/** Starts the program; returns a function that sends it a message and returns the reply, and one that ends it. */
async function start(site) {
  if (isNode) {
    started ??= findParts(site).then(async ({ worker, ...program }) => (await import(worker)).start(program));
    return { ask: await started, end() {} };
  }
  const { worker: script, ...program } = await findParts(site);
  const worker = startWorker(script);
  worker.postMessage(program);
  const ask = (message) =>
    new Promise((reply, fail) => {
      worker.onmessage = ({ data }) => reply(data);
      worker.onerror = ({ message: why }) => fail(new Error(why || "Watercooler's worker could not be started."));
      worker.postMessage(message);
    });
  return { ask, end: () => worker.terminate() };
}

/** Returns the URL of the site's folder. `site` may be relative to the page, or in Node.js to the working directory. */
async function folderUrl(site) {
  const base = isNode ? (await import("node:url")).pathToFileURL(`${process.cwd()}/`) : location.href;
  const url = new URL(site, base);
  // Without the last slash, the site's files would be sought beside the folder.
  if (!url.pathname.endsWith("/") && !url.pathname.endsWith(".html")) url.pathname += "/";
  return url;
}

/** Carries out commands, and returns the numbers of the run. Rejects with the line and the reason if a command fails. */
export async function run(commands, { site = SITE } = {}) {
  const { ask, end } = await start(await folderUrl(site));
  try {
    await ask(`run\n${commands}`);
    const { error, ...summary } = JSON.parse(await ask(0));
    if (error) throw new Error(error);
    return summary;
  } finally {
    end();
  }
}
