// The place Check: a configuration, what was read from it, and the answer.

import assert from "node:assert/strict";
import { axe, shot, test } from "../support/harness.mjs";
import { becomes, button, caption, header, open, rest } from "../support/page.mjs";

const CONSUL = 'encrypt = "hush-hush"\ngossip_lan {\n  probe_interval = "700ms"\n  suspicion_mult = 3\n}\n';

const text = (page) => page.getByLabel("Configuration", { exact: true });
const verdict = (page) => page.getByRole("region", { name: "Answer" }).getByRole("status").innerText();
const marks = (page) =>
  page
    .locator(".check-mark")
    .evaluateAll((all) =>
      all.map((mark) => `${mark.style.getPropertyValue("--line")} ${mark.querySelector("em").textContent}`),
    );
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

async function set(page, label, value) {
  await page.getByRole("textbox", { name: label }).fill(value);
  await page.keyboard.press("Enter");
}

/** Opens the check with a configuration and circumstances, and waits for the whole answer. */
async function check(newPage, configuration, given = {}) {
  const page = await open(newPage, { path: "?check" });
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  for (const [label, value] of Object.entries({ Nodes: "5", ...given })) await set(page, label, value);
  await text(page).fill(configuration);
  await rest(page);
  return page;
}

test.inBothBuilds("check: the advice is a line to copy, and makes the settings safe", async ({ newPage }) => {
  const page = await check(newPage, CONSUL, { "Longest pause": "5" });
  assert.match(await verdict(page), /^Not safe\. /);
  assert.deepEqual(await marks(page), ["3 read as 700ms", "4 read as 3"]);
  assert.match(
    await page.locator(".check-figures .fails").innerText(),
    /^Survives a pause of\s+[\d.]+ s[^]*default: [\d.]+ s/,
  );
  assert.equal(await page.locator(".check-plot path").count(), 2);
  assert.match(await page.locator(".check-verdict + p").innerText(), /^Tried: .* splits of 42 s, among 5 nodes/);
  assert.equal(await page.getByText("This counts pings").isVisible(), false);
  await page.getByText("How the figures were made").click();
  await page.getByText("This counts pings").waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  await shot(page, "check");
  await button(page, "Copy").click();
  await button(page, "Copied").waitFor();
  assert.match(await page.locator(".check-change").innerText(), /^Change line 4 to/);
  const line = await clipboard(page);
  assert.match(line, /^ *suspicion_mult = \d+$/);
  // Notes every "The timers fit" that appears while runs are going.
  await page.evaluate(() => {
    const look = () =>
      (window.wasEarly ||= Boolean(
        document.querySelector(".check-verdict.safe") && document.querySelector(".check-progress progress"),
      ));
    new MutationObserver(look).observe(document.querySelector(".check"), {
      subtree: true,
      childList: true,
      attributes: true,
    });
  });
  await button(page, "Apply").click();
  assert.equal(await text(page).inputValue(), CONSUL.replace("suspicion_mult = 3", line.trim()));
  await becomes(
    () => verdict(page),
    /^The timers fit: in the LAN pool, a node survives a pause of [\d.]+ s \(you need 5 s\), a crash/,
  );
  assert.equal(await page.evaluate(() => window.wasEarly), false);
  await button(page, "Watch a run").click();
  await rest(page);
  assert.match(await caption(page), /^One run of a check\./);
});

test("check: a link has the goal and gives the same answer, without the text", async ({ newPage }) => {
  const page = await check(newPage, CONSUL, { "Detect within": "1500 ms" });
  assert.match(await verdict(page), /^Not safe\. /);
  await header(page, "Share");
  await button(page.getByRole("dialog"), "Copy link").click();
  await button(page, "Copied").waitFor();
  const other = await newPage({ path: null });
  await other.goto(await clipboard(page));
  await page.keyboard.press("Escape");
  await becomes(() => verdict(other), await verdict(page));
  assert.equal(await other.getByRole("textbox", { name: "Detect within" }).inputValue(), "1.5");
  assert.doesNotMatch(await text(other).inputValue(), /hush/);
});

test.inBothBuilds(
  "check: an unread value, an unknown system and a refused number get no verdict",
  async ({ newPage }) => {
    const page = await check(newPage, 'gossip_lan {\n  probe_interval = "${var.interval}"\n}\n');
    assert.match(await verdict(page), /^Cannot tell\. /);
    assert.deepEqual(await marks(page), ["2 not read: a variable"]);
    await text(page).fill("<b>hello</b>");
    assert.match(await verdict(page), /^Cannot tell\. /);
    await text(page).fill("");
    await page.getByLabel("System").selectOption("Redis, Valkey");
    await becomes(() => verdict(page), /^Cannot tell\. It is empty/);
    await text(page).fill("cluster-enabled yes");
    await set(page, "Nodes", "");
    await becomes(() => verdict(page), /^These are the defaults: .* The timers fit: .* This assumes 20 nodes/);
    await set(page, "Loss", "some");
    assert.match(await page.getByRole("alert").innerText(), /^Loss: /);
    assert.equal(await page.locator(".check-verdict").isVisible(), false);
    await set(page, "Loss", "0");
    await set(page, "Nodes", "5,001");
    assert.match(await verdict(page), /^Cannot tell\. .*2 to 5,?000/);
  },
);

test("check: a pasted file is scrolled to its setting, and a doubtful system can be chosen", async ({ newPage }) => {
  const page = await check(newPage, "");
  const comments = "# Nothing about gossip.\n".repeat(300);
  await page.evaluate(
    (file) => navigator.clipboard.writeText(file),
    `${comments}cluster-node-timeout 5000\n${comments}`,
  );
  await text(page).press("Control+v");
  await becomes(() => verdict(page), /^The timers fit: /);
  const [mark, editor] = await Promise.all(
    [".check-mark", ".check-editor"].map((part) => page.locator(part).boundingBox()),
  );
  assert.equal(Math.round((mark.y - editor.y) / mark.height), 3);
  await text(page).fill('datacenter = "north"\nbootstrap = true');
  await becomes(() => verdict(page), /^Cannot tell\. /);
  await button(page, "Consul").click();
  await becomes(() => verdict(page), /^These are the defaults: .* The timers fit: /);
});

test("check: memberlist asks for the rejoin, and Apply states it", async ({ newPage }) => {
  const page = await check(newPage, "list, err := memberlist.Create(memberlist.DefaultLANConfig())\n");
  await becomes(() => verdict(page), /^Cannot tell\. A split heals only if/);
  await set(page, "Rejoin", "never");
  await rest(page);
  assert.match(await verdict(page), /Not safe\. A long split never heals/);
  await button(page, "Apply").click();
  await becomes(() => verdict(page), /The timers fit: .* rejoins as stated/);
  assert.equal(await page.getByRole("textbox", { name: "Rejoin" }).inputValue(), "30s");
  await text(page).fill(CONSUL);
  await becomes(() => page.getByRole("textbox", { name: "Rejoin" }).count(), 0);
});

test("check: a file that fits only as Loki's asks for its system", async ({ newPage }) => {
  const file = "target: ingester\nmemberlist:\n  join_members: [ring]\n  rejoin_interval: 30s\n";
  const page = await check(newPage, file, { "Longest pause": "50" });
  await becomes(() => verdict(page), /^Cannot tell\. .*choose the system/);
  await button(page, "Mimir").click();
  await becomes(() => verdict(page), /^Not safe\. /);
});

test("check: a dropped file is read, an example does not lose it, and it fits a phone", async ({ newPage }) => {
  const page = await open(newPage, { path: "?check", viewport: { width: 390, height: 844 } });
  const file = "# A comment that is much longer than the screen of a phone is wide.\r\ncluster-node-timeout 5000\r\n";
  await page
    .locator("#open-file")
    .setInputFiles({ name: "valkey.conf", mimeType: "text/plain", buffer: Buffer.from(file) });
  await becomes(() => marks(page), ["2 read as 5s"]);
  for (const name of ["Nomad", "Back to your own"]) {
    await page.getByText("Examples", { exact: true }).click();
    await button(page, name).click();
    await rest(page);
    assert.equal((await text(page).inputValue()).includes("cluster-node-timeout"), name !== "Nomad");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
  }
  assert.deepEqual((await axe(page)).violations, []);
});
