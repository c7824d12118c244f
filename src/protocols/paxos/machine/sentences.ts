/**
 * Notes and replies whose wording differs between engine versions. They are part of events, so a run must keep its
 * original wording to replay exactly (src/protocols/kit/engine.ts).
 */
import type { Ballot } from '../../paxos-family/ballot.ts';
import { formatBallot, sameBallot } from '../../paxos-family/ballot.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { ENGINE_IGNORED_NOTES, ENGINE_REWORDED } from '#protocols/kit/engine.ts';
import { formatVote, quote } from './messages.ts';

interface Vote {
  readonly ballot: Ballot;
  readonly value: string;
}

interface Sentences {
  readonly notProposer: (node: NodeId, proposers: readonly NodeId[]) => string;
  readonly alreadyChosen: (instance: number, value: string) => string;
  /** The note for a phase that timed out. @param answers `promises` or `votes` */
  readonly timedOut: (answers: string, ballot: Ballot, instance: number) => string;
  /** The note for adopting an earlier value. @param vote the highest vote reported in phase 1 */
  readonly mustPropose: (vote: Vote, ballot: Ballot, wanted: string, instance: number) => string;
  /** The note for a prepare or accept that gets no reply. Earlier engines have none. */
  readonly ignored?: (type: 'prepare' | 'accept', ballot: Ballot, promised: Ballot, instance: number) => string;
  /** The note for a preempted ballot. @param pause the backoff, µs; `null` for an immediate retry */
  readonly overtaken: (ballot: Ballot, by: Ballot, pause: number | null, instance: number) => string;
  readonly otherChosen: (instance: number, value: string, wanted: string) => string;
  readonly resigned: (node: NodeId, instance: number) => string;
}

const ofEngine3: Sentences = {
  notProposer: (node, proposers) => `n${node} is no proposer; ask ${namesOf(proposers)}`,
  alreadyChosen: (instance, value) => `instance ${instance} had already chosen ${quote(value)}`,
  timedOut: (answers, ballot, instance) =>
    `heard of no quorum of ${answers} for ${formatBallot(ballot)} in time (instance ${instance})`,
  mustPropose: (vote, _, wanted, instance) =>
    `must propose ${formatVote(vote.ballot, vote.value)}, not its own ${quote(wanted)} (instance ${instance})`,
  overtaken: (ballot, by, pause, instance) => {
    const when = pause === null ? 'tries again at once' : `waits ${milliseconds(pause)}`;
    return `gives up ${formatBallot(ballot)}, overtaken by ${formatBallot(by)}; ${when} (instance ${instance})`;
  },
  otherChosen: (instance, value, wanted) =>
    `instance ${instance} has chosen ${quote(value)}, proposed by another, not ${quote(wanted)}`,
  resigned: (node, instance) => `n${node} stopped being a proposer before instance ${instance} was known chosen`,
};

const ofEngine4: Sentences = {
  notProposer: (node, proposers) => `n${node} is not a proposer; ask ${namesOf(proposers)}`,
  alreadyChosen: (instance, value) => `${quote(value)} was already chosen in instance ${instance}`,
  timedOut: (answers, ballot, instance) =>
    `timed out waiting for a quorum of ${answers} for ${formatBallot(ballot)} (instance ${instance})`,
  mustPropose: (vote, _, wanted, instance) =>
    `had to propose ${formatVote(vote.ballot, vote.value)}, not its own ${quote(wanted)} (instance ${instance})`,
  overtaken: (ballot, by, pause, instance) => {
    const when = pause === null ? 'retries at once' : `retries in ${milliseconds(pause)}`;
    return `gave up ${formatBallot(ballot)}, overtaken by ${formatBallot(by)}; ${when} (instance ${instance})`;
  },
  otherChosen: (instance, value, wanted) =>
    `another proposer's ${quote(value)} was chosen in instance ${instance}, not ${quote(wanted)}`,
  resigned: (node, instance) =>
    `n${node} is no longer a proposer, and does not know what will be chosen in instance ${instance}`,
};

const ofEngine8: Sentences = {
  ...ofEngine4,
  mustPropose: (vote, ballot, wanted, instance) =>
    `had to propose ${quote(vote.value)} in ballot ${formatBallot(ballot)}, not its own ${quote(wanted)}: a promise reported it from ballot ${formatBallot(vote.ballot)} (instance ${instance})`,
  ignored: (type, ballot, promised, instance) => {
    const why = sameBallot(ballot, promised) ? 'already promised that ballot' : `promised ${formatBallot(promised)}`;
    return `ignored ${type} ${formatBallot(ballot)}: it had ${why} (instance ${instance})`;
  },
};

/** Returns the wording used by the run's engine version. */
export function sentencesOf({ engine }: { readonly engine: number }): Sentences {
  return engine < ENGINE_REWORDED ? ofEngine3 : engine < ENGINE_IGNORED_NOTES ? ofEngine4 : ofEngine8;
}

function milliseconds(time: number): string {
  return `${Math.round(time / 1000)} ms`;
}

function namesOf(nodes: readonly NodeId[]): string {
  return nodes.map((node) => `n${node}`).join(', ');
}
