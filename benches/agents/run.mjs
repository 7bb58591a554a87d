// One measurement with a new cluster. Prints its result as JSON; measure.mjs starts it in namespaces of its own.

import { execFile, execFileSync } from "node:child_process";
import { promisify } from "node:util";
import { Cluster, HALVES, between, now, wait } from "./cluster.mjs";
import { report } from "./results.mjs";

const round = (seconds) => Math.round(seconds * 1000) / 1000;
const rounded = (events) => events.map(({ after }) => round(after)).sort((a, b) => a - b);
const firewall = (rules) => execFileSync("nft", ["-f", "-"], { input: rules });
const pick = (list) => list[Math.floor(Math.random() * list.length)];

const RUNS = {
  /** Kills one agent. */
  async crash({ agents }) {
    const cluster = await Cluster.start(agents);
    await wait(between(4, 9));
    const victim = pick(cluster.agents);
    const start = now();
    victim.process.kill("SIGKILL");
    const failed = () => cluster.since(start, "failed");
    await cluster.until(() => failed().length >= agents - 1, 90);
    cluster.check((by, about) => about === victim.name, start);
    return { suspected: round(cluster.since(start, "suspected")[0].after), failed: rounded(failed()) };
  },

  /** Stops one agent for some seconds. */
  async pause({ agents, pause }) {
    const cluster = await Cluster.start(agents);
    await wait(between(4, 9));
    const victim = pick(cluster.agents);
    const start = now();
    victim.process.kill("SIGSTOP");
    await wait(pause);
    victim.process.kill("SIGCONT");
    await cluster.settle();
    cluster.check((by, about) => by === victim.name || about === victim.name, start);
    const [about, accused] = [true, false].map((same) => (event) => (event.about === victim.name) === same);
    const failed = cluster.since(start, "failed");
    const revoked = cluster.since(start, "alive");
    return {
      failed: rounded(failed.filter(about)),
      revoked: rounded(revoked.filter(about)),
      others: failed.filter(accused).length,
    };
  },

  /** Splits the agents into two halves for some seconds. */
  async split({ agents, split }) {
    // Serf tries to reconnect every 30 s from an agent's start.
    const cluster = await Cluster.start(agents, { spread: 30, hasHalves: true });
    await wait(between(4, 9));
    firewall(`table inet split {
      chain output {
        type filter hook output priority 0;
        meta skuid ${HALVES[0]} meta mark set 1
        meta skuid ${HALVES[1]} meta mark set 2
      }
      chain input {
        type filter hook input priority 0;
        meta mark 1 ip daddr 127.0.2.0/24 drop
        meta mark 2 ip daddr 127.0.1.0/24 drop
      }
    }`);
    await wait(split);
    const failed = cluster.agents.reduce((sum, { alive }) => sum + agents - alive.size, 0);
    const start = now();
    firewall("delete table inet split");
    await cluster.settle();
    const half = Object.fromEntries(cluster.agents.map((agent) => [agent.name, agent.half]));
    cluster.check((by, about) => half[by] !== half[about], start);
    const last = cluster.agents.map(
      ({ name }) => cluster.since(start, "alive").findLast(({ by }) => by === name) ?? { after: 0 },
    );
    return { failed, healed: rounded(last) };
  },

  /** Stops all agents but one. */
  async alone({ agents, suspicion_mult, program }) {
    const cluster = await Cluster.start(agents, { command: [program, `-suspicion-mult=${suspicion_mult}`] });
    await wait(between(4, 9));
    const left = pick(cluster.agents);
    const start = now();
    for (const agent of cluster.agents) if (agent !== left) agent.process.kill("SIGSTOP");
    const failed = () => cluster.since(start, "failed");
    await cluster.until(() => failed().length >= agents - 1, 180);
    cluster.check(() => true, start);
    return { suspected: round(cluster.since(start, "suspected")[0].after), failed: rounded(failed()) };
  },

  /** Sends user events, one after the other, each from a random agent. */
  async event({ agents, profile, events }) {
    const cluster = await Cluster.start(agents, {
      command: ["serf", "agent", `-profile=${profile}`],
      spread: agents / 5,
    });
    // Until then the news of the joins fills the packets.
    await wait(20);
    const start = now();
    const all = [];
    for (let number = 0; number < events; number++) {
      const name = `event${number}`;
      await promisify(execFile)("serf", ["event", "-coalesce=false", pick(cluster.agents).rpc, name]);
      const heard = () => cluster.since(start, "heard").filter(({ about }) => about === name);
      await cluster.until(() => heard().length === agents, 180);
      all.push(round(heard().at(-1).at - heard()[0].at));
      await wait(between(2, 3));
    }
    cluster.check(() => false, start);
    return { all };
  },

  /** Counts the traffic while nothing happens. */
  async traffic({ agents, seconds }) {
    const cluster = await Cluster.start(agents, { spread: agents / 5 });
    await wait(20);
    firewall(`table inet traffic {
      counter udp_sent {}
      counter tcp_sent {}
      chain output {
        type filter hook output priority 0;
        meta l4proto udp counter name udp_sent
        meta l4proto tcp counter name tcp_sent
      }
    }`);
    const start = now();
    await wait(seconds);
    const { nftables } = JSON.parse(execFileSync("nft", ["-j", "list", "counters"], { encoding: "utf8" }));
    const each = agents * (now() - start);
    cluster.check(() => false, start);
    const sent = Object.fromEntries(
      nftables.filter(({ counter }) => counter).map(({ counter }) => [counter.name, counter]),
    );
    const rate = (protocol, unit) => Math.round((sent[`${protocol}_sent`][unit] / each) * 10) / 10;
    return {
      udp_bytes: rate("udp", "bytes"),
      tcp_bytes: rate("tcp", "bytes"),
      udp_packets: rate("udp", "packets"),
      tcp_packets: rate("tcp", "packets"),
    };
  },
};

await report(({ measure, ...options }) => RUNS[measure](options));
