/** The outcome classes, from best to worst. */
export const outcomeClasses = [
  { name: 'keeps', letter: 'K', title: 'keeps deciding', meaning: 'The leader stays, and decisions continue.' },
  {
    name: 'recovers',
    letter: 'R',
    title: 'recovers',
    meaning: 'Decisions pause or another server takes over; then they continue for good.',
  },
  {
    name: 'unstable',
    letter: 'U',
    title: 'unstable',
    meaning: 'Leaders keep changing. Something is chosen between the changes.',
  },
  { name: 'livelock', letter: 'L', title: 'livelock', meaning: 'Leaders change, and nothing is chosen.' },
  { name: 'deadlock', letter: 'D', title: 'deadlock', meaning: 'Nobody leads, or one leads in vain.' },
  {
    name: 'healing',
    letter: 'H',
    title: 'only after healing',
    meaning: 'No server reaches a majority: nothing can be chosen before the network heals.',
  },
  { name: 'never', letter: 'N', title: 'never', meaning: 'Nothing is chosen even after the network has healed.' },
] as const;

export type OutcomeClass = (typeof outcomeClasses)[number];
export type OutcomeClassName = OutcomeClass['name'];
export type Letter = OutcomeClass['letter'];

/** Observations of one run. Times are virtual µs. */
export interface TrialObservations {
  /** When the network was cut, and when it was healed. */
  readonly cut: number;
  readonly healed: number;
  /** The longest election timeout. */
  readonly timeout: number;
  /** Ascending times at which commands were chosen, and at which a server became leader. */
  readonly chosen: readonly number[];
  readonly led: readonly number[];
  /** Whether some server could lead while the network was cut. */
  readonly possible: boolean;
}

export interface AtlasOutcome {
  readonly class: OutcomeClassName;
  /** Time from the cut to lasting recovery, in longest election timeouts; null unless the class is `recovers`. */
  readonly after: number | null;
  /** The moment that best illustrates the class, µs. */
  readonly at: number;
}

/** A cluster has settled after deciding under one leader for this many longest election timeouts. */
const SETTLED = 4;

type PartitionObservations = Pick<TrialObservations, 'cut' | 'healed' | 'timeout' | 'chosen' | 'led'>;

/** @param seen the observations so far, with `healed` set to the current time */
export function isSettled(seen: PartitionObservations): boolean {
  return seen.healed - stableSince(seen) >= SETTLED * seen.timeout;
}

/** Returns the latest of the cut, the last leader change, and the end of the last pause. */
function stableSince(seen: PartitionObservations): number {
  const { cut, healed, led } = seen;
  return Math.max(cut, pausesIn(seen).at(-1) ?? 0, ...led.filter((at) => at < healed));
}

/** The end times of gaps between decisions that exceed half a timeout. */
function pausesIn({ cut, healed, timeout, chosen }: PartitionObservations): number[] {
  const places = [cut, ...chosen.filter((at) => at > cut && at < healed), healed];
  return places.slice(1).filter((to, i) => to - places[i]! > timeout / 2);
}

export function outcomeOf(seen: TrialObservations): AtlasOutcome {
  const { cut, healed, timeout, chosen, led, possible } = seen;
  const again = chosen.find((at) => at > healed);
  if (again === undefined) return { class: 'never', after: null, at: healed + timeout };
  if (isSettled(seen)) {
    const calm = stableSince(seen);
    if (calm === cut) return { class: 'keeps', after: null, at: chosen.find((at) => at > cut + timeout)! };
    return { class: 'recovers', after: (calm - cut) / timeout, at: chosen.find((at) => at >= calm)! };
  }
  if (!possible) return { class: 'healing', after: null, at: again };
  const changes = led.filter((at) => at > cut && at < healed);
  const latest = chosen.findLast((at) => at < healed) ?? cut;
  if (latest > healed - SETTLED * timeout) return { class: 'unstable', after: null, at: changes.at(-1) ?? latest };
  if (changes.filter((at) => at > latest).length > 1) return { class: 'livelock', after: null, at: changes.at(-1)! };
  return { class: 'deadlock', after: null, at: Math.min(healed - 1, Math.max(cut, latest) + 2 * timeout) };
}
