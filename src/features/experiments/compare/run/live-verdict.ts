import { decide } from '#scenario/judge/verdict.ts';
import type { ComparisonVerdict } from '../live.ts';
import type { ClusterGroup } from './cluster-group.ts';
import { findingsOf, passedText } from './cluster-judge.ts';

/** Playback gets this many times the wall time that a verdict took, before the next one is due. */
const PLAYBACK_FACTOR = 20;

/** The verdict on a live comparison. It checks whole histories, so it is renewed less often as they grow. */
export class LiveVerdict {
  readonly #clock: () => number;
  #last: { readonly group: ClusterGroup; readonly verdict: ComparisonVerdict; readonly dueAt: number } | null = null;

  /** @param clock wall time in ms */
  constructor(clock: () => number) {
    this.#clock = clock;
  }

  of(group: ClusterGroup, isPlaying: boolean): ComparisonVerdict {
    const began = this.#clock();
    if (isPlaying && this.#last?.group === group && began < this.#last.dueAt) return this.#last.verdict;
    const clusters = group.clusters.map((one) => ({ title: one.start.title, verdict: one.verdict() }));
    const verdicts = clusters.map((one) => one.verdict);
    const verdict = {
      conclusion: decide(findingsOf(clusters), {}, passedText(verdicts), null),
      isOpen: verdicts.some(({ expectations }) => expectations.some(({ state }) => state === 'open')),
      wrongReplies: verdicts.map(({ wrongReplies }) => wrongReplies),
    };
    this.#last = { group, verdict, dueAt: began + PLAYBACK_FACTOR * (this.#clock() - began) };
    return verdict;
  }
}
