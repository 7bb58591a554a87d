// The pages that run a room many times: all protocols, and sweeps.

import assert from "node:assert/strict";
import { axe, shot, test } from "../support/harness.mjs";
import {
  becomes,
  button,
  caption,
  experiment,
  focused,
  must,
  open,
  openBar,
  rest,
  stopSoon,
  sweepOver,
} from "../support/page.mjs";

test("tryouts: all protocols are compared in the example room", async ({ newPage }) => {
  const page = await open(newPage);
  await experiment(page, "Compare all protocols");
  const window = page.getByRole("main", { name: "Compare all protocols" });
  await window.getByText("Every protocol has run.").waitFor({ timeout: 120_000 });
  assert.equal(await window.locator("tbody tr").count(), await window.locator("svg .dot").count());
  assert.match(await window.locator("tbody tr").first().innerText(), /^flooding\s+\d+\.\d+ s/);
  assert.match(await window.locator(".conclusion").innerText(), /^Everyone heard soonest .* the most /);
  assert.match(
    await window.locator("tr", { hasText: "anti-entropy" }).innerText(),
    /\s(79|80)\d\s+\d+\s+4\.\d MB\s+10\.0 s\s/,
  );
  for (const row of await window.locator("tbody tr").allInnerTexts()) {
    const [, all, most] = row.match(/([\d.]+) s\s+[\d.]+ s, ([\d.]+) s/) ?? [];
    assert.ok(row.includes("never") || Number(all) >= Number(most), `everyone has heard before 90%: ${row}`);
  }
  await shot(page, "protocol-comparison");
  await button(window, "anti-entropy").click();
  await window.waitFor({ state: "detached" });
  await page.getByText("protocol anti-entropy").first().waitFor({ state: "attached" });
});

test.inBothBuilds("tryouts: a sweep is saved and shared, and a cell opens one of its runs", async ({ newPage }) => {
  const page = await open(newPage);
  await experiment(page, "Try many settings");
  const window = page.getByRole("main", { name: "Try many settings" });
  const field = window.getByLabel("Vary");
  await field.fill("loss 0%..50%");
  await button(window, "Run").click();
  assert.match(await window.getByRole("alert").innerText(), /^0%\.\.50% needs a step, like 0%\.\.50% by 10%\.$/);
  await field.fill("ttl 1..2, loss 0%, 20%, seeds 4");
  await button(window, "Run").click();
  const status = window.getByRole("status");
  await becomes(() => status.innerText(), "All 16 runs are done.");
  const cells = await window.locator("td strong").allInnerTexts();
  // With a TTL of one link, news does not reach the far side of the ring of five.
  assert.deepEqual(cells, ["0%", "0%", "100%", "100%"]);
  const download = page.waitForEvent("download");
  await button(window, "Save as a table").click();
  const file = await download;
  assert.match(file.suggestedFilename(), /-sweep\.csv$/);
  // The link runs the sweep again.
  const rows = await window.locator("tbody").innerText();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await button(window, "Copy link").click();
  const other = await newPage({ path: null });
  await other.goto(await page.evaluate(() => navigator.clipboard.readText()));
  const again = other.getByRole("main", { name: "Try many settings" });
  await becomes(() => again.getByRole("status").innerText(), "All 16 runs are done.");
  assert.equal(await again.locator("tbody").innerText(), rows);
  await window.getByRole("button", { name: /^ttl 1, loss 20%: / }).click();
  await window.waitFor({ state: "detached" });
  await rest(page);
  assert.match(await caption(page), /^One run of a sweep\. With ttl 1, loss 20%\./);
});

test("tryouts: a rumor among 100,000 takes little longer than among 10", async ({ newPage }) => {
  const page = await open(newPage, { path: "?crowd" });
  const window = page.getByRole("main", { name: "A rumor among 100,000" });
  await button(window, "100 times as long").click();
  await page.keyboard.press("PageDown");
  const time = window.getByRole("slider", { name: "Round" });
  await becomes(() => time.isEnabled(), true);
  await time.press("End");
  await becomes(
    () => window.getByRole("status").innerText(),
    /^You guessed 100 times as long; it is about 6 times as long\. It took 17 rounds instead of 3\./,
  );
  await becomes(() => time.getAttribute("aria-valuetext"), "Round 17: 94,037 of 100,000 have heard");
  // The keyboard leads to a person, and from there to the one who had the news first.
  const person = window.getByRole("region", { name: "One person" });
  const first = person.getByRole("button", { name: "ada:8001" });
  for (const key of ["ArrowDown", "ArrowDown", "ArrowRight"])
    await window.getByRole("group", { name: "100,000 people as dots" }).press(key);
  await person.getByText("heard in round 2.").waitFor();
  assert.equal(await window.locator(".crowd-way circle").count(), 3, "the way is drawn");
  await first.click();
  await person.getByText("ada:8001 had the news first.").waitFor();
  assert.deepEqual((await axe(page)).violations, []);
  await shot(page, "crowd");
  await window.getByLabel("A tenth has crashed").check();
  await becomes(() => window.getByRole("status").innerText(), /reaches 82,\d{3} of them/);
  assert.match(await window.getByRole("row").last().innerText(), /\s82\.\d%\s/, "the table agrees");
  await window.getByLabel("Split into two halves").selectOption("for 20 rounds");
  await becomes(() => window.getByRole("status").innerText(), /^Now the rumor lasts \d+ rounds? among 100,000 people/);
  // A room that the page can hold opens as a usual one.
  await button(window, "1,000").click();
  await window.getByText("Commands of the room of 1,000").click();
  await window.getByText("partition 8001..8500 | 8501..9000").waitFor();
  await button(window, "Open this run").click();
  await window.waitFor({ state: "detached" });
  await rest(page);
  assert.match(await caption(page), /^A rumor among 1000\./);
});

test("tryouts: on a phone the crowd stays in sight, and covers no control that has the focus", async ({ newPage }) => {
  const page = await open(newPage, { path: "?crowd", viewport: { width: 360, height: 640 }, reducedMotion: "reduce" });
  await button(page, "Start").last().click();
  await page.getByText("Commands of the room of 100,000").focus();
  for (let stop = 0; stop < 9; stop += 1) {
    await page.keyboard.press("Shift+Tab");
    const [picture, control] = [
      await page.locator(".crowd-picture").boundingBox(),
      await page.locator(":focus").boundingBox(),
    ];
    assert.ok(
      picture.y >= 0 && control.y >= picture.y + picture.height,
      `${await focused(page)}: ${JSON.stringify({ picture, control })}`,
    );
  }
});

test.inBothBuilds(
  "tryouts: the chart of a sweep in which no run converges explains its band, reaches 100%, and fits a phone",
  async ({ newPage }) => {
    const page = await open(newPage);
    await must(page, "loss 100%");
    await sweepOver(page, "ttl 1..2, seeds 5");
    const window = page.getByRole("main", { name: "Try many settings" });
    await becomes(() => window.getByRole("status").innerText(), "All 10 runs are done.");
    assert.deepEqual(await window.locator("svg text").allTextContents(), ["0%", "50%", "100%", "1", "2"]);
    assert.deepEqual(await window.locator(".chart-key").allInnerTexts(), [
      "Runs that converged",
      "95% confidence interval",
    ]);
    await window.getByLabel("Show").selectOption("Messages in the whole run");
    assert.deepEqual(await window.locator(".chart-key").allInnerTexts(), ["Median", "Up to the 99th percentile"]);
    await page.setViewportSize({ width: 360, height: 640 });
    await becomes(
      async () => (await window.locator("svg text").first().boundingBox()).height >= 11,
      true,
      "the labels are readable on a phone",
    );
  },
);

test("tryouts: the limit of a setting is found, also after a cancelled search", async ({ newPage }) => {
  const page = await open(newPage);
  await openBar(page);
  await sweepOver(page, "loss 0%..100% by 50%, seeds 300");
  const window = page.getByRole("main", { name: "Try many settings" });
  await button(window, "Find the limit").waitFor();
  await stopSoon(page, "main");
  await button(window, "Find the limit").click();
  await button(window, "Go on").waitFor();
  await page.goBack();
  await sweepOver(page, "loss 0%..100% by 50%, seeds 10");
  await becomes(() => window.getByRole("status").innerText(), "All 30 runs are done.");
  await button(window, "Find the limit").click();
  await window.getByText(/^The limit is between loss \d.* 10 seeds cannot narrow it down further/).waitFor();
});
