/** Converts between given servers and disk records. */
import { listText } from '#protocols/kit/face/listing.ts';
import { commandName, GIVEN_ROUND_MAX } from '#protocols/kit/given.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { NO_OP, textOf } from '#protocols/log-service/command.ts';
import { compareBallots, formatBallot, isBallot, NO_BALLOT, type Ballot } from '../../paxos-family/ballot.ts';
import { ballotRecord, bornRecord, logRecord, readRecord, roundRecord, type StoredFact } from '../machine/records.ts';
import type { GivenPaxosServer } from './rules.ts';
import { NO_OP_NAME, SLOTS_MAX, type GivenVotes } from './votes.ts';

/** @param round the highest round that the server used, so that it never uses a given ballot again; 0 for none */
export function diskOf(promised: Ballot, round: number, votes: GivenVotes): Saved[] {
  const cast = votes.flatMap((vote, at) => {
    if (vote === null) return [];
    const command = vote.value === NO_OP_NAME ? NO_OP : ({ type: 'no-op', name: vote.value } as const);
    return logRecord(at + 1, { ballot: vote.ballot, command });
  });
  return [
    bornRecord(1, true),
    ...(round === 0 ? [] : [roundRecord(round)]),
    ...(isBallot(promised) ? [ballotRecord(promised)] : []),
    ...cast,
  ];
}

const votesAmong = (facts: readonly (StoredFact | null)[]) => facts.filter((fact) => fact?.type === 'vote');
const promiseAmong = (facts: readonly (StoredFact | null)[]): Ballot =>
  facts.find((fact) => fact?.type === 'ballot')?.ballot ?? NO_BALLOT;

function fits(fact: StoredFact | null): boolean {
  switch (fact?.type) {
    case 'snapshot':
      return false;
    case 'born':
      return fact.diskId === 1 && fact.member;
    case 'ballot':
      return fact.ballot.round <= GIVEN_ROUND_MAX;
    case 'vote':
      return fact.slot <= SLOTS_MAX && fact.vote.command.type !== 'members';
    default:
      return true;
  }
}

/**
 * Returns the promises and votes on the disks, or `null` if they hold more than a given state can. Commands are named
 * A, B, C, … by slot, then ballot.
 */
export function serversOnDisks(disks: ReadonlyMap<NodeId, readonly Saved[]>): GivenPaxosServer[] | null {
  const servers = [...disks].map(([node, records]) => ({ node, facts: records.map(readRecord) }));
  const all = servers.flatMap(({ facts }) => facts);
  if (!all.every(fits)) return null;
  const texts = votesAmong(all)
    .sort((a, b) => a.slot - b.slot || compareBallots(a.vote.ballot, b.vote.ballot))
    .map(({ vote }) => textOf(vote.command));
  const commands = [...new Set(texts)].filter((text) => text !== NO_OP_NAME);
  return servers.map(({ node, facts }) => {
    const cast = new Map(votesAmong(facts).map(({ slot, vote }) => [slot, vote]));
    const votes = Array.from({ length: Math.max(0, ...cast.keys()) }, (_, at) => {
      const vote = cast.get(at + 1);
      if (vote === undefined) return null;
      const number = commands.indexOf(textOf(vote.command));
      return { ballot: vote.ballot, value: number < 0 ? NO_OP_NAME : commandName(number) };
    });
    return { node, promised: promiseAmong(facts), votes };
  });
}

export function describeDisk(records: readonly Saved[]): string {
  const facts = records.map(readRecord);
  const promised = promiseAmong(facts);
  const promise = isBallot(promised) ? `a promise of ${formatBallot(promised)}` : 'no promise';
  const votes = votesAmong(facts).map(
    ({ slot, vote }) => `${textOf(vote.command)} in slot ${slot} (ballot ${formatBallot(vote.ballot)})`,
  );
  if (votes.length === 0) return `${promise} and no vote`;
  return `${promise} and ${votes.length === 1 ? 'a vote' : 'votes'} for ${listText(votes)}`;
}
