// Tests of scripts/long-lines.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { longLines } from "../long-lines.mjs";

const LONG = "x".repeat(141);

test("a line may have 140 characters, of any script", () => {
  assert.deepEqual(longLines(["📚".repeat(140), LONG, `// ${LONG}`].join("\n")), [2, 3]);
});

test("only the rows of a table may be longer", () => {
  const table = ["  #[rustfmt::skip]", "  const ROWS: &[Row] = &[", `    row(|| { ${LONG} }),`, "  ];"];
  assert.deepEqual(longLines([...table, LONG, `//! | ${LONG} |`].join("\n")), [5]);
});
