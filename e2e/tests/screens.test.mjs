// A fixed sample of `make screens`: every kind of screen in one size, or with `CASES=all` in every size, each time with another subject.
// The room grows in the lowest window.

import { WINDOWS } from "../support/growing.mjs";
import { cases } from "../support/harness.mjs";
import { GROWING, KINDS, SIZES, testScreens } from "../support/screens.mjs";

/** The size of a kind in CI, unless it is the laptop. phone.test.mjs has lessons, failures and puzzles on a phone. */
const SIZE_IN_CI = {
  "first minute": "phone",
  protocol: "projector",
  plan: "hall",
  menus: "phone",
  lesson: "projector",
  failure: "hall",
  place: "phone",
};

testScreens(GROWING, GROWING.subjects[0], WINDOWS[0]);

for (const kind of KINDS) {
  const few = SIZES.filter(({ name }) => name === (SIZE_IN_CI[kind.name] ?? "laptop"));
  for (const size of cases(few, SIZES)) {
    const share = (SIZES.indexOf(size) + 0.5) / SIZES.length;
    testScreens(kind, kind.subjects[Math.floor(share * kind.subjects.length)], size);
  }
}
