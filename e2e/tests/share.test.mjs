// Links, the address, copying, files, and runs stored in the browser.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "../support/harness.mjs";
import { link, linesOf, linkOf } from "../support/links.mjs";
import {
  badge,
  becomes,
  button,
  caption,
  card,
  choose,
  clock,
  commands,
  echo,
  eventually,
  fingerprint,
  isPlaying,
  milliseconds,
  must,
  numbers,
  open,
  run,
  runName,
  seek,
  speed,
  step,
  tab,
  unfold,
} from "../support/page.mjs";

const GOOD = link("first-rumor", 4, "5s", 8002, ["2s freeze grace"]);
const CLIPBOARD = { permissions: ["clipboard-read", "clipboard-write"] };

/** Opens the Share dialog with an extent of the run; returns the link. */
async function share(page, much) {
  const dialog = page.getByRole("dialog", { name: "Share" });
  if ((await dialog.count()) === 0) await button(page, "Share").click();
  await dialog.waitFor();
  await unfold(dialog);
  await dialog.getByRole("button", { name: much, exact: true }).click();
  await becomes(() => dialog.getByRole("button", { name: much, exact: true }).getAttribute("aria-pressed"), "true");
  return page.getByLabel("Link", { exact: true }).inputValue();
}

const selected = (page) => page.locator(".card.selected .card-name").getAttribute("title");
/** Returns the part of an address that `newPage` takes as its path. */
const path = (site, address) => {
  assert.ok(address.startsWith(site.url), address);
  return address.slice(site.url.length);
};

test("share: a link to a moment of a forked run opens that moment", async ({ newPage, site }) => {
  const page = await open(newPage, CLIPBOARD);
  await run(page, "30s");
  const otherwise = await fingerprint(page);
  await seek(page, 200);
  await becomes(async () => [await badge(page), await clock(page)], ["REPLAY", "6.000 s"]);
  await card(page, "grace").locator(".card-name").click();
  await button(page, "Freeze grace").click();
  await becomes(() => runName(page), "run B");
  await becomes(() => page.locator(".card.frozen").count(), 1);
  await step(page, "Step one round");
  await becomes(() => clock(page), "12.000 s");
  await step(page, "Step one event");
  await becomes(async () => (await clock(page)) === "12.000 s", false);
  const sent = {
    at: await clock(page),
    print: await fingerprint(page),
    numbers: await numbers(page),
    commands: await commands(page),
  };
  assert.notEqual(sent.print, otherwise);

  await share(page, "This moment");
  // A scannable code: dark on light, modules of at least three pixels, and a margin of four modules.
  const code = page.getByRole("img", { name: "The link as a QR code" });
  const [, , size] = (await code.getAttribute("viewBox")).split(" ");
  assert.ok((await code.boundingBox()).width / Number(size) >= 3);
  assert.deepEqual(
    await code.locator("rect, path").evaluateAll((all) => all.map((one) => getComputedStyle(one).fill)),
    ["rgb(255, 255, 255)", "rgb(0, 0, 0)"],
  );
  await button(page, "Copy link").click();
  await becomes(() => page.locator(".copied").innerText(), "Copied.");
  const address = await page.evaluate(() => navigator.clipboard.readText());
  assert.equal(address, await page.getByLabel("Link", { exact: true }).inputValue());

  const other = await open(newPage, { path: path(site, address) });
  await becomes(() => clock(other), sent.at);
  assert.equal(await isPlaying(other), false);
  assert.equal(await badge(other), "LIVE");
  assert.match(await selected(other), /^grace :8002, frozen/);
  await becomes(() => echo(other), "opened the link: First rumor");
  assert.deepEqual(
    {
      at: await clock(other),
      print: await fingerprint(other),
      numbers: await numbers(other),
      commands: await commands(other),
    },
    sent,
  );
});

/** The number of modules along a side of a QR code of version 5. */
const QR_SIZE = 37;
/** The eight masks of a QR code: each returns whether it inverts a module. */
const QR_MASKS = [
  (x, y) => (x + y) % 2 === 0,
  (x, y) => y % 2 === 0,
  (x) => x % 3 === 0,
  (x, y) => (x + y) % 3 === 0,
  (x, y) => (Math.floor(x / 3) + Math.floor(y / 2)) % 2 === 0,
  (x, y) => ((x * y) % 2) + ((x * y) % 3) === 0,
  (x, y) => (((x * y) % 2) + ((x * y) % 3)) % 2 === 0,
  (x, y) => (((x + y) % 2) + ((x * y) % 3)) % 2 === 0,
];

/**
 * Returns the text of a QR code, given the path of its dark modules. It reads only version 5 at level L, which is that of 85 to
 * 106 bytes and has a single block of data. It corrects no errors, so one wrong module of the text changes the result.
 */
function readQrCode(path) {
  const dark = new Set(path.match(/M\d+ \d+h1v1h-1z/g));
  const bit = (x, y) => Number(dark.has(`M${x} ${y}h1v1h-1z`));
  const mask = QR_MASKS[((bit(2, 8) << 2) | (bit(3, 8) << 1) | bit(4, 8)) ^ 0b101];
  const far = QR_SIZE - 8;
  const isCorner = (x, y) => (x < 9 && (y < 9 || y >= far)) || (x >= far && y < 9);
  const isAlignment = (x, y) => Math.abs(x - 30) <= 2 && Math.abs(y - 30) <= 2;

  // The data runs up and down in pairs of columns, from the right. Row 6 and column 6 are the timing patterns.
  const columns = Array.from({ length: QR_SIZE }, (_, x) => x)
    .filter((x) => x !== 6)
    .toReversed();
  let bits = "";
  for (let pair = 0; pair < columns.length / 2; pair += 1) {
    for (let row = 0; row < QR_SIZE; row += 1) {
      const y = pair % 2 === 0 ? QR_SIZE - 1 - row : row;
      for (const x of columns.slice(2 * pair, 2 * pair + 2))
        if (y !== 6 && !isCorner(x, y) && !isAlignment(x, y)) bits += bit(x, y) ^ mask(x, y);
    }
  }
  // Four bits name the mode, and a byte has the length.
  const [length, ...bytes] = bits
    .slice(4)
    .match(/.{8}/g)
    .map((byte) => Number.parseInt(byte, 2));
  return Buffer.from(bytes.slice(0, length)).toString();
}

test("share: the QR code has the link, unless the link is too long for one", async ({ newPage }) => {
  const page = await open(newPage);
  const address = await share(page, "This moment");
  assert.ok(address.length >= 85 && address.length <= 106, `readQrCode cannot read ${address.length} bytes`);
  assert.deepEqual(await page.locator("dialog [aria-pressed=true]").allInnerTexts(), ["This moment"]);
  const code = page.getByRole("img", { name: "The link as a QR code" });
  assert.equal(await code.getAttribute("viewBox"), `-4 -4 ${QR_SIZE + 8} ${QR_SIZE + 8}`, "a margin of four modules");
  assert.equal(readQrCode(await code.locator(".qr-dark").getAttribute("d")), address);
  await button(page, "Close").click();

  // A QR code has at most 2,953 bytes.
  await must(page, Array.from({ length: 14 }, (_, n) => `book ada "${n} ${"x".repeat(180)}"`).join("; "));
  assert.ok((await share(page, "This moment")).length > 2953);
  await page.getByText("The link is too long for a QR code. Send the file instead.").waitFor();
  assert.equal(await code.count(), 0);
});

test("share: text from strangers is never markup", async ({ newPage }) => {
  const evil = '<img src=x onerror="window.pwned=1"><script>window.pwned=2</script>';
  const address = link("first-rumor", 4, "9s", "-", [`0s book ada ${JSON.stringify(evil)}`]);
  const page = await open(newPage, { path: `#${address}`, viewport: { width: 1280, height: 800 } });
  await becomes(() => clock(page), "9.000 s");
  assert.ok((await card(page, "ada").innerText()).includes("<img src=x"));
  await card(page, "grace").locator(".card-name").click();
  for (const name of ["Log", "Send", "Run"]) await tab(page, name);
  assert.ok((await commands(page))[0].includes("<img src=x"));
  await button(page, "Share").click();
  // The name and the title of a file are untrusted as well.
  await button(page, "Close").click();
  await drop(
    page,
    '"><b>a run.txt',
    `# "><script>window.pwned=3</script> & co\n#\n# <b>bold</b>\n\nnew ada\nnew grace\n`,
  );
  await becomes(() => echo(page), /^opened "><b>a run\.txt: /);
  await button(page, "Share").click();
  const frame = await page.getByLabel("Embed code").inputValue();
  const read = await page.evaluate((text) => {
    const body = new DOMParser().parseFromString(text, "text/html").body;
    return [body.childNodes.length, body.firstChild.localName, body.firstChild.title];
  }, frame);
  assert.deepEqual(read, [1, "iframe", '"><script>window.pwned=3</script> & co in Watercooler']);
  await button(page, "Close").click();
  await tab(page, "Run");
  await becomes(() => page.locator("#panel h2").innerText(), '"><script>window.pwned=3</script> & co');
  assert.equal(await page.evaluate(() => window.pwned), undefined);
  assert.equal(await page.locator("#app img, #app script, #panel b").count(), 0);
});

// ---- The address ----

/** Records every change that the page makes to its address. */
function countWrites() {
  window.writes = [];
  const write = history.replaceState;
  history.replaceState = function (...all) {
    if (all[2] !== undefined) window.writes.push(String(all[2]));
    return write.apply(this, all);
  };
}

const writes = (page) => page.evaluate(() => window.writes);

test("share: the address is updated at rest, and never while time passes", async ({ newPage }) => {
  const page = await open(newPage, { init: countWrites });
  await speed(page, "16x");
  await button(page, "Start").click();
  await eventually(async () => assert.ok((await milliseconds(page)) > 40_000));
  assert.deepEqual(await writes(page), [], "the address is not written during playback");
  await button(page, "Pause").click();
  await eventually(async () => assert.equal((await writes(page)).length, 1));
  // Forty steps back, faster than anybody can press the key.
  const end = await clock(page);
  await page.evaluate(() => {
    for (let step = 0; step < 40; step += 1)
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: ",", bubbles: true, cancelable: true }));
  });
  await becomes(async () => (await clock(page)) === end, false);
  await eventually(async () => assert.equal((await writes(page)).length, 2));
  const [address, at] = [new URL(page.url()).hash, await clock(page)];
  const print = await fingerprint(page);
  assert.match(linesOf(address)[2], new RegExp(`^${Math.floor(Number.parseFloat(at))}(\\.\\d+)?s`));
  // A reload keeps the run and the instant.
  await page.reload();
  await becomes(() => echo(page), "opened the link: First rumor");
  await becomes(() => clock(page), at);
  assert.equal(await fingerprint(page), print);
  assert.equal(await isPlaying(page), false);
});

test("share: a run that is playing is stored after a command, and survives a reload at any time", async ({
  newPage,
}) => {
  // The link names the very run that the page begins with.
  const [, start] = /^first-rumor (.*)$/m.exec(
    await readFile(new URL("../../tests/data/scenario-links.txt", import.meta.url), "utf8"),
  );
  const page = await open(newPage, { path: `?autoplay=1#${start}` });
  await becomes(() => isPlaying(page), true);
  await must(page, "new jimmy");
  await becomes(() => linesOf(page.url()).join(), /new jimmy/);
  assert.equal(await isPlaying(page), true);
  // The reload comes before the address has this command.
  await page.locator("#command-input").fill("new zoe");
  const before = await milliseconds(page);
  await Promise.all([
    page.waitForEvent("load"),
    page.evaluate(() => {
      document.getElementById("command-input").form.requestSubmit();
      location.reload();
    }),
  ]);
  await becomes(() => card(page, "zoe").count(), 1);
  assert.equal(await card(page, "jimmy").count(), 1);
  assert.ok((await milliseconds(page)) >= before);
});

test("share: a bad link is reported, and later links open in the same page", async ({ newPage }) => {
  const page = await open(newPage, { path: `#${link('<img src=x onerror="window.pwned=1">', 4)}` });
  await becomes(() => page.locator("#echo.refused").innerText(), /scenario that is not here/);
  assert.match(await caption(page), /; this is First rumor instead\.$/);
  await run(page, "9s");
  assert.equal(await page.evaluate(() => window.pwned), undefined);
  assert.equal(await page.locator("#app img").count(), 0);
  const go = (hash) =>
    page.evaluate((text) => {
      location.hash = text;
    }, hash);
  await go(GOOD);
  await becomes(() => echo(page), /^opened the link: First rumor/);
  await becomes(() => clock(page), "5.000 s");
  assert.match(await selected(page), /^grace :8002, frozen/);
  await go(link("lossy-room", 9));
  await becomes(() => page.locator(".run-seed").innerText(), "seed 9");
  await go("w1.nonsense");
  await becomes(() => page.locator("#echo.refused").innerText(), /cut off/);
  // Go back twice, past the bad link.
  await page.goBack();
  await page.goBack();
  await becomes(() => echo(page), /^opened the link: First rumor/);
  await becomes(() => clock(page), "5.000 s");

  // A link that arrives while the page updates its address is opened as well.
  await page.evaluate(
    async ([name, link]) => {
      document.querySelector(`.transport [aria-label="${name}"]`).click();
      await new Promise(requestAnimationFrame);
      location.hash = link;
      // Before leaving, the page writes its address. At this point it has not noticed the new link yet.
      dispatchEvent(new Event("pagehide"));
    },
    [await page.locator(".transport .step").last().getAttribute("aria-label"), link("lossy-room", 11)],
  );
  await becomes(() => echo(page), /^opened the link: Lossy room/);
  await becomes(() => page.locator(".run-seed").innerText(), "seed 11");
});

// ---- Files ----

async function download(page, label) {
  await share(page, "With my commands");
  const [saved] = await Promise.all([page.waitForEvent("download"), button(page, label).click()]);
  await button(page, "Close").click();
  return { name: saved.suggestedFilename(), text: await readFile(await saved.path(), "utf8") };
}

/** Opens a file with the button and the file chooser. */
async function pick(page, name, content) {
  const [chooser] = await Promise.all([page.waitForEvent("filechooser"), choose(page, "Run", "Open a file…")]);
  await chooser.setFiles({ name, mimeType: "", buffer: Buffer.from(content) });
}

/** Drops a file on the page. */
async function drop(page, name, content) {
  const bytes = [...Buffer.from(content)];
  const data = await page.evaluateHandle(
    ([file, all]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(all)], file));
      return transfer;
    },
    [name, bytes],
  );
  await page.dispatchEvent(".main", "dragover", { dataTransfer: data });
  assert.notEqual(
    await page.locator("html").getAttribute("data-drop"),
    null,
    "the page shows that it accepts the file",
  );
  await page.dispatchEvent(".main", "drop", { dataTransfer: data });
  assert.equal(await page.locator("html").getAttribute("data-drop"), null);
}

test("share: saved recordings and scenarios open as the same run", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "7s");
  await must(page, 'book ada "Solaris"; freeze grace');
  await run(page, "8s");
  const print = await fingerprint(page);
  const recording = await download(page, "Download recording");
  const script = await download(page, "Download scenario");
  assert.match(recording.name, /^first-rumor\b.*\.json$/);
  assert.match(script.name, /^first-rumor\b.*\.txt$/);
  assert.equal(JSON.parse(recording.text).watercooler, 2);
  assert.match(script.text, /^# First rumor\n/);

  for (const [bring, { name, text }] of [
    [pick, recording],
    [drop, script],
  ]) {
    await bring(page, name, text);
    await becomes(() => echo(page), new RegExp(`^opened ${name.replaceAll(".", "\\.")}: `));
    assert.equal(await clock(page), "0.000 s");
    assert.equal(await isPlaying(page), false);
    await run(page, "15s");
    assert.equal(await fingerprint(page), print, `${name} by ${bring.name}`);
  }
});

test("share: dropped graphs are decoded, with notes on changes, up to a maximum size", async ({ newPage }) => {
  const page = await open(newPage, {
    init: () => {
      window.reads = 0;
      for (const how of ["text", "arrayBuffer", "stream"]) {
        const real = Blob.prototype[how];
        Blob.prototype[how] = function (...all) {
          if (this instanceof File) window.reads += 1;
          return real.apply(this, all);
        };
      }
    },
  });
  const graph = (name) => readFile(new URL(`../../tests/data/graphs/${name}`, import.meta.url));
  const notes = () => page.locator(".caption li").allInnerTexts();
  await drop(page, "labels.dot", await graph("labels.dot"));
  await becomes(() => card(page, "Ada_Lovelace").count(), 1);
  assert.match((await notes()).join(), /Ada Lovelace is Ada_Lovelace/);
  await drop(page, "links.csv", Buffer.from("%PDF-1.4"));
  await becomes(() => page.locator("#echo.refused").innerText(), /links\.csv: this is a PDF/);
  assert.equal(await card(page, "Ada_Lovelace").count(), 1, "the current run is unchanged");
  await drop(page, "latin1.csv", await graph("latin1.csv"));
  await becomes(() => card(page, "Ana").count(), 1);
  assert.match((await notes()).join(), /was read as windows-1252/);
  await drop(page, "wide.csv", Buffer.from("\ufeffAda,José\r\n", "utf16le"));
  await becomes(() => card(page, "Ada").count(), 1);
  await becomes(notes, []);
  assert.equal(await card(page, "José").count(), 1);

  // The page checks the size of a file before it reads the file.
  const before = await page.evaluate(() => window.reads);
  const give = (size) =>
    page.evaluate((bytes) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([new Uint8Array(bytes).fill(35)], "huge.txt"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer: transfer, bubbles: true, cancelable: true }));
    }, size);
  await give(4_000_001);
  await becomes(() => page.locator("#echo.refused").innerText(), /^huge\.txt is larger than 4 MB, the limit/);
  assert.equal(await page.evaluate(() => window.reads), before);
  await give(4_000_000);
  await becomes(() => page.evaluate(() => window.reads), before + 1);
});

// ---- Stored runs ----

const KEPT = "watercooler.run";
/** Returns the run that was stored last. */
const kept = (page) =>
  page.evaluate((prefix) => {
    const texts = Object.keys(localStorage)
      .filter((key) => key.startsWith(prefix))
      .map((key) => localStorage.getItem(key));
    const number = (text) => JSON.parse(text).number;
    return texts.length > 1 ? texts.toSorted((a, b) => number(a) - number(b)).at(-1) : (texts[0] ?? null);
  }, KEPT);

// Leaving a page early may abort the download of its icon.
const LEAVING = { allow: [/favicon.*ERR_ABORTED/] };

test("share: the next visit offers to continue the last run", async ({ newPage, site }) => {
  const page = await open(newPage, LEAVING);
  assert.equal(await kept(page), null, "an untouched run is not stored");
  await run(page, "9s");
  await must(page, "freeze grace");
  await run(page, "2s");
  await card(page, "grace").locator(".card-name").click();
  const print = await fingerprint(page);
  await eventually(async () => assert.equal(linesOf(JSON.parse(await kept(page)).link)[3], "8002"));
  await page.goto("about:blank");
  await page.goto(site.url);
  await page.locator("#app > .app").waitFor();
  await becomes(() => isPlaying(page), true);
  assert.equal(await page.locator(".card.frozen").count(), 0, "the stored run is offered, not opened");
  await page.getByRole("button", { name: "Go on with First rumor, 11.0 s" }).click();
  await becomes(() => echo(page), "went on with the last run: First rumor");
  await becomes(() => clock(page), "11.000 s");
  assert.equal(await isPlaying(page), false);
  assert.match(await selected(page), /^grace :8002, frozen/);
  assert.equal(await fingerprint(page), print);
  assert.equal(await page.getByRole("button", { name: /^Go on with/ }).count(), 0);
  // A link takes precedence over the stored run.
  await eventually(async () => assert.ok(await kept(page)));
  await page.goto("about:blank");
  await page.goto(`${site.url}#${GOOD}`);
  await becomes(() => clock(page), "5.000 s");
  assert.equal(await page.getByRole("button", { name: /^Go on with/ }).count(), 0);
});

test("share: the page works without storage, clipboard and history", async ({ newPage }) => {
  const page = await open(newPage, {
    init: () => {
      window.tried = { storage: 0, address: 0 };
      Object.defineProperty(window, "localStorage", {
        get: () => {
          window.tried.storage += 1;
          throw new DOMException("denied", "SecurityError");
        },
      });
      history.replaceState = () => {
        window.tried.address += 1;
        throw new DOMException("denied", "SecurityError");
      };
      Clipboard.prototype.writeText = () => Promise.reject(new DOMException("denied", "NotAllowedError"));
    },
  });
  await run(page, "9s");
  const tried = () => page.evaluate(() => window.tried);
  const before = (await tried()).storage;
  await eventually(async () => assert.ok((await tried()).address > 0 && (await tried()).storage >= before));
  await seek(page, 500);
  await becomes(() => badge(page), "REPLAY");
  await must(page, "freeze grace");
  await eventually(async () => assert.ok((await tried()).address > 1));
  const address = await share(page, "This moment");
  await button(page, "Copy link").click();
  await becomes(() => page.locator(".copied").innerText(), /^This browser does not allow copying/);
  // The link can be selected and copied by hand.
  await page.getByLabel("Link", { exact: true }).focus();
  await page.keyboard.press("Control+a");
  assert.equal(
    await page.evaluate(
      () =>
        getSelection().toString() ||
        document.activeElement.value.slice(document.activeElement.selectionStart, document.activeElement.selectionEnd),
    ),
    address,
  );
  await button(page, "Close").click();
  await run(page, "3s");
});

test("share: no note replaces another while a link opens", async ({ newPage }) => {
  const old = linkOf("-\n1\n2s\n-\n2s\n0s protocol flooding@1 over swim@1\n0s new 3\n1s kill 9999", 2n);
  const page = await open(newPage, { path: `?view=cinema&theme=x#${old}` });
  for (const note of [/version 1 of swim/, /kill 9999 failed/, /view=cinema/, /theme=x/i]) {
    await becomes(() => page.locator(".caption").innerText(), new RegExp(note, "i"));
  }
});
