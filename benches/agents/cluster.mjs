// A cluster of real Serf agents on loopback addresses, observed through their logs. Runs as root in a network namespace of its own.

import { execFileSync, spawn } from "node:child_process";
import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";

/** The users that the agents of the two halves run as. The firewall tells the halves apart by them. */
export const HALVES = [64_101, 64_102];

/** What an agent's log says, and the event that it becomes. */
const LINES = [
  [/serf: EventMemberJoin: (\S+)/, "alive"],
  [/serf: EventMemberFailed: (\S+)/, "failed"],
  [/memberlist: Suspect (\S+) has failed/, "suspected"],
  [/memberlist: Failed ping: (\S+)/, "no ack"],
  [/agent: Received event: user-event: (\S+)/, "heard"],
];

/** The time in seconds. */
export const now = () => performance.now() / 1000;

/** Returns a random number between two bounds. */
export const between = (low, high) => low + Math.random() * (high - low);

/** Waits for a number of seconds. */
export const wait = (seconds) => sleep(seconds * 1000);

export class Cluster {
  agents = [];
  /** Everything that the agents logged: `{ at, by, kind, about }`, in order. */
  events = [];
  /** When this program could not read the logs for more than 50 ms: `{ from, to }`. */
  #gaps = [];

  /**
   * Starts agents and waits until each one lists all. Their timers run from their start, which is therefore random within `spread` seconds.
   * They listen on 127.0.0.1, unless `hasHalves` gives each half a subnet for the firewall.
   */
  static async start(count, { command = ["serf", "agent"], spread = 2, hasHalves = false } = {}) {
    execFileSync("ip", ["link", "set", "lo", "up"]);
    const cluster = new Cluster();
    cluster.#launch(0, count, command, hasHalves);
    await cluster.until(() => cluster.agents[0].alive.size === 1, 10);
    const rest = Array.from({ length: count - 1 }, async (_, i) => {
      await wait(between(0, spread));
      cluster.#launch(i + 1, count, command, hasHalves);
    });
    await Promise.all(rest);
    await cluster.until(() => cluster.whole(), 60 + 2 * count);
    cluster.#watch();
    return cluster;
  }

  #watch() {
    let from = now();
    setInterval(() => {
      const to = now();
      if (to - from > 0.05) this.#gaps.push({ from, to });
      from = to;
    }, 25);
  }

  #launch(number, count, [program, ...options], hasHalves) {
    const half = number < count / 2 ? 0 : 1;
    const name = `n${number}`;
    const host = hasHalves ? `127.0.${half + 1}.${number + 1}` : "127.0.0.1";
    const address = `${host}:${7100 + number}`;
    const rpc = `-rpc-addr=127.0.0.1:${7400 + number}`;
    const seed = number > 0 ? [`-join=${this.agents[0].address}`] : [];
    const process = spawn(
      program,
      [...options, `-node=${name}`, `-bind=${address}`, rpc, "-log-level=debug", ...seed],
      { stdio: ["ignore", "pipe", "inherit"], uid: HALVES[half], cwd: "/" },
    );
    const agent = { name, address, rpc, half, process, alive: new Set() };
    this.agents.push(agent);
    let rest = "";
    process.stdout.setEncoding("utf8").on("data", (text) => {
      const at = now();
      const lines = (rest + text).split("\n");
      rest = lines.pop();
      for (const line of lines) this.#read(agent, line, at);
    });
  }

  #read(agent, line, at) {
    for (const [pattern, kind] of LINES) {
      const about = pattern.exec(line)?.[1];
      if (!about) continue;
      if (kind === "alive") agent.alive.add(about);
      if (kind === "failed") agent.alive.delete(about);
      this.events.push({ at, by: agent.name, kind, about });
    }
  }

  /** Whether each of the given agents lists all as alive. */
  whole(agents = this.agents) {
    return agents.every(({ alive }) => alive.size === this.agents.length);
  }

  /** Waits until every agent has listed all as alive for 12 s. */
  async settle() {
    let since = now();
    await this.until(() => {
      const last = this.events.findLast(({ kind }) => kind === "alive" || kind === "failed").at;
      if (!this.whole()) since = now();
      return now() - Math.max(since, last) > 12;
    }, 600);
  }

  /** Waits until a condition holds, and fails after a number of seconds. */
  async until(condition, limit) {
    const end = now() + limit;
    while (!condition()) {
      if (now() > end) throw new Error(`nothing happened for ${limit} s`);
      await wait(0.1);
    }
  }

  /** Returns the events of a kind since an instant, with the time that had passed by then. */
  since(start, kind) {
    return this.events
      .filter((event) => event.kind === kind && event.at >= start)
      .map((event) => ({ ...event, after: event.at - start }));
  }

  /**
   * Fails if the machine was too busy for this run: a ping remained unanswered although nothing was wrong with either agent, or an event
   * since `start` may have been read more than 50 ms late. `disturbed` says which pairs may fail.
   */
  check(disturbed, start) {
    const starved = this.events.find(({ kind, by, about }) => kind === "no ack" && !disturbed(by, about));
    if (starved) throw new Error(`${starved.by} got no answer from ${starved.about}`);
    const late = this.events.find(
      ({ at }) => at >= start && this.#gaps.some(({ from, to }) => from < at && at < to + 0.03),
    );
    if (late) throw new Error(`the time of an event of ${late.by} is not exact`);
  }
}
