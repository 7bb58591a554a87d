// The check of a screen, on small pages with one fault each, and on some that only look like faults.

import assert from "node:assert/strict";
import { test } from "../support/harness.mjs";
import { faultsOfSight } from "../support/sight.mjs";

const ON_TOP = "position: absolute; top: 0; left: 0";
const NARROW = "width: 40px; white-space: nowrap; overflow: hidden";
const ray = (y, name) => `<text transform="translate(20 ${y}) rotate(45)">${name}</text>`;

const CASES = [
  [`Dune<div style="${ON_TOP}">Emma</div>`, '"Dune" lies on "Emma"'],
  [`Dune<div style="${ON_TOP}" data-moving>Emma</div>`],
  [`Dune<div style="${ON_TOP}; opacity: 0">Emma</div>`],
  [`Dune<div style="${ON_TOP}; clip-path: inset(50%)">Emma</div>`],
  [`Dune<div style="${ON_TOP}; position: fixed; background: white">Emma</div>`],
  [`Dune<div style="${ON_TOP}; position: fixed">Emma</div>`, '"Dune" lies on "Emma"'],
  [`<button>Kill</button><div style="${ON_TOP}; z-index: 1; background: white"><button>Freeze</button></div>`],
  [
    `Dune<div style="${ON_TOP}; padding: 30px; background: red; pointer-events: none"></div>`,
    '"Dune" is covered by "div"',
  ],
  [`<svg>${ray(20, "barbara")}${ray(45, "edsger")}</svg>`],
  [`<svg>${ray(20, "barbara")}${ray(22, "edsger")}</svg>`, '"barbara" lies on "edsger"'],
  [`<div style="${NARROW}">Following</div>`, '"Following" is sliced'],
  [`<div style="height: 9px; overflow: hidden">Dune</div>`, '"Dune" is sliced'],
  [`<div style="${NARROW}; overflow: auto">Following</div>`],
  [
    `<div style="${NARROW}; text-overflow: ellipsis">Nervous Conditions</div>`,
    '"Nervous Conditions" ends in an ellipsis',
  ],
  [`<div style="${NARROW}; text-overflow: ellipsis">The English Patient</div>`],
  [`<div style="${NARROW}; text-overflow: ellipsis" aria-label="Log of ada">Persuasion</div>`],
  [`<button style="width: 20px">Freeze</button>`, '"Freeze" leaves its button'],
  [`<button>Kill</button><div style="${ON_TOP}; padding: 30px"></div>`, '"Kill" is covered by "div"'],
  [`<button style="position: fixed; top: 100vh">Kill</button>`, '"Kill" is outside the window'],
  [`<button style="margin-top: 200vh">Kill</button>`],
  [`<div style="width: 200vw">Dune</div>`, "the page scrolls sideways"],
];

test("sight: each kind of fault is found, and menus, scrolling and moving messages are none", async ({ newPage }) => {
  const page = await newPage({ path: null });
  for (const [markup, fault] of CASES) {
    await page.setContent(`<!doctype html><body style="margin: 0">${markup}`);
    assert.equal((await faultsOfSight(page))[0], fault, markup);
  }
});

test("sight: people who glide are checked at their seats, and not on their way", async ({ newPage }) => {
  const page = await newPage({ path: null });
  await page.setContent(`<!doctype html><body style="margin: 0">ada<br>grace
    <div class="settling" style="${ON_TOP}">leslie</div>`);
  await page.locator(".settling").evaluate((person) => {
    const glide = (frames) => {
      if (frames > 0) return requestAnimationFrame(() => glide(frames - 1));
      person.style.top = "1lh";
      person.className = "";
    };
    glide(30);
  });
  assert.deepEqual(await faultsOfSight(page), ['"grace" lies on "leslie"']);
});
