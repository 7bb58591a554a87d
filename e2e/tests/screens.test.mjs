// A fixed sample of `make screens`: every kind of screen in every size, each time with another subject. The room grows in the lowest
// window.

import { WINDOWS } from "../support/growing.mjs";
import { GROWING, KINDS, SIZES, testScreens } from "../support/screens.mjs";

testScreens(GROWING, GROWING.subjects[0], WINDOWS[0]);

for (const kind of KINDS) {
  for (const [index, size] of SIZES.entries()) {
    testScreens(kind, kind.subjects[Math.floor(((index + 0.5) * kind.subjects.length) / SIZES.length)], size);
  }
}
