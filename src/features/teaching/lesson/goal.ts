/** Follows the learner's attempt at an open task: whether it has reached the goal and, if not, what is missing. */
import type { RunEvent } from '#cluster/events/events.ts';
import { patternText } from '#cluster/script/pattern-text.ts';
import type { Pattern } from '#cluster/script/patterns.ts';
import type { ExpectationState } from '#cluster/replay/timeline.ts';
import { readerOf } from '#cluster/world/votes.ts';
import type { World } from '#cluster/world/world-types.ts';
import { applyEvent, createUnshownWorld } from '#cluster/world/world.ts';
import { slotWord } from '#protocols/kit/face/face.ts';
import { isClient, nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { latestVotersOf } from '#protocols/kit/votes/log-votes.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { faceOf } from '#protocols/kits.ts';
import type { Occurrence } from '#scenario/expectations/conditions.ts';
import { ExpectationJudge } from '#scenario/expectations/expect.ts';
import type { Expectation } from '#scenario/expectations/expectations.ts';
import { capital } from '#util/format.ts';
import { withNames } from '#util/names.ts';
import { quotedGoal } from '../challenge/verdict.ts';
import { nearMissesOf, type NearMiss } from './near-misses.ts';
import { ObservedCluster } from './observed-cluster.ts';
import { continues, movesSince, type RunPosition } from './position.ts';
import type { RehearsedStep } from './rehearsal.ts';
import type { Shortfall } from './view.ts';

/** An attempt is followed for this many events, because the window waits for the replay. */
const EVENTS_MAX = 30_000;
/** A learner does not wait this long for a timer, µs. */
const LONG_WAIT = 60_000_000;

export class GoalAttempt {
  readonly #step: RehearsedStep;
  readonly #goal: Occurrence;
  readonly #observed: ObservedCluster;
  readonly #protocol: AnyProtocol;
  readonly #world: World;
  /** The goal, and the same with each other capitalization of its value that the learner has typed. */
  #spellings: readonly Occurrence[];
  readonly #nearMisses: readonly NearMiss[];
  /** Judges the near misses, and then the spellings. */
  #judge: ExpectationJudge;
  /** The latest position that was asked for. The replay stops earlier once the attempt is decided. */
  #position: RunPosition;
  #isRehearsalSound: boolean | undefined;

  /** @param step a step of the kind `goal` */
  constructor(step: RehearsedStep) {
    const { header } = step.before.run;
    this.#step = step;
    this.#goal = step.until!;
    this.#spellings = [this.#goal];
    this.#position = step.before;
    this.#world = createUnshownWorld(header);
    this.#observed = new ObservedCluster(header, (event) => this.#take(event));
    this.#protocol = this.#observed.cluster.scheduler.protocol;
    this.#nearMisses = withNames(header.names, () => nearMissesOf(this.#goal.pattern, this.#protocol));
    this.#judge = this.#newJudge();
    this.#observed.follow(step.before);
  }

  get isSolved(): boolean {
    return this.#states.some(({ state }) => state === 'met');
  }

  get #states(): ExpectationState[] {
    return this.#judge.states().slice(this.#nearMisses.length);
  }

  get #isTooLong(): boolean {
    return this.#world.seq - this.#step.before.end.seq > EVENTS_MAX;
  }

  /** Whether `now` is a later position of the run that this attempt has followed. */
  canFollow(now: RunPosition): boolean {
    return continues(now, this.#position);
  }

  follow(now: RunPosition): void {
    const { pattern, count } = this.#goal;
    const typed = movesSince(now, this.#step.before).flatMap((move) => (move.type === 'propose' && move.value) || []);
    if ('value' in pattern && pattern.value !== null) {
      const { value: wanted } = pattern;
      const values = new Set([wanted, ...typed.filter((value) => value.toLowerCase() === wanted.toLowerCase())]);
      if (values.size > this.#spellings.length) {
        this.#spellings = [...values].map((value) => ({ pattern: { ...pattern, value }, count }));
        this.#judge = this.#newJudge();
      }
    }
    this.#position = now;
    const isDecided = () => this.isSolved || this.#isTooLong;
    if (!isDecided()) this.#observed.follow(now, isDecided);
  }

  /** Why the attempt has not reached the goal. */
  get shortfall(): Shortfall {
    const { pattern, count } = this.#goal;
    // Without quotes, a goal reads like something that has happened.
    const goal = `the goal ${quotedGoal(this.#textOf(pattern, count))}`;
    const rival = this.#rivalDecision();
    if (rival !== null) return { isFinal: true, text: `${rival}, and that is final. You can no longer reach ${goal}.` };
    const unjudged = this.#states.find(({ state }) => state === 'not-evaluated');
    if (unjudged !== undefined)
      return { isFinal: true, text: `Synod cannot tell whether you have reached ${goal}: ${unjudged.why}.` };
    if (this.#isTooLong) return { isFinal: true, text: `This attempt is too long to be checked for ${goal}.` };
    const { text, isOnTheWay } = this.#missingPart();
    return { isFinal: false, isOnTheWay, text: `You have not yet reached ${goal}. ${text}`.trimEnd() };
  }

  #take(event: RunEvent): void {
    applyEvent(this.#world, event);
    this.#judge.take(event);
  }

  #newJudge(): ExpectationJudge {
    const { run, end } = this.#step.before;
    const wanted = [...this.#nearMisses.map(({ pattern }) => ({ pattern, count: 1 })), ...this.#spellings];
    const list = wanted.map(({ pattern, count }): Expectation => ({
      text: this.#textOf(pattern, count),
      // A script waits for a different leader, but a learner may as well have the last one elected again.
      subject: {
        type: 'occurs',
        pattern: pattern.type === 'leads' ? { ...pattern, again: true } : pattern,
        min: count,
        max: null,
      },
      after: null,
      within: null,
    }));
    const judge = new ExpectationJudge({ list, until: Infinity, run: run.header, start: end }, this.#protocol);
    for (const event of this.#observed.events) judge.take(event);
    return judge;
  }

  /** Describes a decision that rules the goal out; `null` unless the protocol's safety makes that certain. */
  #rivalDecision(): string | null {
    const rival =
      this.#world.breach === null ? (this.#rivalValue() ?? this.#rivalEntry() ?? this.#rivalLeader()) : null;
    if (rival === null) return null;
    // If the lesson's own solution breaks the protocol, the learner is meant to undo a decision.
    if (this.#isRehearsalSound === undefined) {
      const { after } = this.#step;
      const world = createUnshownWorld(after.run.header);
      new ObservedCluster(after.run.header, (event) => void applyEvent(world, event)).follow(after);
      this.#isRehearsalSound = world.breach === null;
    }
    return this.#isRehearsalSound ? rival : null;
  }

  #rivalValue(): string | null {
    const { pattern } = this.#goal;
    if ((pattern.type !== 'chosen' && pattern.type !== 'learns') || pattern.slot === null) return null;
    const chosen = this.#world.chosen.get(pattern.slot);
    if (chosen === undefined || chosen.quorum.length === 0) return null;
    const face = faceOf(this.#protocol);
    const place = `${slotWord(face, this.#protocol)} ${pattern.slot}`;
    const { observer } = this.#observed;
    if (pattern.value === null || observer.names(pattern.value.toLowerCase(), chosen.value.toLowerCase())) return null;
    return `“${face.readableValue?.(chosen.value) ?? chosen.value}” is ${face.words.chosen} in ${place}`;
  }

  #rivalEntry(): string | null {
    const { pattern } = this.#goal;
    if (pattern.type !== 'chosen' || pattern.slot === null || pattern.entry === undefined) return null;
    const face = faceOf(this.#protocol);
    const { round } = pattern.entry;
    for (const [slot, entries] of this.#world.votes?.log?.slots ?? []) {
      const other = entries.find(({ decided }) => decided)?.rank.round ?? round;
      // Terms never fall along a log, so an earlier entry of a later term rules the wanted one out as well.
      if (slot === pattern.slot ? other === round : slot > pattern.slot || other <= round) continue;
      const name = capital(slotWord(face, this.#protocol));
      return `${name} ${slot} of ${face.words.rank} ${other} is ${face.words.chosen}`;
    }
    return null;
  }

  #rivalLeader(): string | null {
    const { pattern } = this.#goal;
    if (pattern.type !== 'leads' || pattern.node === null || pattern.rank === undefined) return null;
    const face = faceOf(this.#protocol);
    // Without numbered terms, several nodes can lead in one round.
    if (face.entries === undefined) return null;
    const { round } = pattern.rank;
    const other = this.#world.terms.find(({ node, rank }) => rank.round === round && node !== pattern.node);
    return other === undefined ? null : `${nameOf(other.node)} has won ${face.words.rank} ${round}`;
  }

  /** Returns a sentence on how close the attempt has come, or on what stands in its way; empty if nothing is known. */
  #missingPart(): { text: string; isOnTheWay: boolean } {
    const progress = this.#progress();
    if (progress !== '') return { text: progress, isOnTheWay: false };
    if (this.#position.end.at === this.#step.before.end.at)
      return { text: 'Run the cluster when you are ready.', isOnTheWay: true };
    const text = this.#obstacle();
    return { text, isOnTheWay: text === '' };
  }

  #progress(): string {
    const { count } = this.#goal;
    const occurred = this.#judge.progress().map((one) => one.occurred);
    const reached = Math.max(...occurred.slice(this.#nearMisses.length));
    if (reached > 0) return `You have ${reached} of ${count}.`;
    const miss = this.#nearMisses.find((_, i) => occurred[i]! > 0);
    return miss === undefined ? '' : `So far: ${this.#textOf(miss.pattern, 1)}, but ${miss.lacks}.`;
  }

  #obstacle(): string {
    const { pattern } = this.#goal;
    // The members decide a change of members, whether or not the server that it concerns is up.
    const isChange = pattern.type === 'joins' || pattern.type === 'leaves';
    const node = 'node' in pattern && pattern.type !== 'restarts' && !isChange ? pattern.node : null;
    if (node !== null && this.#world.nodes.get(node)?.up === false) return `${nameOf(node)} is down.`;
    if ((isChange || pattern.type === 'chosen' || pattern.type === 'leads') && this.#lacksQuorum())
      return 'No island has enough running servers.';
    const { run } = this.#position;
    const proposed = run.journal.flatMap(({ command }) => (command.type === 'propose' && command.value) || []);
    const value = this.#step.moves.find((move) => move.type === 'propose')?.value;
    const isNeeded = value !== undefined && 'value' in pattern && pattern.value === value;
    if (isNeeded && !proposed.some((one) => one.toLowerCase() === value.toLowerCase()))
      return `You have not proposed ${value} yet.`;
    return this.#awaitsSlowElection() ? 'The next election is over a minute away, unless you fire a timer.' : '';
  }

  /** Whether the cluster is idle without a leader, because the lesson has made its election timeouts long. */
  #awaitsSlowElection(): boolean {
    const { nodes, packets, terms } = this.#world;
    // A protocol can have an election timer, and draw no countdown.
    const { countdown = 'election' } = faceOf(this.#protocol);
    if (packets.size > 0 || terms.some(({ until }) => until === null)) return false;
    const dues = [...nodes.values()].flatMap(({ timers }) => timers.get(countdown)?.due ?? []);
    return dues.length > 0 && Math.min(...dues) - this.#position.end.at > LONG_WAIT;
  }

  /** Whether no running server has a quorum on its island. Outside a log, false after a change of members. */
  #lacksQuorum(): boolean {
    const { config, founders, groups, members, nodes, votes } = this.#world;
    const reader = readerOf(this.#protocol.name);
    const log = votes?.log ?? null;
    if (reader === null || (log === null && members !== null)) return false;
    const quorums = reader.quorums(config);
    // In a log, each server counts by the latest membership that it holds, committed or not.
    const votersOf = (node: NodeId): readonly (readonly NodeId[])[] =>
      log === null ? [reader.voters(config, founders)] : latestVotersOf(log, node);
    return groups.every((group) => {
      const running = group.filter((node) => !isClient(node) && nodes.get(node)?.up === true);
      const hasQuorum = (voters: readonly NodeId[]): boolean => {
        const present = voters.filter((node) => running.includes(node));
        return isQuorum(quorums, 1, voters, present) || isQuorum(quorums, 2, voters, present);
      };
      return !running.some((node) => votersOf(node).every(hasQuorum));
    });
  }

  #textOf(pattern: Pattern, count: number): string {
    const face = faceOf(this.#protocol);
    if ('value' in pattern && pattern.value !== null)
      return patternText(
        { ...pattern, value: face.readableValue?.(pattern.value) ?? pattern.value },
        this.#protocol,
        count,
      );
    const text = patternText(pattern, this.#protocol, count);
    const lacksSubject = pattern.type === 'chosen' && pattern.slot === null && count === 1;
    return lacksSubject ? `${face.entries === undefined ? 'a value' : 'an entry'} ${text}` : text;
  }
}
