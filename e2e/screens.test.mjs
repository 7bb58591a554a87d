// A fixed sample of `make screens`: every kind of screen in every size, each time with another subject.

import { KINDS, SIZES, testScreens } from "./screens.mjs";

for (const kind of KINDS) {
  for (const [index, size] of SIZES.entries()) {
    testScreens(kind, kind.subjects[Math.floor(((index + 0.5) * kind.subjects.length) / SIZES.length)], size);
  }
}
