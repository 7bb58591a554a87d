// Tests of scripts/release/pin-file.mjs.

import assert from "node:assert/strict";
import { test } from "node:test";
import { pinnedIn, refuseInsides, section } from "../release/pin-file.mjs";

const NEW_ROW = "pin!(fn watercooler::table::Row::new(a: u8) -> watercooler::table::Row);";
const ALIAS = "pin!(use watercooler::Row = watercooler::table::Row);";

test("a pin is found in the module that has it, and only with the same paths and types", () => {
  const pins = [NEW_ROW, ALIAS].map((code) => [code, "watercooler::table::Row"]);
  const file = [section("mod everywhere", []), section("#[cfg(unix)]\nmod native", pins)].join("\n\n");
  const candidates = [NEW_ROW, ALIAS, NEW_ROW.replaceAll("table", "log"), NEW_ROW.replace("u8", "u16")];
  assert.deepEqual(candidates.filter(pinnedIn(file, "native")), [NEW_ROW, ALIAS]);
  assert.deepEqual(candidates.filter(pinnedIn(file, "everywhere")), []);
});

test("a file that rustfmt has formatted is read too", () => {
  const pin = "pin!(fn Row::new(a: u8) -> Row);";
  for (const names of ["Row", "{\n        Cell, Row,\n    }"]) {
    const file = `mod everywhere {\n    use watercooler::table::${names};\n\n    ${pin}\n}\n\nmod native {}\n`;
    assert.equal(pinnedIn(file, "everywhere")(NEW_ROW), true);
    assert.equal(pinnedIn(file, "native")(NEW_ROW), false);
  }
});

test("additions to the page are refused under any name, and others are not", () => {
  assert.throws(() => refuseInsides([{ path: "watercooler::components::cards::Extra" }]), /cards::Extra/);
  assert.throws(
    () => refuseInsides([{ path: "watercooler::views::Action", file: "src/page/action.rs" }]),
    /views::Action/,
  );
  refuseInsides([
    { path: "watercooler::display::layout::components", file: "src/display/layout.rs" },
    { path: "watercooler::pages::Row", file: "src/pages.rs" },
    { path: "watercooler::check::page::Row", file: "src/check/page.rs" },
    { path: "watercooler::Setting", file: "src/command.rs" },
    { path: "watercooler::Row" },
  ]);
});
