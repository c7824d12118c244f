/** A server By hand (src/protocols/log-service/hand): what it reports, and what it does when a step prompts it. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { acknowledge } from '#protocols/log-service/hand/machine.ts';
import type { Prompt, ServerStanding } from '#protocols/log-service/hand/standing.ts';
import type { Belief } from '#protocols/kit/mutants/belief.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { entryAt } from '../../log-family/machine/log.ts';
import { askAgain, onElectionTimer } from './election.ts';
import { defendsLeadership, mayCampaign, onContactExpired } from './election-timeout.ts';
import { termAt } from './log.ts';
import { groupsOf, latestConfig, memberStatusOf } from './members.ts';
import { resendUpTo } from './replication.ts';
import type { Out, ServerState } from './state.ts';
import { stepDown } from './terms.ts';
import { CONTACT } from './timers.ts';

export interface RaftStanding extends ServerStanding {
  readonly vote: NodeId | null;
  readonly lastTerm: number;
  /** A leader's match index for each follower. */
  readonly match: { readonly [node: NodeId]: number };
}

export function standing(state: ServerState): Omit<RaftStanding, 'asked'> {
  const { mode, term, election, leading, last } = state;
  return {
    role: election?.isPreVote ? 'pre-candidate' : mode,
    status: memberStatusOf(state),
    rank: { round: term, node: 0 },
    leader: state.leader,
    mayLead: mayCampaign(state),
    trusts: state.heardFromLeader || defendsLeadership(state),
    isLeased: state.leaseGranted,
    members: groupsOf(latestConfig(state)),
    last,
    round: mode === 'follower' ? term + 1 : term,
    votes: [...(election?.votes.keys() ?? [])],
    vote: state.vote?.node ?? null,
    lastTerm: termAt(state, last) ?? 0,
    match: Object.fromEntries([...(leading?.followers ?? [])].map(([node, { match }]) => [node, match])),
  };
}

export function onPrompt(state: ServerState, id: number, prompt: Prompt, out: Out): void {
  acknowledge(state, id, prompt, out);
  if (prompt.action === 'distrust') distrust(state, out);
  else if (prompt.action === 'ask-again') askAgain(state, prompt.to, out);
  else if (prompt.action === 'send-again') resendUpTo(state, prompt.to, prompt.slots.at(-1)!);
  else if (prompt.action === 'campaign') {
    if (state.mode === 'leader') stepDown(state, out);
    onElectionTimer(state, out);
  }
}

/** A leader that yields still leads, until it hears of a higher term. Then it serves no more reads, so leases hold. */
function distrust(state: ServerState, out: Out): void {
  if (state.mode === 'leader') state.yieldsIn = state.term;
  if (state.leaseGranted || !state.heardFromLeader) return;
  onContactExpired(state);
  out.push({ type: 'cancelTimer', name: CONTACT });
}

export function beliefs(state: ServerState): Belief[] {
  const { term, vote, election, leading, commit, saved, last } = state;
  const all: Belief[] = [
    { type: 'commit', slot: commit },
    { type: 'last', slot: last },
  ];
  for (let slot = saved + 1; slot <= last; slot++) {
    const entry = entryAt(state, slot);
    if (entry)
      all.push({ type: 'vote', slot, rank: { round: entry.term, node: entry.leader }, value: textOf(entry.command) });
  }
  if (vote !== null) all.push({ type: 'candidate', node: vote.node });
  for (const node of election?.votes.keys() ?? []) all.push({ type: 'votes', rank: { round: term, node: 0 }, node });
  for (const [node, { match }] of leading?.followers ?? []) all.push({ type: 'match', node, slot: match });
  return all;
}
