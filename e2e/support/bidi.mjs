// A driver for the released Firefox over WebDriver BiDi, with real pointer and key events. Playwright only drives its own build of
// Firefox.

import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { WebSocket } from "ws";
import { Tab } from "./tab.mjs";

/** Preferences that prevent network requests and the question about the default browser. */
const PREFERENCES = {
  // A driven Firefox would otherwise not slow the timers of a hidden tab down.
  "dom.min_background_timeout_value": 1000,
  "dom.min_background_timeout_value_without_budget_throttling": 1000,
  "dom.timeout.enable_budget_timer_throttling": true,
  "app.normandy.enabled": false,
  "app.update.disabledForTesting": true,
  "browser.safebrowsing.downloads.remote.enabled": false,
  "browser.safebrowsing.malware.enabled": false,
  "browser.safebrowsing.phishing.enabled": false,
  "browser.shell.checkDefaultBrowser": false,
  "datareporting.policy.dataSubmissionEnabled": false,
  "extensions.getAddons.cache.enabled": false,
  "extensions.update.enabled": false,
  "network.captive-portal-service.enabled": false,
  "network.connectivity-service.enabled": false,
  "services.settings.server": "data:,",
  "toolkit.telemetry.reportingpolicy.firstRun": false,
};

/** Starts a Firefox with a fresh profile; `page` opens a tab, `close` ends it. */
export async function launchFirefox() {
  const profile = mkdtempSync(join(tmpdir(), "firefox-"));
  writeFileSync(
    join(profile, "user.js"),
    Object.entries(PREFERENCES)
      .map(([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});\n`)
      .join(""),
  );
  const browser = spawn(
    process.env.WATERCOOLER_FIREFOX ?? "firefox-esr",
    ["--headless", "--no-remote", "--remote-debugging-port", "0", "--profile", profile, "about:blank"],
    { stdio: ["ignore", "ignore", "pipe"] },
  );
  const address = await new Promise((found, failed) => {
    let said = "";
    browser.stderr.on("data", (text) => {
      said += text;
      const at = /WebDriver BiDi listening on (ws:\S+)/.exec(said);
      if (at) found(at[1]);
    });
    browser.on("error", failed);
    browser.on("exit", (code) => failed(new Error(`Firefox ended with ${code}:\n${said}`)));
  });

  const socket = new WebSocket(`${address}/session`, { perMessageDeflate: false });
  await new Promise((open, failed) => socket.on("open", open).on("error", failed));
  const asked = new Map();
  const heard = [];
  socket.on("message", (data) => {
    const message = JSON.parse(data);
    if (message.type === "event") return heard.forEach((listen) => listen(message));
    const { done, failed } = asked.get(message.id);
    asked.delete(message.id);
    if (message.type === "success") done(message.result);
    else failed(new Error(`${message.error}: ${message.message}`));
  });
  let count = 0;
  const send = (method, params = {}) =>
    new Promise((done, failed) => {
      asked.set(++count, { done, failed });
      socket.send(JSON.stringify({ id: count, method, params }));
    });
  await send("session.new", { capabilities: {} });
  await send("session.subscribe", { events: ["log.entryAdded"] });

  return {
    page: async (url) => {
      const { context } = await send("browsingContext.create", { type: "tab" });
      await send("browsingContext.setViewport", { context, viewport: { width: 1280, height: 720 } });
      const page = new Tab({
        evaluate: async (expression) => {
          const { result, exceptionDetails } = await send("script.evaluate", {
            expression,
            target: { context },
            awaitPromise: true,
          });
          if (exceptionDetails) throw new Error(exceptionDetails.text);
          return result.value;
        },
        act: (source) => send("input.performActions", { context, actions: [source] }),
        screenshot: async () => (await send("browsingContext.captureScreenshot", { context })).data,
      });
      heard.push(({ method, params }) => {
        if (
          method === "log.entryAdded" &&
          params.source.context === context &&
          ["warn", "error"].includes(params.level)
        )
          page.problems.push(params.text);
      });
      await send("browsingContext.navigate", { context, url, wait: "complete" });
      return page;
    },
    close: async () => {
      const gone = new Promise((ended) => browser.once("exit", ended));
      await send("browser.close").catch(() => browser.kill());
      await gone;
      socket.close();
      rmSync(profile, { recursive: true, force: true });
    },
  };
}
