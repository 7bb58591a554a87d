// Runs cyclon.p2p round by round. Its nodes call each other directly.

import { builder, LocalComms } from "cyclon.p2p";
import { UnreachableError } from "cyclon.p2p-common";
import { regularGraph } from "./graph.mjs";

const VIEW = 20;
const SHUFFLE = 8;
/** The rounds before anything is measured. */
const ROUNDS = 50;

const ignore = () => {};
const logger = { debug: ignore, info: ignore, warn: ignore, error: console.error };

/** Copies what it sends, as a network does, and fails if the partner has crashed. */
class Comms extends LocalComms {
  async sendShuffleRequest(partner, offer) {
    if (!this.allNodes[partner.id]) throw new UnreachableError("it has crashed");
    const answer = this.allNodes[partner.id].handleShuffleRequest(this.createNewPointer(), structuredClone(offer));
    this.localNode.handleShuffleResponse(partner, structuredClone(answer));
  }
}

const view = (node) => [...node.getNeighbourSet().getContents().keys()];

async function round(nodes) {
  for (const node of Object.values(nodes)) await node.executeShuffle();
}

/** Returns nodes by their ids, after they have shuffled for a while. */
async function settled(count, mended) {
  const nodes = {};
  for (const [number, neighbours] of regularGraph(count, VIEW).entries()) {
    const comms = new Comms(`n${number}`, nodes);
    const node = builder(comms).withNumNeighbours(VIEW).withShuffleSize(SHUFFLE).withLogger(logger).build();
    comms.initialize(node);
    for (const other of neighbours) node.getNeighbourSet().insert({ id: `n${other}`, age: 0, seq: 0, metadata: {} });

    if (mended) {
      // As published, this call takes entries out of the answer that is sent afterwards.
      const incorporate = node.incorporateSet.bind(node);
      node.incorporateSet = (received, sent) => incorporate(received, [...sent]);
    }
  }
  for (let nth = 0; nth < ROUNDS; nth++) await round(nodes);
  return nodes;
}

/** Returns the standard deviation of the number of views that a node is in. */
export async function inDegrees({ nodes: count, mended }) {
  const nodes = await settled(count, mended);
  const degrees = new Map(Object.keys(nodes).map((id) => [id, 0]));
  for (const id of Object.values(nodes).flatMap(view)) degrees.set(id, degrees.get(id) + 1);

  const mean = (values) => values.reduce((sum, value) => sum + value) / count;
  const all = [...degrees.values()];
  const middle = mean(all);
  return { deviation: Math.round(Math.sqrt(mean(all.map((degree) => (degree - middle) ** 2))) * 1000) / 1000 };
}

/** Returns the rounds after a crash until no view has a crashed node. */
export async function forgetting({ nodes: count, crashed, mended }) {
  const nodes = await settled(count, mended);
  for (const id of Object.keys(nodes).slice(count - crashed)) delete nodes[id];

  let rounds = 0;
  for (
    ;
    Object.values(nodes)
      .flatMap(view)
      .some((id) => !nodes[id]);
    rounds++
  )
    await round(nodes);
  return { rounds };
}
