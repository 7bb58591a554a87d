// Runs scripts as a node would, for `make test-idioms`.
// Reads a JSON list of scripts. Writes for each its `this.result` and the lines that it printed, or null if it failed.

import { readFileSync } from "node:fs";
import { format } from "node:util";
import { createContext, runInContext } from "node:vm";

/** The node is the global object, so that a function sees it as `this` however it is called. */
const node = createContext();

/** @param {string} source */
function run(source) {
  const printed = [];
  const log = (...values) => void printed.push(format(...values));
  Object.assign(node, { port: "8001", peers: ["8003", "8002"], books: { 8001: 1, 8002: 2 }, now: () => 0, console: { log } });
  try {
    runInContext(`${source}\nthis.on_timer();`, node);
    return JSON.parse(JSON.stringify([node.result, printed], (_key, value) => value ?? null));
  } catch {
    return null;
  }
}

process.stdout.write(JSON.stringify(JSON.parse(readFileSync(0, "utf8")).map(run)));
