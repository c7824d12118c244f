/** The answer to *Can it still change?* as data and text, shared by the window and `synod why`. */
import { inRank, type Face } from '#protocols/kit/face/face.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { PaperDifference } from '#protocols/kit/proofs/exact.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { sortOf, textOfOperation } from '#protocols/log-service/command.ts';
import { commandIn } from '#protocols/log-service/read-command.ts';

/** An outcome that is already decided, or was reached in a simulated continuation of the run (a future). */
export interface FutureOutcome {
  /** Identifies the continuation that reaches this outcome; null if it is already decided. */
  readonly id: string | null;
  readonly value: string;
  /** The term or epoch of the log entry; null for other values, and for an entry of any new term or epoch. */
  readonly entry: Rank | null;
  /** Whether `value` is a placeholder for any value requested next. */
  readonly free: boolean;
  /** The number of deliveries, timeouts, requests and restarts needed to reach this outcome. */
  readonly steps: number;
  readonly restarted: readonly NodeId[];
  /** The last leader elected on the way to this outcome. */
  readonly elected: Rank | null;
  /** Set if the run uses TCP, but the continuation had to end it. */
  readonly withoutTcp?: true;
}

export interface FutureBounds {
  /** The number of directed schedules tried, and the step limit of each. */
  readonly schedules: number;
  readonly stepsMax: number;
  /** The number of distinct states that the search visited. */
  readonly states: number;
}

export interface FutureAnswer {
  /**
   * False if only one outcome is possible, true if simulation showed that it can change, and null if the search was
   * inconclusive.
   */
  readonly canChange: boolean | null;
  readonly outcomes: readonly FutureOutcome[];
  /** The votes that decided the slot for good (none for a protocol without quorums); null if there are none yet. */
  readonly proof: {
    readonly quorum: readonly NodeId[];
    readonly rank: Rank | null;
    /** Quorum members whose disks have since been erased. */
    readonly erased?: readonly NodeId[];
  } | null;
  /** A clause saying why the protocol's safety argument does not apply to this run; null if it applies. */
  readonly breach: string | null;
  /** Null if no search was needed. */
  readonly bounds: FutureBounds | null;
  /** Why an undecided slot can have no other outcome than those listed; null if that is not known. */
  readonly argument: string | null;
  /** A clause saying why the slot had to be searched; null if the protocol always is, or `breach` says why. */
  readonly inexact: string | null;
  /** What the protocol's paper allows beyond `outcomes`; null if nothing, or if there is no exact answer. */
  readonly paper: PaperDifference | null;
}

/** The names that Synod gives to the entries of a given state, whose author knows them by their ranks alone. */
const GIVEN_NAME = /^[A-Z]{1,3}$/;

/** Says how the paper differs, with its counter-example. */
export function paperText({ reason, outcomes }: PaperDifference): string {
  const { example } = outcomes[0]!;
  return example === null
    ? `The paper may allow more, depending on the packets in flight. ${reason}`
    : `The paper allows more. ${reason} By the paper’s rules: ${example}`;
}

export function futureVerdict(face: Face, answer: FutureAnswer): string {
  const { canChange, outcomes } = answer;
  const { chosen } = face.words;
  if (face.outcome !== undefined && outcomes.length > 0) return fatesVerdict(face, answer);
  const names = outcomes.map((one) => (one.free ? 'whatever is requested next' : quoted(face, answer, one)));
  const decided = outcomes.filter(({ id }) => id === null).length;
  const no = answer.paper === null ? 'No' : 'Not in Synod’s implementation';
  if (canChange === false && decided === 0) return `${no}. Nothing is ${chosen} here yet, but only ${names[0]} can be.`;
  if (canChange === false) return `No. In every future, ${names[0]} is ${chosen}.`;
  if (canChange === null && answer.inexact !== null)
    return `Synod cannot tell. ${names.length === 0 ? 'No outcome' : `No outcome other than ${names[0]}`} was found.`;
  if (canChange === null)
    return names.length === 0
      ? `No future was found in which anything is ${chosen} here.`
      : `No outcome other than ${names[0]} was found.`;
  if (decided > 1) return `Yes, it has changed: ${names.join(' and ')} are both ${chosen}.`;
  if (decided === 1) return `Yes: ${names[0]} is ${chosen}, but ${names.slice(1).join(' or ')} can be ${chosen} too.`;
  return `Yes: ${names.join(' or ')} can be ${chosen}.`;
}

/** Formats the verdict for a protocol that commits or aborts a value instead of choosing among values. */
function fatesVerdict(face: Face, { canChange, outcomes }: FutureAnswer): string {
  const fates = (verb: string): string[] => outcomes.map((one) => fateText(face, one, verb));
  if (canChange === false) return `No. In every future, ${fates('is')[0]}.`;
  if (canChange === null) return `In every future that was found, ${fates('is')[0]}.`;
  const clauses = outcomes.map((one) => fateText(face, one, one.id === null ? 'is' : 'can be'));
  return `Yes: ${clauses.join(outcomes.some(({ id }) => id === null) ? ', but also ' : ', or ')}.`;
}

/** Formats an outcome such as `red is aborted`. */
function fateText(face: Face, outcome: FutureOutcome, verb: string): string {
  const { value, fate } = face.outcome!(outcome.value);
  return `${outcome.free ? 'a new request' : value} ${verb} ${fate}`;
}

/** Quotes a command so that it reads as a noun: `c1: begin` becomes `c1’s “begin”`. */
function quoted(face: Face, answer: FutureAnswer, outcome: FutureOutcome): string {
  if (outcome.entry !== null && GIVEN_NAME.test(outcome.value))
    return `the entry of ${face.words.rank} ${face.rank(outcome.entry).text} (“${outcome.value}”)`;
  const { value } = outcome;
  if (face.readableValue === undefined) return outcomeName(face, answer, outcome);
  const command = commandIn(face, value);
  const noun =
    command?.type === 'operation'
      ? `${nameOf(command.client)}’s “${textOfOperation(command.operation)}”`
      : sortOf(value) === 'no-op'
        ? 'a no-op'
        : `“${face.readableValue(value)}”`;
  return outcomeName(face, answer, outcome, noun);
}

export function basisText(face: Face, answer: FutureAnswer): string {
  const { canChange, outcomes, proof, breach, bounds, argument, inexact } = answer;
  if (proof !== null) return `${argumentOf(face, proof, outcomes[0]!.value)} ${disksText(proof.erased)}`;
  const unsafe = breach === null ? '' : ` The safety argument does not apply: ${namedText(breach)}.`;
  if (canChange === false) return `${argument} ${disksText()}`;
  if (outcomes.filter(({ id }) => id === null).length > 1) return unsafe.trim();
  if (canChange === true)
    return `In these futures the network heals, and any packet may be delayed. ${argument ?? 'There may be other outcomes.'}${unsafe}`;
  const { schedules, stepsMax, states } = bounds!;
  const why = inexact === null ? '' : ` There is no exact answer, because ${inexact}.`;
  const orders = states === 0 ? '' : `, and ${states.toLocaleString('en')} states with other message orders`;
  const none =
    outcomes.length === 0 && inexact === null ? ' The cluster may be blocked, or need more steps to get this far.' : '';
  return `This is not a proof.${why} The search covered ${schedules} schedules of up to ${stepsMax} steps${orders}.${none}${unsafe}`;
}

function disksText(erased: readonly NodeId[] = []): string {
  if (erased.length === 0) return 'This assumes that disks keep their data.';
  const lost = `${nodeList(erased)} ${erased.length === 1 ? 'has since lost its disk' : 'have since lost their disks'}`;
  return `${lost}, and cannot vote as before. If too few copies are left, the cluster stops: the value can be lost, but not replaced.`;
}

/** Formats an outcome and its distance, such as `red chosen: 3 steps from here`. */
export function outcomeText(face: Face, answer: FutureAnswer, outcome: FutureOutcome): string {
  const { free, steps } = outcome;
  const { value, fate } = face.outcome?.(outcome.value) ?? {
    value: quoted(face, answer, outcome),
    fate: face.words.chosen,
  };
  const what = `${free ? 'A new request' : value} ${fate}`;
  return steps === 0 ? what : `${what}: ${steps} ${steps === 1 ? 'step' : 'steps'} from here`;
}

/** Describes the restarts and the election that lead to an outcome; empty if there are none. */
export function futurePathText(face: Face, { restarted, elected, withoutTcp }: FutureOutcome): string {
  return [
    ...(restarted.length === 0 ? [] : [`${nodeList(restarted)} ${restarted.length === 1 ? 'restarts' : 'restart'}.`]),
    ...(elected === null ? [] : [`${nameOf(elected.node)} is elected ${inRank(face, elected)}.`]),
    ...(withoutTcp ? ['This future is played without TCP, because a message in it must be lost or overtaken.'] : []),
  ].join(' ');
}

/** Names an outcome. Log entries with equal text are distinguished by their term or epoch. */
function outcomeName(
  face: Face,
  { outcomes }: FutureAnswer,
  { value, entry }: FutureOutcome,
  name = face.readableValue?.(value) ?? value,
): string {
  if (outcomes.filter((other) => other.value === value).length < 2) return name;
  return `${name} of ${entry === null ? `a new ${face.words.rank}` : `${face.words.rank} ${face.rank(entry).text}`}`;
}

function argumentOf(face: Face, { quorum, rank }: NonNullable<FutureAnswer['proof']>, value: string): string {
  if (rank === null) return face.whyFinal!(value);
  const { entries, words } = face;
  const votes = `${nodeList(quorum)} acknowledged it in ${words.rank} ${face.rank(rank).text}.`;
  return entries === undefined
    ? `${votes} Quorums intersect, so a later ${words.proposer} learns of this value and must propose it again.`
    : `${votes} Quorums intersect, so a later ${words.proposer} needs the vote of a ${words.voter} that ${entries.electionRule ?? 'has it'}.`;
}
