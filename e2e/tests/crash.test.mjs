// The dialog after a crash. The crashes are real: the app runs out of memory or panics.

import assert from "node:assert/strict";
import { axe, shot, test } from "../support/harness.mjs";
import { linesOf } from "../support/links.mjs";
import { becomes, button, clock, eventually, must, open, openBar, run, runs } from "../support/page.mjs";

/** The problems that a crash causes on the console. */
const STOPS = {
  allow: [/favicon.*ERR_ABORTED|RuntimeError|unreachable|Watercooler has stopped|no room|recursive use|already/i],
};

const dialog = (page) => page.getByRole("alertdialog", { name: "Watercooler has stopped" });
const press = (page, name) => dialog(page).getByRole("button", { name, exact: true }).click();
const runLink = (page) => dialog(page).getByRole("link").getAttribute("href");
const report = (page) => dialog(page).locator("textarea").inputValue();

/** Makes the browser refuse new elements, so that Yew panics. */
const breakDown = (page) =>
  page.evaluate(() => {
    const refuse = () => {
      throw new Error("no room");
    };
    const app = document.getElementById("app");
    for (const how of ["insertBefore", "appendChild"]) {
      const real = Node.prototype[how];
      Node.prototype[how] = function (...all) {
        return app.contains(this) ? refuse() : real.apply(this, all);
      };
    }
  });

/** Causes a panic. */
async function stop(page) {
  await openBar(page);
  await breakDown(page);
  await page.locator("#command-input").fill("new 1");
  await page.locator("#command-input").press("Enter");
  await dialog(page).waitFor();
}

/** Returns the link that a crash would offer. */
const handedOver = (page) => page.evaluate(() => window.watercooler.link);

test("stopped: a panic is reported, its link restores the run, and after a second one the page starts clean", async ({
  newPage,
}) => {
  const page = await open(newPage, { allow: [...STOPS.allow, /of somebody else's/] });
  // Errors of other scripts, such as browser extensions, do not stop the page.
  await page.evaluate(
    () =>
      new Promise((done) => {
        queueMicrotask(() => {
          throw new Error("of somebody else's");
        });
        Promise.reject(new Error("of somebody else's"));
        setTimeout(done);
      }),
  );
  await run(page, "9s");
  assert.equal(await dialog(page).count(), 0);
  await must(page, "freeze grace");
  const link = await eventually(async () => {
    const link = await handedOver(page);
    assert.match(linesOf(link).join("\n"), /freeze/);
    return link;
  });
  await stop(page);
  assert.match(await dialog(page).innerText(), /You have found a bug in Watercooler\. Please reload the page\./);
  assert.doesNotMatch(await dialog(page).innerText(), /second time/);
  assert.ok((await runLink(page)).endsWith(`#${link}`));
  assert.match(
    await report(page),
    /panicked at [\s\S]*\.rs:\d+[\s\S]*memory: \d+ MB[\s\S]*browser: Mozilla[\s\S]*run: http/,
  );
  await press(page, "Reload with this run");
  await page.locator("#app > .app").waitFor();
  await becomes(() => clock(page), "9.000 s");
  await becomes(() => page.locator(".card.frozen").count(), 1);
  assert.equal(await dialog(page).count(), 0);

  await stop(page);
  assert.match(await dialog(page).innerText(), /This is the second time in a row, so the next start will be clean\./);
  assert.match(await runLink(page), /#w3\./, "the run is not lost");
  await page.reload();
  await page.locator("#app > .app").waitFor();
  await becomes(() => clock(page), "0.000 s");
  assert.equal(new URL(page.url()).hash, "");
  assert.equal(await page.getByRole("button", { name: /^Go on with/ }).count(), 0);
  await runs(page);
  await page.getByRole("button", { name: /^Bring back First rumor, 9\.0 s/ }).waitFor();
  // After the clean start, the count of crashes begins again.
  await stop(page);
  assert.doesNotMatch(await dialog(page).innerText(), /second time/);
});

test("stopped: running out of memory is reported as such", async ({ newPage }) => {
  const page = await open(newPage, {
    ...STOPS,
    init: () => {
      const real = WebAssembly.instantiate;
      WebAssembly.instantiate = async (...all) => {
        const made = await real.apply(WebAssembly, all);
        window.memory_ = (made.instance ?? made).exports.memory;
        return made;
      };
    },
  });
  await run(page, "3s");
  await page.evaluate(() => {
    for (let pages = 65_536; pages >= 1;) {
      try {
        window.memory_.grow(pages);
      } catch {
        pages = Math.floor(pages / 2);
      }
    }
  });
  await page.locator("#command-input").fill("new 4000");
  await page.locator("#command-input").press("Enter");
  await dialog(page).waitFor();
  assert.match(await dialog(page).innerText(), /The run needs more memory than the browser gives to a page\./);
  assert.match(await report(page), /memory: \d{4} MB/);
  await press(page, "Reload clean");
  await page.locator("#app > .app").waitFor();
  await becomes(() => clock(page), "0.000 s");
  assert.equal(new URL(page.url()).hash, "");
  assert.equal(await page.getByRole("button", { name: /^Go on with/ }).count(), 0);
});

test("stopped: an exception thrown through the app is reported", async ({ newPage }) => {
  const page = await open(newPage, STOPS);
  await page.evaluate(() => {
    performance.now = () => {
      throw new Error("no room for a clock");
    };
  });
  // Dispatch the event directly. Moving the pointer to the button would already cause the exception.
  await button(page, "Start").dispatchEvent("click");
  await dialog(page).waitFor();
  assert.match(await report(page), /no room for a clock/);
});

test("stopped: the dialog is accessible on a phone", async ({ newPage }) => {
  const [width, height] = [390, 844];
  const page = await open(newPage, {
    ...STOPS,
    viewport: { width, height },
    permissions: ["clipboard-read", "clipboard-write"],
  });
  await run(page, "9s");
  await stop(page);
  const focused = () =>
    page.evaluate(() => [
      document.activeElement.textContent || document.activeElement.ariaLabel,
      document.activeElement.closest("dialog.stopped") !== null,
    ]);
  await becomes(focused, ["Watercooler has stopped", true], "the focus is in the dialog");
  // Not with `press`, whose wait counts as an action of the user and lets the page refuse to close once more.
  const browser = await page.context().newCDPSession(page);
  for (const type of ["rawKeyDown", "keyUp", "rawKeyDown", "keyUp"]) {
    await browser.send("Input.dispatchKeyEvent", { type, key: "Escape", windowsVirtualKeyCode: 27 });
  }
  assert.ok(await dialog(page).isVisible(), "Escape does not close the dialog");
  for (const name of ["this link", "Reload with this run", "Reload clean", "Copy report"]) {
    await page.keyboard.press("Tab");
    await becomes(focused, [name, true]);
  }
  await page.keyboard.press("Enter");
  await becomes(() => dialog(page).getByRole("status").innerText(), "Copied.");
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), await report(page));
  for (const theme of ["light", "dark"]) {
    await page.locator("html").evaluate((root, name) => root.setAttribute("data-theme", name), theme);
    assert.deepEqual((await axe(page)).violations, [], theme);
    assert.ok(
      await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth),
      "nothing is wider than the window",
    );
    const box = await dialog(page).boundingBox();
    assert.ok(
      box.x >= 0 && box.x + box.width <= width && box.y >= 0 && box.y + box.height <= height,
      JSON.stringify(box),
    );
    await shot(page, `stopped-${theme}`);
  }
});
