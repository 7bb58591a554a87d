// How Valkey, Alertmanager and Nomad are started on 127.0.0.1, and what their logs say about other agents.
//
// command: the program and its arguments for agent `n`, which has the folder `home`.
// id: the name by which the logs of the others call an agent, or the pattern of the line in which it tells its own.
// ready: the line with which an agent has started, if that can take long.
// lines: what a log says about an agent, and the event that it becomes.
// isBack: whether an agent counts as alive again, if no log says so.
// join: forms the cluster, once all agents run.

import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";

const address = (port) => `127.0.0.1:${port}`;
const numbers = (count) => Array.from({ length: count }, (_, n) => n);
const nomadId = (n) => `00000000-0000-4000-8000-${String(n).padStart(12, "0")}`;

export const PROGRAMS = {
  valkey: {
    command: (n, home, { timeout_ms }) => [
      ...[
        "valkey-server",
        "--bind",
        "127.0.0.1",
        "--port",
        `${7000 + n}`,
        "--dir",
        home,
        "--save",
        "",
        "--repl-diskless-sync-delay",
        "0",
      ],
      ...["--cluster-enabled", "yes", "--cluster-node-timeout", `${timeout_ms}`],
    ],
    id: /I'm (\w{40})/,
    lines: [
      [/Marking node (\w{40}).* as failing/, "failed"],
      [/FAIL message received from .* about (\w{40})/, "failed"],
      [/Clear FAIL state for node (\w{40})/, "alive"],
    ],
    join: ({ agents }) =>
      execFileSync("valkey-cli", [
        "--cluster",
        "create",
        ...numbers(agents).map((n) => address(7000 + n)),
        "--cluster-replicas",
        "1",
        "--cluster-yes",
      ]),
  },

  alertmanager: {
    command(n, home, { agents, probe_interval_ms }) {
      writeFileSync(`${home}/config.yml`, "route: {receiver: none}\nreceivers: [{name: none}]\n");
      return [
        ...[
          "prometheus-alertmanager",
          `--config.file=${home}/config.yml`,
          `--storage.path=${home}`,
          "--log.level=debug",
        ],
        ...[
          `--web.listen-address=${address(7000 + n)}`,
          `--cluster.listen-address=${address(7100 + n)}`,
          `--cluster.advertise-address=${address(7100 + n)}`,
        ],
        `--cluster.probe-interval=${probe_interval_ms}ms`,
        ...numbers(agents).map((peer) => `--cluster.peer=${address(7100 + peer)}`),
      ];
    },
    id: (n) => address(7100 + n),
    lines: [
      [/NotifyLeave .*addr=(\S+)/, "failed"],
      [/NotifyJoin .*addr=(\S+)/, "alive"],
    ],
  },

  // Agent 0 is the server, and the only one that judges. The others are clients.
  nomad: {
    server: true,
    command(n, home, { heartbeat_grace_s }) {
      const config = {
        name: `n${n}`,
        data_dir: home,
        bind_addr: "127.0.0.1",
        advertise: { http: "127.0.0.1", rpc: "127.0.0.1", serf: "127.0.0.1" },
        ports: { http: 7000 + n, rpc: 7100 + n, serf: 7200 + n },
        disable_update_check: true,
        consul: { address: address(1), auto_advertise: false, server_auto_join: false, client_auto_join: false },
        server: { enabled: n === 0, bootstrap_expect: 1, heartbeat_grace: `${heartbeat_grace_s}s` },
        client: {
          enabled: n > 0,
          servers: [address(7100)],
          network_interface: "lo",
          options: {
            "fingerprint.denylist": "env_aws,env_gce,env_azure,env_digitalocean,consul,vault",
            "driver.allowlist": "raw_exec",
          },
        },
      };
      mkdirSync(`${home}/client`, { recursive: true });
      writeFileSync(`${home}/client/client-id`, nomadId(n));
      writeFileSync(`${home}/config.json`, JSON.stringify(config));
      return ["nomad", "agent", `-config=${home}/config.json`];
    },
    id: nomadId,
    ready: /cluster leadership acquired|node registration complete/,
    lines: [[/node TTL expired: node_id=(\S+)/, "failed"]],
    isBack: async (id) => (await (await fetch(`http://${address(7000)}/v1/node/${id}`)).json()).Status === "ready",
  },
};
