// A driver for WebKitGTK over WebDriver. It needs a display, such as that of xvfb-run.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { becomes, focusLikeSafari } from "./page.mjs";
import { Tab } from "./tab.mjs";

/** The height of the browser's toolbar in pixels. */
const TOOLBAR = 38;

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

/** Starts a WebKit with a fresh profile and Safari's rule of focus. `page` opens an address in its only tab, `close` ends it. */
export async function launchWebKit() {
  const port = await freePort();
  const env = { ...process.env, NO_AT_BRIDGE: "1" };
  const driver = spawn("WebKitWebDriver", ["--host=127.0.0.1", `--port=${port}`], { env, stdio: "ignore" });
  process.on("exit", () => driver.kill());

  const request = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
    return value;
  };
  await becomes(() => request("GET", "status").then(({ ready }) => ready, String), true);

  const { sessionId } = await request("POST", "session", { capabilities: {} });
  const session = `session/${sessionId}`;
  const post = (path, body) => request("POST", `${session}/${path}`, body);
  await post("window/rect", { width: 1280, height: 720 + TOOLBAR });

  const tab = new Tab({
    evaluate: (expression) => post("execute/sync", { script: `return ${expression}`, args: [] }),
    act: (source) => post("actions", { actions: [source] }),
    screenshot: () => request("GET", `${session}/screenshot`),
  });
  return {
    page: async (url) => {
      await post("url", { url: "about:blank" });
      await post("url", { url });
      await tab.evaluate(focusLikeSafari);
      return tab;
    },
    close: () => request("DELETE", session).finally(() => driver.kill()),
  };
}
