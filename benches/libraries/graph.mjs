// Random choices for the set-ups of the libraries.

/** Returns a random whole number below a bound. */
export const below = (bound) => Math.floor(Math.random() * bound);

/** Returns the neighbours of each node in a random graph in which all have the same degree. An odd degree needs an even count. */
export function regularGraph(count, degree) {
  const neighbours = Array.from({ length: count }, () => new Set());
  const links = [];
  const add = (a, b) => {
    neighbours[a].add(b);
    neighbours[b].add(a);
    return [a, b];
  };

  for (let a = 0; a < count; a++) {
    for (let step = 1; step <= degree / 2; step++) links.push(add(a, (a + step) % count));
    if (degree % 2 === 1 && a < count / 2) links.push(add(a, a + count / 2));
  }

  // Swapping the ends of two links keeps all degrees.
  for (let swaps = 20 * links.length; swaps > 0; swaps--) {
    const [one, other] = [below(links.length), below(links.length)];
    const [[a, b], [c, d]] = [links[one], below(2) ? links[other] : links[other].toReversed()];
    if (a === d || b === c || neighbours[a].has(d) || neighbours[b].has(c)) continue;
    for (const [from, to] of [
      [a, b],
      [b, a],
      [c, d],
      [d, c],
    ])
      neighbours[from].delete(to);
    [links[one], links[other]] = [add(a, d), add(c, b)];
  }
  return neighbours;
}
