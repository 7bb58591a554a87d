// The only test of .github/workflows/publish.yml. It depends on no lesson, scenario or sentence, because a teacher's fork may change those.

import { test } from "../support/harness.mjs";
import { allKnow, becomes, open, playButton } from "../support/page.mjs";

test("publishing: the site opens, and its nodes gossip", async ({ newPage }) => {
  const page = await open(newPage, { path: `#${encodeURIComponent("set gossip 1s; new 3")}` });
  await playButton(page).click();
  await becomes(() => allKnow(page, 3), true);
});
