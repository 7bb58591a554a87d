/** The numbers of a run. Times are in microseconds of simulated time. */
export interface Summary {
  /** A hash over all events: equal runs have equal ones, on every machine. */
  fingerprint: string;
  seed: number;
  time_us: number;
  events: number;
  /** All nodes, dead ones included; `up` counts those that are not dead. */
  nodes: number;
  up: number;
  frozen: number;
  /** Messages, by what became of them: sent + riders + duplicated = delivered + lost + cut + dead + dropped + in_flight. */
  sent: number;
  control: number;
  riders: number;
  duplicated: number;
  delivered: number;
  lost: number;
  cut: number;
  dead: number;
  dropped: number;
  in_flight: number;
  /** Delivered rumors, by their use to the receiver. */
  new: number;
  duplicates: number;
  stale: number;
  forged: number;
  expired: number;
  /** The share of all favourites that are known, from 0 to 1. */
  coverage: number;
  /** Since when everyone knows every favourite; null if not everyone does. */
  converged_at_us: number | null;
  rumors: number;
  sent_per_rumor: number | null;
  latency_median_us: number | null;
  latency_max_us: number | null;
  /** Empty unless Watercooler has a bug. */
  violations: string[];
}

export interface Options {
  /** The URL or the path of the built site, or of a file at its top, if it is not beside this package's files. */
  site?: string | { readonly href: string };
}

/** Carries out commands, like those of a scenario file. Rejects with the line and the reason if one fails. */
export function run(commands: string, options?: Options): Promise<Summary>;
