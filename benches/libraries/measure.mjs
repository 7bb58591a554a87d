// Measures two libraries in JavaScript, as references for our gossipsub and Cyclon, and writes their files in tests/data/agents/.
//
//   npm ci --prefix benches/libraries && node benches/libraries/measure.mjs [gossipsub] [cyclon]

import { readFileSync } from "node:fs";
import { summary, write } from "../agents/results.mjs";
import { forgetting, inDegrees } from "./cyclon.mjs";
import { publish } from "./gossipsub.mjs";

const { dependencies } = JSON.parse(readFileSync(new URL("package.json", import.meta.url), "utf8"));

/** The libraries by their files: the package, the method, and each measure with its groups of runs. */
const LIBRARIES = {
  gossipsub: {
    name: "@libp2p/gossipsub",
    method:
      "In virtual time, with the defaults but without signatures and peer scores. Each node has `links` random peers, " +
      "which all connect at once, and each RPC takes 20 to 80 ms. " +
      "After 20 s, `crashed` nodes stop and their connections close. " +
      "From 10 s later on, the share `loss` of all RPCs is lost, and random nodes publish `messages`, 10 s apart.",
    measures: {
      publish: {
        about:
          "One run is a message. copies: those sent. reached: the nodes that have it, its author included. " +
          "last_ms: until the last of them.",
        run: publish,
        groups: [
          { nodes: 60, links: 17, messages: 5, runs: 100 },
          { nodes: 60, links: 17, loss: 0.7, messages: 5, runs: 300 },
          { nodes: 60, links: 24, crashed: 42, messages: 5, runs: 100 },
        ],
      },
    },
  },
  cyclon: {
    name: "cyclon.p2p",
    method:
      "Views of 20 and shuffles of 8, from a random regular graph, after 50 rounds in which the nodes shuffle in turn. " +
      "As published, a node takes entries out of its answer before it sends it. mended: that one call gets a copy of the answer.",
    measures: {
      in_degrees: {
        about: "deviation: the standard deviation of the number of views that a node is in.",
        run: inDegrees,
        groups: [true, false].map((mended) => ({ nodes: 1000, mended, runs: 5 })),
      },
      forgetting: {
        about: "`crashed` nodes stop. rounds: until no view has one of them.",
        run: forgetting,
        groups: [{ nodes: 200, crashed: 100, mended: true, runs: 20 }],
      },
    },
  },
};

const files = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(LIBRARIES);
const unknown = files.find((file) => !(file in LIBRARIES));
if (unknown) {
  console.error(`There is no library ${unknown}. Choose from: ${Object.keys(LIBRARIES).join(", ")}.`);
  process.exit(2);
}

for (const file of files) {
  const { name, method, measures } = LIBRARIES[file];
  const result = { package: `${name} ${dependencies[name]}`, method, date: new Date().toISOString().slice(0, 10) };
  for (const [measure, { about, run, groups }] of Object.entries(measures)) {
    result[measure] = { about, groups: [] };
    for (const { runs: count, ...options } of groups) {
      const runs = [];
      while (runs.length < count) runs.push(...[await run(options)].flat());
      result[measure].groups.push({ ...options, summary: summary(runs), runs });
      console.error(name, measure, JSON.stringify(options), JSON.stringify(summary(runs)));
    }
  }
  write(new URL(`../../tests/data/agents/${file}.json`, import.meta.url), result);
}
