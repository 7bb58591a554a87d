// The benchmark of the grader: the CPU seconds of `watercooler run FILE.rhai` for right solutions, also of the challenges, and for
// floods. If OTHER_COMMAND names the command of another commit, its time is printed too.

import { spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const SCRIPTS = new URL("../../tests/protocols/", import.meta.url);
const script = (path) => readFileSync(new URL(path, SCRIPTS), "utf8");
const SOLUTION = script("solution.rhai");
const ROUNDS = 3;

/** Returns the solution with some parts replaced. */
function changed(...changes) {
  return changes.reduce((code, [from, to]) => {
    if (!code.includes(from)) throw new Error(`The solution has no ${from}`);
    return code.replace(from, to);
  }, SOLUTION);
}

// An ID for each peer makes four times as many messages, and a map of IDs is slower than a list.
const ID_EACH = ["{ send(peer, m); }\n}", "{ send(peer, this.news(mine.book, mine.version)); }\n}"];
const IN_A_MAP = [
  ["this.seen = [];", "this.seen = #{};"],
  ["this.seen.push(m.uuid);", "this.seen[m.uuid] = true;"],
];
// Checks run at the time 0, so only the rooms see this flood.
const FLOOD = changed(["if m.uuid in", "if now() == 0 && m.uuid in"], ["m.ttl -= 1;", "if now() == 0 { m.ttl -= 1; }"]);
const CASES = [
  ["the solution", SOLUTION, [], 0],
  ["an ID for each peer", changed(ID_EACH), [], 0],
  ["the same, IDs in a map", changed(ID_EACH, ...IN_A_MAP), [], 0],
  ["a flood", FLOOD, [], 1],
  ["a flood, with --rooms", FLOOD, ["--rooms"], 1],
  ...["counter", "broadcast", "alive", "mean"].flatMap((name) =>
    readdirSync(new URL(name, SCRIPTS)).map((file) => [
      `${name}: ${file}`,
      script(`${name}/${file}`),
      ["--exercise", name],
      0,
    ]),
  ),
];

/** Returns the exit status and the CPU seconds of a command. */
export function timed(line) {
  const { status, stderr } = spawnSync("bash", ["-c", 'TIMEFORMAT="%U %S"; time "$@"', "bash", ...line], {
    encoding: "utf8",
    env: { ...process.env, LC_ALL: "C" },
  });
  const [user, system] = stderr.trim().split("\n").at(-1).split(" ").map(Number);
  return { status, seconds: user + system };
}

/** Prints the times of the command at that path. */
export function grader(command) {
  const other = process.env.OTHER_COMMAND;
  const folder = mkdtempSync(join(tmpdir(), "grader-"));
  const file = join(folder, "mine.rhai");
  console.log(`\nCPU seconds to grade a protocol (least of ${ROUNDS}; the aim is 2, for a challenge 10)`);
  try {
    for (const [name, code, options, status] of CASES) {
      writeFileSync(file, code);
      const runs = Array.from({ length: ROUNDS }, () => timed([command, "run", file, ...options]));
      if (runs.some((run) => run.status !== status)) throw new Error(`${name} did not get the exit status ${status}`);
      const ours = Math.min(...runs.map((run) => run.seconds));
      const theirs = other && timed([other, "run", file, ...options]);
      // A command that comes to another result has done other work.
      const beside =
        theirs?.status === status
          ? `, the other ${theirs.seconds.toFixed(2)}, ratio ${(ours / theirs.seconds).toFixed(2)}`
          : "";
      console.log(`  ${name}: ${ours.toFixed(2)}${beside}`);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}
