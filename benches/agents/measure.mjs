// Measures real Serf agents, as a reference for the simulation of memberlist, and writes tests/data/agents/serf.json.
//
//   node benches/agents/measure.mjs [MEASURE…]
//
// Needs Linux, root and the Debian packages serf and nftables; the measure alone also needs golang-go and golang-github-hashicorp-serf-dev.
// Without names it takes all measures; with names it keeps the others in the file.
// Every run has new agents in a network namespace of its own, so that runs can go on side by side and nothing else is touched.

import { execFileSync } from "node:child_process";
import { chmodSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { run, summary, write } from "./results.mjs";

const FILE = new URL("../../tests/data/agents/serf.json", import.meta.url);
/** How many agents run at the same time, in all namespaces together. */
const AGENTS = Number(process.env.AGENTS ?? 75);
/** Runs start at least this many milliseconds apart, because starting is what costs agents the most. */
const APART = 700;
/** How often a run is repeated if the machine was too busy for it. */
const TRIES = 6;

const METHOD = [
  "Each run starts new agents with their default settings on loopback addresses, " +
    "at random moments within 2 s, in a network namespace of its own.",
  "Times are in seconds. They are taken when an agent writes the event to its log, and are exact to 50 ms.",
  "repeated: how many runs were taken again because the machine was too busy: " +
    "an agent that nobody had disturbed did not answer a ping, or an event may have been read too late.",
];

/** The measures: what each one is, its groups of runs, and the values of a run whose median and range are given. */
const MEASURES = {
  crash: {
    about:
      "One agent is killed (SIGKILL) 4 to 9 s after all have joined. " +
      "suspected: until the first other agent suspects it. failed: " +
      "until each of the others reports it as failed.",
    groups: [5, 10, 30].map((agents) => ({ agents, runs: 72 })),
    values: ({ suspected, failed }) => ({ suspected, first: failed[0], last: failed.at(-1) }),
  },
  pause: {
    about:
      "One agent is stopped (SIGSTOP) for `pause` seconds. Times since the stop: failed: " +
      "when others report it as failed. revoked: when they report it as alive again. " +
      "others: how many failures it reports itself, of agents that were well.",
    groups: [5, 10, 30].flatMap((agents) => [3, 5, 6, 7, 8, 12, 20].map((pause) => ({ agents, pause, runs: 12 }))),
    values: ({ failed, revoked, others }) => ({
      reported: failed.length,
      first: failed[0],
      revoked: revoked.at(-1),
      others,
    }),
  },
  split: {
    about:
      "For `split` seconds the two halves receive nothing from each other. " +
      "The agents started at random moments within 30 s. failed: " +
      "how many of all lists' entries were failed at the end of the split. " +
      "healed: time from then until each agent listed all as alive, for good. " +
      "An attempt to reconnect that began during the split can still succeed: " +
      "it lasts up to 10 s, and the kernel repeats its first packet every second.",
    groups: [10, 30].flatMap((agents) => [20, 60].map((split) => ({ agents, split, runs: 16 }))),
    values: ({ failed, healed }) => ({ failed, first: healed[0], last: healed.at(-1) }),
  },
  alone: {
    about:
      "All agents but one are stopped (SIGSTOP). suspected: until that one suspects the first of them. " +
      "failed: until it reports each of them as failed. These agents are agent.go, " +
      "because Serf's own agent has no setting for suspicion_mult.",
    groups: [4, 6].map((suspicion_mult) => ({ agents: 5, suspicion_mult, runs: 12 })),
    values: ({ suspected, failed }) => ({ suspected, first: failed[0], last: failed.at(-1) }),
  },
  event: {
    about:
      "From 20 s after all have joined, random agents send `events` user events (serf event -coalesce=false), 2 to 3 s apart. " +
      "all: for each event, the time from the first agent's log line to the last one's. " +
      "Five agents started a second, and the machine had other work.",
    groups: [
      ...[10, 30, 60].map((agents) => ({ agents, profile: "lan" })),
      ...["wan", "local"].map((profile) => ({ agents: 30, profile })),
    ].map((group) => ({ ...group, events: 10, runs: 6 })),
    values: ({ all }) => all.map((seconds) => ({ all: seconds })),
  },
  traffic: {
    about:
      "What an agent sends in a second while nothing happens, with the IP headers, " +
      "from 20 s after all have joined; mean of all agents over `seconds`. Five agents started a second.",
    groups: [10, 30, 60, 120].map((agents) => ({ agents, seconds: 180, runs: 3 })),
    values: ({ udp_bytes, tcp_bytes }) => ({ bytes: udp_bytes + tcp_bytes }),
  },
};

/** Builds agent.go with Debian's packages. Returns the folder and the program in it. */
function build() {
  const folder = mkdtempSync(join(tmpdir(), "agents-"));
  chmodSync(folder, 0o755);
  const program = join(folder, "agent");
  const env = { ...process.env, GO111MODULE: "off", GOPATH: "/usr/share/gocode" };
  execFileSync("go", ["build", "-o", program, fileURLToPath(new URL("agent.go", import.meta.url))], {
    env,
    stdio: "inherit",
  });
  return { folder, program };
}

/** Lets tasks wait until their agents may run. */
class Room {
  #free = AGENTS;
  #waiting = [];
  #next = 0;

  async use(agents, task) {
    await new Promise((enter) => {
      this.#waiting.push({ agents, enter });
      this.#admit();
    });
    const start = Math.max(Date.now(), this.#next);
    this.#next = start + APART;
    await sleep(start - Date.now());
    try {
      return await task();
    } finally {
      this.#free += agents;
      this.#admit();
    }
  }

  #admit() {
    this.#waiting = this.#waiting.filter(({ agents, enter }) => {
      // A cluster that is larger than the room runs alone.
      if (Math.min(agents, AGENTS) > this.#free) return true;
      this.#free -= agents;
      enter();
      return false;
    });
  }
}

const names = process.argv.slice(2);
const unknown = names.find((name) => !(name in MEASURES));
if (unknown) {
  console.error(`There is no measure ${unknown}. Choose from: ${Object.keys(MEASURES).join(", ")}.`);
  process.exit(2);
}

let result = {};
try {
  result = JSON.parse(readFileSync(FILE, "utf8"));
} catch {
  // The first measurement creates the file.
}
const installed = (field) =>
  execFileSync("dpkg-query", ["--show", `--showformat=\${${field}}`, "serf"], { encoding: "utf8" });
const [, memberlist] = /hashicorp-memberlist \(= (.*?)\)/.exec(installed("Built-Using"));
result = { ...result, serf: installed("Version"), memberlist, profile: "lan", method: METHOD.join(" ") };

const chosen = Object.entries(MEASURES).filter(([name]) => names.length === 0 || names.includes(name));
const { folder, program } = chosen.some(([name]) => name === "alone") ? build() : {};
const room = new Room();
const date = new Date().toISOString().slice(0, 10);

/** Takes the runs of one group, and repeats those for which the machine was too busy. */
async function take(measure, { runs, ...options }) {
  let repeated = 0;
  const once = async () => {
    for (let left = TRIES; left > 0; left--) {
      const { valid, text } = await room.use(options.agents, () => run("run.mjs", { measure, program, ...options }));
      console.error(measure, JSON.stringify(options), text.slice(0, 150));
      if (valid) return JSON.parse(text);
      repeated++;
    }
    return undefined;
  };
  const results = (await Promise.all(Array.from({ length: runs }, once))).filter(Boolean);
  return { ...options, summary: summary(results.flatMap(MEASURES[measure].values)), repeated, runs: results };
}

await Promise.all(
  chosen.map(async ([name, { about, groups }]) => {
    result[name] = { about, date, groups: await Promise.all(groups.map((group) => take(name, group))) };
    write(FILE, result);
  }),
);
if (folder) rmSync(folder, { recursive: true });
