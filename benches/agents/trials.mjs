// Kills or stops the agents of one cluster in turn, and prints the trials as JSON; others.mjs starts it in namespaces of its own.

import { execFileSync, spawn } from "node:child_process";
import { mkdirSync } from "node:fs";
import { createInterface } from "node:readline";
import { between, now, wait } from "./cluster.mjs";
import { PROGRAMS } from "./programs.mjs";
import { report } from "./results.mjs";

/** Waits until a condition holds, and fails after three minutes. */
async function until(condition) {
  for (const end = now() + 180; !(await condition()); await wait(0.25))
    if (now() > end) throw new Error(`this did not happen within 180 s: ${condition}`);
}

await report(async ({ program, trials, rest, pause, ...options }) => {
  const { command, id, ready = /./, lines, isBack, join, server } = PROGRAMS[program];
  execFileSync("ip", ["link", "set", "lo", "up"]);
  // The agents' files end with the namespace.
  execFileSync("mount", ["-t", "tmpfs", "agents", "/mnt"]);
  const agents = [];
  const events = [];

  function launch(n) {
    const home = `/mnt/${n}`;
    mkdirSync(home, { recursive: true });
    const [name, ...words] = command(n, home, options);
    const agent = {
      n,
      id: id instanceof RegExp ? undefined : id(n),
      failed: new Set(),
      process: spawn(name, words, { env: { PATH: process.env.PATH } }),
    };
    agents[n] = agent;
    const read = (line) => {
      agent.isReady ||= ready.test(line);
      agent.id ??= id.exec(line)?.[1];
      for (const [pattern, kind] of lines) {
        const about = pattern.exec(line)?.[1];
        if (!about) continue;
        events.push({ at: now(), by: n, kind, about });
        if (kind === "failed") agent.failed.add(about);
        if (kind === "alive") agent.failed.delete(about);
      }
    };
    for (const input of [agent.process.stdout, agent.process.stderr]) createInterface({ input }).on("line", read);
  }

  /** Kills or stops an agent, brings it back, and returns when each of the others first reported it as failed. */
  async function trial(victim) {
    await wait(between(rest, 2 * rest));
    const start = now();
    const times = () => {
      const said = events.filter(
        (event) => event.at >= start && event.kind === "failed" && event.about === victim.id && event.by !== victim.n,
      );
      return said
        .filter((event) => event === said.find(({ by }) => by === event.by))
        .map(({ at }) => Math.round((at - start) * 1000) / 1000);
    };
    // A server cannot tell a stopped client from a dead one, and stopping saves its start.
    const killed = !pause && !server;
    victim.process.kill(killed ? "SIGKILL" : "SIGSTOP");
    await (pause ? wait(pause) : until(() => times().length >= (server ? 1 : agents.length - 1)));
    if (killed) launch(victim.n);
    else victim.process.kill("SIGCONT");
    await wait(3);
    const result = { failed: times() };
    await until(() => isBack?.(victim.id) ?? agents.every(({ failed }) => failed.size === 0));
    return result;
  }

  for (let n = 0; n < options.agents; n++) {
    launch(n);
    await until(() => agents[n].id && agents[n].isReady);
    await wait(between(0.2, 1));
  }
  await wait(2);
  join?.(options);
  await wait(20);

  const results = [];
  const inTurn = async (victims) => {
    for (let number = 0; number < trials; number++) results.push(await trial(agents[victims[number % victims.length]]));
  };
  const order = agents
    .map(({ n }) => [Math.random(), n])
    .sort(([a], [b]) => a - b)
    .map(([, n]) => n);
  // Clients do not affect each other, so their trials go on side by side.
  await (server ? Promise.all(order.filter((n) => n > 0).map((n) => inTurn([n]))) : inTurn(order));
  return results;
});
