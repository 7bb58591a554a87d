// Measures the failure detectors of other real programs than Serf, and writes tests/data/agents/PROGRAM.json.
//
//   node benches/agents/others.mjs valkey|alertmanager|nomad|chitchat
//
// Needs Linux, root, and on the PATH valkey-server and valkey-cli, prometheus-alertmanager, nomad, or cargo. It takes up to 15 minutes.
// Every cluster runs in a network namespace of its own, which has only the loopback interface.

import { execFile } from "node:child_process";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { run, summary, write } from "./results.mjs";

const output = async (program, ...words) => (await promisify(execFile)(program, words)).stdout;
const path = (relative) => fileURLToPath(new URL(relative, import.meta.url));
const CHITCHAT = [
  "--quiet",
  "--manifest-path",
  path("../chitchat/Cargo.toml"),
  "--target-dir",
  process.env.CARGO_TARGET_DIR ?? path("../../target/benches"),
];

const LOGS =
  "The agents run on 127.0.0.1, in a network namespace of their own. " +
  "Times are in seconds, and are taken when an agent writes the event to its log. " +
  "Trials in one cluster take the agents in turn, and begin `rest` to twice `rest` seconds after the last " +
  "one has recovered.";

/** Each program: how it tells its version, and the groups of trials. A group has `clusters` clusters with `trials` trials each. */
const PROGRAMS = {
  valkey: {
    version: ["valkey-server", "--version"],
    method: `${LOGS} Half of the agents are replicas. timeout_ms is cluster-node-timeout. failed: FAIL at each of the others.`,
    crash: [6, 16].flatMap((agents) =>
      [5000, 15000].map((timeout_ms) => ({
        agents,
        timeout_ms,
        rest: timeout_ms > 5000 ? 10 : 3.3,
        clusters: timeout_ms > 5000 ? 2 : 1,
        trials: timeout_ms > 5000 ? 12 : 30,
      })),
    ),
    pause: [6, 16].flatMap((agents) =>
      [4.5, 6.5, 8].map((pause) => ({ agents, timeout_ms: 5000, pause, rest: 5, clusters: 1, trials: 24 })),
    ),
  },
  alertmanager: {
    version: ["prometheus-alertmanager", "--version"],
    method: `${LOGS} probe_interval_ms is --cluster.probe-interval. failed: when each of the others drops the agent.`,
    crash: [
      [3, 1000],
      [3, 2000],
      [10, 1000],
    ].map(([agents, probe_interval_ms]) => ({
      agents,
      probe_interval_ms,
      rest: probe_interval_ms / 250,
      clusters: 1,
      trials: probe_interval_ms > 1000 ? 22 : 36,
    })),
    pause: [3, 10].flatMap((agents) =>
      [4, 6, 8].map((pause) => ({ agents, probe_interval_ms: 1000, pause, rest: 6, clusters: 1, trials: 24 })),
    ),
  },
  nomad: {
    version: ["nomad", "version"],
    method:
      `${LOGS} One agent is the server, with heartbeat_grace_s; the others are clients, ` +
      `each with its own trials. A crash is a stop (SIGSTOP) that lasts until the server marks the client as ` +
      `down, which is the time in failed.`,
    crash: [10, 30].map((heartbeat_grace_s) => ({
      agents: 6,
      heartbeat_grace_s,
      rest: 20,
      clusters: 1,
      trials: heartbeat_grace_s > 10 ? 6 : 10,
    })),
    pause: [9, 18].map((pause) => ({ agents: 4, heartbeat_grace_s: 10, pause, rest: 20, clusters: 1, trials: 10 })),
  },
  chitchat: {
    version: ["cargo", "pkgid", "--manifest-path", path("../chitchat/Cargo.toml"), "chitchat"],
    method:
      "The crate runs with its default detector in one process, " +
      "in virtual time and without latency (benches/chitchat). " +
      "A cluster is `age` seconds old at its first trial; further trials take other nodes. " +
      "A crash is a stop that lasts until all others list the node as dead. " +
      "failed: when each of them does, in seconds, exact to 20 ms. " +
      "A node that was stopped before has forgotten its gaps and may judge late, so compare `first`.",
    crash: [
      [5, 1000, 60],
      [5, 1000, 600],
      [5, 200, 120],
      [20, 1000, 600],
    ].map(([agents, gossip_interval_ms, age]) => ({
      agents,
      gossip_interval_ms,
      age,
      ...(agents > 5 ? { clusters: 2, trials: 12 } : { clusters: 12, trials: 2 }),
    })),
    pause: [2, 3, 4].map((pause) => ({ agents: 5, gossip_interval_ms: 1000, age: 600, pause, clusters: 4, trials: 4 })),
    async cluster({ agents, gossip_interval_ms, age, trials, pause }) {
      const numbers = [agents, gossip_interval_ms, age, trials, pause].filter(Boolean).map(String);
      return output("cargo", "run", ...CHITCHAT, "--example", "cluster", "--", ...numbers);
    },
  },
};

const ABOUT = {
  crash: "One agent is killed (SIGKILL), and started again when all others have reported it as failed.",
  pause: "One agent is stopped (SIGSTOP) for `pause` seconds. reported: how many others report it as failed.",
};

const program = process.argv[2];
if (!Object.hasOwn(PROGRAMS, program)) {
  console.error(`Choose a program: ${Object.keys(PROGRAMS).join(", ")}.`);
  process.exit(2);
}

/** Runs the trials of one cluster of real agents. */
async function agents(options) {
  const { valid, text } = await run("trials.mjs", { program, ...options });
  if (!valid) console.error(`A cluster is left out: ${JSON.stringify(options)}: ${text}`);
  return valid ? text : "[]";
}

const { version, method, cluster = agents, ...measures } = PROGRAMS[program];

/** Takes the trials of one group. */
async function take({ clusters, trials, ...options }) {
  const runs = [];
  await Promise.all(
    Array.from({ length: clusters }, async () => runs.push(...JSON.parse(await cluster({ trials, ...options })))),
  );
  const values = ({ failed }) => ({ reported: options.pause && failed.length, first: failed[0], last: failed.at(-1) });
  const group = { ...options, summary: summary(runs.map(values)) };
  console.error(JSON.stringify(group));
  return { ...group, runs };
}

const result = { [program]: /\d+\.\d+\.\d+/.exec(await output(...version))[0], method };
const date = new Date().toISOString().slice(0, 10);
const taken = await Promise.all(
  Object.entries(measures).map(async ([name, groups]) => [
    name,
    { about: ABOUT[name], date, groups: await Promise.all(groups.map(take)) },
  ]),
);
write(path(`../../tests/data/agents/${program}.json`), { ...result, ...Object.fromEntries(taken) });
