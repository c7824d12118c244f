/** Decides expectations about every future of one position, with the exact analysis. It never guesses. */
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import { looksSame } from '#cluster/world/same-text.ts';
import { electable, exactOutcomes, type ExactOutcome } from '#features/search/futures/exact/analysis.ts';
import { exactWitness, whyUnplayed } from '#features/search/futures/exact/witnesses.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { listText, nodeList } from '#protocols/kit/face/listing.ts';
import type { PaperDifference } from '#protocols/kit/proofs/exact.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import type { ExactExpectation, ExactSubject, NamedOutcome } from '#scenario/expectations/exact-expectations.ts';
import { closestName } from '#util/spelling.ts';
import type { RunPosition } from './position.ts';
import { supposedReach } from './supposed-state.ts';

/** `holds` is null without a verdict. `why` gives the facts, or the reason that there is no verdict. */
interface Verdict {
  readonly holds: boolean | null;
  readonly why: string;
}

export class ExactJudge {
  /** How the paper differs in a slot that was judged, if it does. */
  difference: PaperDifference | null = null;
  readonly #position: RunPosition;
  readonly #played = new Map<string, boolean>();
  #replayed: RunMoment | null = null;

  constructor(position: RunPosition) {
    this.#position = position;
  }

  /** @param byPaper whether the outcomes that only the protocol's paper allows count too */
  of({ text, subject, holds }: ExactExpectation, byPaper = false): ExpectationState {
    const verdicts =
      subject.type === 'electable'
        ? subject.nodes.map((node) => this.#election(node))
        : [subject.type === 'reachable' ? this.#reach(subject) : this.#slot(subject, byPaper)];
    const open = verdicts.find((one) => one.holds === null);
    if (open !== undefined) return { text, state: 'not-evaluated', why: open.why };
    return { text, state: verdicts.every((one) => one.holds === holds) ? 'met' : 'broken', why: verdicts[0]!.why };
  }

  /** Replayed on first use, because most steps have no such expectation. */
  get #moment(): RunMoment {
    return (this.#replayed ??= RunMoment.at({ ...this.#position.run, end: this.#position.end }));
  }

  #election(node: NodeId): Verdict {
    if (!this.#moment.cluster.scheduler.servers.includes(node))
      return { holds: null, why: `there is no server ${nameOf(node)}` };
    const nodes = electable(this.#moment);
    if ('outside' in nodes) return { holds: null, why: nodes.outside };
    return { holds: nodes.includes(node), why: `${nodeList(nodes) || 'nobody'} can be elected` };
  }

  #reach(subject: Extract<ExactSubject, { type: 'reachable' }>): Verdict {
    const found = supposedReach(this.#position.run.header, subject);
    if (found.type === 'reachable') return { holds: true, why: 'a history leads to it' };
    return { holds: found.type === 'undecided' ? null : false, why: found.why };
  }

  #slot(subject: Extract<ExactSubject, { slot: number }>, byPaper: boolean): Verdict {
    const moment = this.#moment;
    const { slot } = subject;
    const analysis = exactOutcomes(moment, slot);
    if ('outside' in analysis) return { holds: null, why: analysis.outside };
    this.difference ??= analysis.paper;
    const further: readonly ExactOutcome[] = byPaper ? (analysis.paper?.outcomes ?? []) : [];
    const outcomes = [...analysis.outcomes, ...further];
    const why = `the ${outcomes.length === 1 ? 'only possible outcome is' : 'possible outcomes are'} ${listText(outcomes.map((one) => this.#nameOf(one)))}`;
    /** The analysis proves that nothing else can happen. That one of these can, only a way that plays shows. */
    const anyOf = (some: readonly ExactOutcome[], holds = true): Verdict => {
      if (some.length === 0) return { holds: !holds, why };
      return some.some((one) => further.includes(one) || this.#plays(slot, one))
        ? { holds, why }
        : { holds: null, why: whyUnplayed(moment, some.at(-1)) };
    };
    const free = outcomes.filter((one) => one.free);
    if (subject.type === 'free') return anyOf(free);

    const log = moment.world.votes?.log ?? null;
    if (subject.entry !== null && log === null)
      return { holds: null, why: 'this protocol tells outcomes apart by their values alone: name a value' };
    const meant = subject.value === null ? undefined : this.#meantValue(subject.value, outcomes);
    if (meant !== undefined)
      return {
        holds: null,
        why: `no server has ${JSON.stringify(subject.value)}. Did you mean ${JSON.stringify(meant)}?`,
      };
    const named = outcomes.filter((one) => !one.free && matches(one, subject));
    if (subject.type === 'safe')
      return named.length > 0 && outcomes.length === 1
        ? { holds: true, why }
        : anyOf(
            outcomes.filter((one) => one !== named[0]),
            false,
          );
    if (named.length > 0 || free.length === 0) return anyOf(named);
    // Any value can be proposed directly, but only leaders and clients make the commands of a log.
    if (moment.cluster.scheduler.protocol.clients === 0) return anyOf(free);
    const isOld = log?.slots.get(slot)?.some(({ rank }) => subject.entry?.round === rank.round) ?? false;
    return isOld ? { holds: false, why } : { holds: null, why: `${why}, and the analysis does not name what is new` };
  }

  /** A value of the run that `written` probably misspells. Otherwise a slip would pass as "cannot be chosen". */
  #meantValue(written: string, outcomes: readonly ExactOutcome[]): string | undefined {
    const { cluster } = this.#moment;
    const { protocol, servers } = cluster.scheduler;
    const reader = protocol.votes!;
    const voted = servers
      .flatMap((node) => cluster.stored(node))
      .flatMap((record) => (reader.slotOf(record) === 0 ? null : reader.voteOf(record)) ?? [])
      .map(({ command }) => reader.valueOf(command));
    const known = [...voted, ...outcomes.flatMap(({ value, free }) => (free ? [] : value))];
    return known.some((value) => looksSame(value, written)) ? undefined : closestName(written, known);
  }

  #plays(slot: number, outcome: ExactOutcome): boolean {
    const key = JSON.stringify([slot, outcome]);
    if (!this.#played.has(key))
      this.#played.set(
        key,
        this.#moment.decided(slot).length > 0 || exactWitness(this.#moment, slot, outcome) !== null,
      );
    return this.#played.get(key)!;
  }

  #nameOf({ value, entry, free }: ExactOutcome): string {
    if (free) return 'something new';
    if (entry === null) return JSON.stringify(value);
    const face = faceOf(this.#moment.cluster.scheduler.protocol);
    return `the entry of ${face.words.rank} ${face.rank(entry).text}`;
  }
}

function matches(outcome: ExactOutcome, { value, entry }: NamedOutcome): boolean {
  if (value !== null && !looksSame(value, outcome.value)) return false;
  return (
    entry === null ||
    (outcome.entry?.round === entry.round && (entry.node ?? outcome.entry.node) === outcome.entry.node)
  );
}
