/** A server By hand (src/protocols/log-service/hand): what it reports, and what it does when a step prompts it. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { acknowledge } from '#protocols/log-service/hand/machine.ts';
import type { Prompt, ServerStanding } from '#protocols/log-service/hand/standing.ts';
import { getPaged, pagedEntries } from '#util/paged.ts';
import type { Belief } from '#protocols/kit/mutants/belief.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { sameBallot } from '../../paxos-family/ballot.ts';
import { sendChosen, sendQuery } from './catchup.ts';
import { campaign, nextBallot, stepDown } from './election.ts';
import { configAt, isQuorumOf, latestConfig, mayLead, nodesOf, memberStatusOf } from './members.ts';
import { ITEMS_MAX, type SlotItem } from './messages.ts';
import { missesLeader, startPreVote } from './prevote.ts';
import { send, type Out, type ServerState, type Term } from './state.ts';

export interface MultiPaxosStanding extends ServerStanding {
  readonly applied: number;
  /** The later slots that it knows to be chosen, and those in which it has voted in its promised ballot. */
  readonly chosen: readonly number[];
  readonly voted: readonly number[];
  /** Whether a leader still needs promises, after a change of members. */
  readonly isUncovered: boolean;
  /** For each slot that a leader has proposed and does not know to be chosen, the members whose votes it lacks. */
  readonly lacking: { readonly [slot: number]: readonly NodeId[] };
}

const isLeased = ({ leaseHolder, node }: ServerState): boolean => leaseHolder !== null && leaseHolder !== node;

export function standing(state: ServerState): Omit<MultiPaxosStanding, 'asked'> {
  const { mode, term, applied, promised } = state;
  const preVote = mode === 'follower' && !state.heardSinceTimer ? state.preVoteRound : null;
  const chosen = [...pagedEntries(state.chosen, applied + 1)].map(([slot]) => slot);
  const votes = [...pagedEntries(state.votes, applied + 1)];
  const promises = [...(term?.answers ?? [])].filter(([, { cursor }]) => cursor === 0);
  const lacking = [...(term?.proposals ?? [])].map(([slot, { voters }]) => {
    return [slot, nodesOf(configAt(state, slot).members).filter((node) => !voters.includes(node))];
  });
  return {
    role: preVote === null ? mode : 'pre-candidate',
    status: memberStatusOf(state),
    rank: promised,
    leader: state.leader?.node ?? null,
    mayLead: mayLead(state),
    trusts: state.config.preVote === true && !missesLeader(state),
    isLeased: isLeased(state),
    members: [nodesOf(state.configs[0]!.members)],
    last: Math.max(applied, chosen.at(-1) ?? 0, votes.at(-1)?.[0] ?? 0),
    round: (term?.ballot ?? nextBallot(state)).round,
    votes: (preVote ? [...preVote.answers].filter(([, { granted }]) => granted) : promises).map(([node]) => node),
    applied,
    chosen,
    voted: votes.flatMap(([slot, { ballot }]) => (sameBallot(ballot, promised) ? slot : [])),
    isUncovered:
      mode === 'leader' &&
      !isQuorumOf(
        state,
        1,
        latestConfig(state),
        promises.map(([node]) => node),
      ),
    lacking: Object.fromEntries(lacking),
  };
}

export function onPrompt(state: ServerState, id: number, prompt: Prompt, out: Out): void {
  const { term } = state;
  acknowledge(state, id, prompt, out);
  if (prompt.action === 'distrust' && term !== null) state.yieldsIn = term.ballot.round;
  else if (prompt.action === 'distrust') distrust(state);
  else if (prompt.action === 'ask-again') askAgain(state, prompt.to, out);
  else if (prompt.action === 'send-again' && term !== null) sendAgain(state, term, prompt, out);
  else if (prompt.action === 'campaign' && mayLead(state) && !isLeased(state)) {
    stepDown(state, out, true);
    // Any unused round will do for a ballot.
    state.highestRoundSeen = Math.max(state.highestRoundSeen, (prompt.round ?? 1) - 1);
    if (!state.config.preVote) return campaign(state, out);
    distrust(state);
    startPreVote(state, out);
  }
}

function distrust(state: ServerState): void {
  state.leader = null;
  state.leaderTimedOut = true;
  state.heardSinceTimer = false;
  state.preVoteRound = null;
}

function askAgain(state: ServerState, to: NodeId, out: Out): void {
  const { term, preVoteRound, applied } = state;
  const cursor = term?.answers.get(to)?.cursor;
  if (cursor) send(to, { type: 'prepare', ballot: term!.ballot, from: cursor }, out);
  else if (preVoteRound !== null && nodesOf(state.configs[0]!.members).includes(to))
    send(to, { type: 'prevote', ballot: preVoteRound.ballot, from: applied + 1 }, out);
  if (applied < state.catchUpTarget) sendQuery(state, to, out);
}

/** Repeats the leader's own accepts. For any other chosen slot, or to a server that cannot vote, it tells the value. */
function sendAgain(state: ServerState, { ballot }: Term, prompt: Extract<Prompt, { action: 'send-again' }>, out: Out) {
  const { to, slots, canVote } = prompt;
  if (slots[0]! <= state.compactedUpTo) return sendChosen(state, to, slots[0]!, out);
  const items: SlotItem[] = [];
  for (const slot of slots) {
    const [vote, chosen] = [getPaged(state.votes, slot), getPaged(state.chosen, slot)];
    if (vote !== undefined && sameBallot(vote.ballot, ballot) && (canVote || chosen === undefined))
      send(to, { type: 'accept', ballot, slot, command: vote.command, upTo: state.applied }, out);
    else if (chosen !== undefined && items.length < ITEMS_MAX) items.push({ slot, ...chosen });
  }
  if (items.length > 0) send(to, { type: 'learned', items, more: false }, out);
}

export function beliefs({ votes, applied, round, term }: ServerState): Belief[] {
  const all: Belief[] = [{ type: 'commit', slot: applied }];
  for (const [slot, { ballot: rank, command }] of pagedEntries(votes))
    all.push({ type: 'vote', slot, rank, value: textOf(command) });
  if (round > 0) all.push({ type: 'used', round });
  if (term === null) return all;
  for (const [node, { cursor }] of term.answers)
    if (cursor === 0) all.push({ type: 'promises', rank: term.ballot, node });
  for (const { slot, ballot: rank, command } of term.reported.values())
    all.push({ type: 'adopted', slot, rank, value: textOf(command) });
  return all;
}
