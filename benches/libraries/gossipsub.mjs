// Runs @libp2p/gossipsub in virtual time. Its connections are queues in memory, so it opens no socket.

import { Readable } from "node:stream";
import { gossipsub, multicodec, StrictNoSign } from "@libp2p/gossipsub";
import { multiaddr } from "@multiformats/multiaddr";
import FakeTimers from "@sinonjs/fake-timers";
import { below, regularGraph } from "./graph.mjs";

const TOPIC = "books";
const NEWS = Buffer.from("a new favourite");
const ADDRESS = multiaddr("/ip4/127.0.0.1/tcp/1");

const ignore = () => {};
const logger = { forComponent: () => Object.assign(() => {}, { error: ignore, trace: ignore }) };

/** Starts a node that has subscribed, with the defaults but without signatures and peer scores. */
async function start(number) {
  const node = { id: { toString: () => `n${number}`, equals: (other) => other === node.id } };
  const registrar = {
    handle: (_, accept) => (node.accept = accept),
    register: (_, topology) => (node.topology = topology),
    unhandle: ignore,
    unregister: ignore,
  };
  node.pubsub = gossipsub({
    globalSignaturePolicy: StrictNoSign,
    msgIdFn: ({ data }) => data.subarray(0, 1),
    tagMeshPeers: false,
    scoreParams: { behaviourPenaltyWeight: 0, IPColocationFactorWeight: 0 },
  })({ peerId: node.id, logger, registrar });

  await node.pubsub.start();
  node.pubsub.subscribe(TOPIC);
  node.pubsub.addEventListener("message", () => (node.heardAt = Date.now()));
  return node;
}

/** Returns one end of a connection. Each write is a whole RPC, which is delayed or lost by itself. */
function connection(from, to, direction, network) {
  const newStream = async () => {
    const inbound = Object.assign(new Readable({ objectMode: true, read: ignore }), { close: async () => {} });
    to.accept(inbound, connection(to, from, direction === "inbound" ? "outbound" : "inbound", network));
    const send = (data) => {
      const bytes = Buffer.from(data.subarray());
      if (bytes.includes(NEWS)) network.copies++;
      if (Math.random() >= network.loss) setTimeout(() => inbound.push(bytes), 20 + below(61));
    };
    return { protocol: multicodec, send, addEventListener: ignore, close: async () => {} };
  };
  return { status: "open", direction, remotePeer: to.id, remoteAddr: ADDRESS, newStream };
}

/** Lets the meshes form, lets some nodes crash, and then publishes messages in turn over lossy links. Returns the spread of each. */
export async function publish({ nodes: count, links, crashed = 0, loss = 0, messages }) {
  const clock = FakeTimers.install({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date"] });
  const network = { loss: 0, copies: 0 };
  const nodes = [];
  for (let number = 0; number < count; number++) {
    nodes.push(await start(number));
    // Heartbeats run from the start of a node.
    await clock.tickAsync(below(2000 / count));
  }

  const graph = regularGraph(count, links);
  for (const [one, neighbours] of graph.entries()) {
    for (const other of [...neighbours].filter((other) => other > one)) {
      const [from, to] = below(2) ? [nodes[one], nodes[other]] : [nodes[other], nodes[one]];
      from.topology.onConnect(to.id, connection(from, to, "outbound", network));
    }
  }
  await clock.tickAsync(20_000);

  const living = nodes.slice(0, count - crashed);
  for (const dead of nodes.slice(count - crashed)) {
    await dead.pubsub.stop();
    for (const node of living) node.topology.onDisconnect(dead.id);
  }
  await clock.tickAsync(10_000);

  network.loss = loss;
  const spreads = [];
  for (let number = 0; number < messages; number++) {
    await clock.tickAsync(1 + below(1000));
    const began = Date.now();
    network.copies = 0;
    await living[below(living.length)].pubsub.publish(TOPIC, Buffer.concat([Uint8Array.of(number), NEWS]));
    await clock.tickAsync(10_000);

    const times = living.map((node) => node.heardAt - began).filter((time) => time >= 0);
    spreads.push({ copies: network.copies, reached: times.length + 1, last_ms: Math.max(0, ...times) });
  }
  clock.uninstall();
  return spreads;
}
