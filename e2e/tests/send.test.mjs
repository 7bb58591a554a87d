// The Send tab.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import {
  becomes,
  button,
  card,
  clock,
  commands,
  echo,
  fastEmptyRoom,
  fingerprint,
  must,
  open,
  run,
  tab,
} from "../support/page.mjs";

const MESSAGE = { uuid: "asdijfaojf3232", address: "196.18.1.0", port: "80", ttl: 4, payload: "bookname" };

const rows = (panel) =>
  panel.locator(".compare tbody tr").evaluateAll((all) =>
    all.map((row) => ({
      what: row.cells[0].innerText,
      before: row.cells[1].innerText,
      after: row.cells[2].innerText,
      changed: row.classList.contains("changed"),
    })),
  );

test("send: the exercise's message is previewed, then delivered", async ({ newPage }) => {
  const page = await open(newPage);
  await run(page, "9s");
  const [print, time] = [await fingerprint(page), await clock(page)];
  const given = await commands(page);

  const panel = await tab(page, "Send");
  assert.equal(await panel.locator(".refused").innerText(), "choose a node to deliver it to");
  assert.ok(await button(page, "Deliver").isDisabled());
  assert.deepEqual(JSON.parse(await panel.getByLabel("The message, as JSON").inputValue()), { ...MESSAGE, version: 3 });
  await panel.getByLabel("Deliver to").selectOption({ label: "ada:8001" });
  await becomes(
    () => panel.locator(".reason").innerText(),
    /ada.*196\.18\.1\.0:80.*bookname.*version 3.*news.*passes it on to grace and leslie/,
  );
  const changed = (await rows(panel)).filter((row) => row.changed);
  assert.ok(changed.length > 0);
  assert.ok(
    changed.some(({ what, after }) => /196\.18\.1\.0:80.*\(changed\)/.test(what) && /bookname/.test(after)),
    JSON.stringify(changed),
  );
  for (const { before, after } of changed) assert.notEqual(before, after);
  for (const { what, before, after, changed: is } of await rows(panel))
    assert.equal(/\(changed\)/.test(what), is, `${what} ${before} ${after}`);
  assert.match(await panel.locator(".compare caption").innerText(), /not delivered yet/);

  assert.equal(await fingerprint(page), print, "trying changes nothing");
  assert.equal(await clock(page), time);
  assert.deepEqual(await commands(page), given);

  await tab(page, "Send");
  await button(page, "Deliver to ada").click();
  await becomes(() => echo(page), /^watercooler send 8001 \{.*bookname/);
  assert.match((await commands(page))[0], /^send 8001 \{"uuid":"asdijfaojf3232"/);
  assert.notEqual(await fingerprint(page), print);
  assert.equal(await clock(page), time);
  assert.match(await card(page, "ada").innerText(), /bookname/);

  // The result of the delivery remains, with its time. The same message again is a duplicate, and the page says so before the delivery.
  await tab(page, "Send");
  await becomes(
    () => panel.locator(".reason").innerText(),
    /^At 9\.000 s you told ada about .*bookname.*: it was news; .*passed it on to grace and leslie/,
  );
  assert.match(await panel.locator(".compare caption").innerText(), /^ada before and after; delivered at 9\.000 s$/);
  assert.deepEqual(
    (await rows(panel)).filter((row) => row.changed),
    changed,
  );
  await becomes(
    async () => (await panel.locator(".note").allInnerTexts()).join(" "),
    /If you deliver it again, ada hears about .*: the same message came before/,
  );
  const [row, bounds] = [await panel.locator(".compare .changed").last().boundingBox(), await panel.boundingBox()];
  assert.ok(row.y >= bounds.y && row.y + row.height <= bounds.y + bounds.height, "the state transition is in sight");
  // The news spreads.
  await run(page, "5s");
  assert.match(await card(page, "leslie").innerText(), /bookname/);
});

test("send: the preview notes a missing version, and shows a stranger who becomes a peer", async ({ newPage }) => {
  const page = await open(newPage);
  await fastEmptyRoom(page);
  await must(page, "new ada; new tod join ada");
  await run(page, "5s");
  const panel = await tab(page, "Send");
  await panel.getByLabel("Deliver to").selectOption({ label: "ada:8001" });
  await panel.getByLabel("The message, as JSON").fill(JSON.stringify(MESSAGE));
  await becomes(
    () => panel.locator(".reason").innerText(),
    "If you deliver it, ada hears about 196.18.1.0:80's favourite, bookname (version 0): it is news; " +
      "ada makes 196.18.1.0:80 a peer; ada passes it on to tod and 196.18.1.0:80.",
  );
  assert.deepEqual(await panel.locator(".note").allInnerTexts(), [
    "Note: there is no version, so it counts as version 0.",
  ]);
  assert.equal(await panel.locator(".compare caption").innerText(), "ada before and after; not delivered yet");
  assert.deepEqual(
    await panel
      .locator(".compare .changed")
      .evaluateAll((all) => all.map((row) => [...row.cells].map((cell) => cell.textContent))),
    [
      ["book of 196.18.1.0:80 (changed)", "nothing", "bookname (version 0)"],
      ["peers (changed)", "tod", "tod, 196.18.1.0:80"],
      ["remembers (changed)", "6 messages", "7 messages"],
    ],
  );
});
