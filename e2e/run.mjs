// Runs every e2e/tests/*.test.mjs. Arguments select the tests whose names contain them, and `--both-builds` those marked for that.

import { readdirSync } from "node:fs";
import { parseArgs } from "node:util";
import { run } from "./support/harness.mjs";

const files = readdirSync(new URL("./tests/", import.meta.url)).filter((name) => name.endsWith(".test.mjs"));
for (const file of files.sort()) await import(`./tests/${file}`);

const { values, positionals } = parseArgs({ options: { "both-builds": { type: "boolean" } }, allowPositionals: true });
process.exitCode = (await run(positionals.join(" "), { onlyForBothBuilds: values["both-builds"] })) ? 0 : 1;
