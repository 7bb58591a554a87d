// Newcomers: a node that knows nobody, and the phones of a class.

import assert from "node:assert/strict";
import { shot, test } from "../support/harness.mjs";
import { allKnow, becomes, button, caption, echo, must, open, run } from "../support/page.mjs";

test("joining: a newcomer is one press from the room", async ({ newPage }) => {
  const page = await open(newPage);
  await must(page, "watercooler new jimmy:81");
  await must(page, "watercooler new tod:82");
  await becomes(() => caption(page), "You added Tod. Jimmy and Tod know nobody yet.");
  await shot(page, "joining");

  await button(page, "Add node").click();
  await becomes(() => echo(page), /new 1 join ada: creates a node,/);

  await button(page.locator(".caption"), "Let them join through Ada").click();
  await run(page, "until converged");
  await becomes(() => allKnow(page, 8), true);
});

test("joining: a presented plan begins with its QR code", async ({ newPage }) => {
  const page = await open(newPage, { path: "?lesson=gossip,bridge&present=1" });
  const code = page.getByRole("img", { name: "The link as a QR code" });
  const picture = await page.locator(".figure").boundingBox();
  assert.ok((await code.boundingBox()).x >= picture.x + picture.width);
  await shot(page, "joining-code");

  await page.keyboard.press("PageDown");
  await code.waitFor({ state: "detached" });
});
