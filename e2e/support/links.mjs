// Links, encoded and decoded independently of the page, so that both implementations must agree.

import assert from "node:assert/strict";

const WORD = (1n << 64n) - 1n;
const GOLDEN = 0x9e3779b97f4a7c15n;

function mix(z) {
  z = ((z ^ (z >> 30n)) * 0xbf58476d1ce4e5b9n) & WORD;
  z = ((z ^ (z >> 27n)) * 0x94d049bb133111ebn) & WORD;
  return z ^ (z >> 31n);
}

/** Returns a checksum of eight hexadecimal digits, as the page computes it for links of the first version. */
function checksum(text, version = 1n) {
  const bytes = Buffer.from(text);
  let sum = mix(version ^ GOLDEN);
  const add = (word) => (sum = (mix(sum ^ word) + GOLDEN) & WORD);
  add(BigInt(bytes.length));
  for (let at = 0; at < bytes.length; at += 8) {
    const word = Buffer.alloc(8);
    bytes.copy(word, 0, at, at + 8);
    add(word.readBigUInt64LE());
  }
  return sum.toString(16).padStart(16, "0").slice(0, 8);
}

/** Returns a link of the first version with any text and a correct checksum. */
export const linkOf = (text, version = 1n) =>
  `w${version}.${Buffer.from(text).toString("base64url")}.${checksum(text, version)}`;

/** Returns a link to a run of a scenario, with its commands, moment and selected node. */
export const link = (scenario, seed, moment = "-", selected = "-", commands = []) =>
  linkOf([scenario, seed, moment, selected, ...commands].join("\n"));

/** Returns the lines of a link written by the page: scenario and edition, seed, moment, node, end, commands. */
export function linesOf(address) {
  const [version, payload, sum] = address.slice(address.indexOf("#") + 1).split(".");
  const text = Buffer.from(payload, "base64url").toString();
  assert.deepEqual([version, sum], ["w3", checksum(text, 3n)]);
  return text.split("\n");
}
