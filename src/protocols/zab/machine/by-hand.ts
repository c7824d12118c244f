/** A server By hand (src/protocols/log-service/hand): what it reports, and what it does when a step prompts it. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { acknowledge } from '#protocols/log-service/hand/machine.ts';
import type { Prompt, ServerStanding } from '#protocols/log-service/hand/standing.ts';
import type { Belief } from '#protocols/kit/mutants/belief.ts';
import { nodesOf } from '../../log-family/machine/members.ts';
import { startElection } from './election.ts';
import { credentialsOf } from './history.ts';
import { isVoter, memberStatusOf } from './members.ts';
import type { Choice } from './messages.ts';
import type { Out, ServerState } from './state.ts';

/** A server counts as a candidate until it follows another, or is established as the leader. */
export interface ZabStanding extends ServerStanding {
  readonly phase: ServerState['phase'];
  /** The candidate that it votes for, or has elected. */
  readonly choice: Choice;
  /** What it would stand with. */
  readonly own: Choice;
  /** A leader's match index for each follower that has its history. */
  readonly match: { readonly [node: NodeId]: number };
}

export function standing(state: ServerState): Omit<ZabStanding, 'asked'> {
  const { mode, phase, node, leading, accepted, choice } = state;
  const agreeing = [...state.receivedVotes].filter(
    ([, vote]) => vote.round === state.round && vote.choice.leader === node,
  );
  const synced = [...(leading?.followers ?? [])].filter(([, { stage }]) => stage === 'synced');
  return {
    role: mode === 'following' ? 'follower' : phase === 'broadcast' ? 'leader' : 'candidate',
    status: memberStatusOf(state),
    rank: { round: accepted, node: 0 },
    leader: state.leader,
    mayLead: isVoter(state),
    trusts: mode !== 'looking',
    isLeased: false,
    members: state.configs.map(({ members }) => nodesOf(members)),
    last: state.last,
    round: leading?.epoch || Math.max(accepted, state.highestEpochSeen) + 1,
    votes: choice.leader === node ? [node, ...(leading?.followers.keys() ?? agreeing.map(([voter]) => voter))] : [],
    phase,
    choice,
    own: { leader: node, ...credentialsOf(state) },
    match: Object.fromEntries(synced.map(([follower, { match }]) => [follower, match])),
  };
}

/** Every server that misses its leader stands itself. A connection loses nothing, so nothing is sent again. */
export function onPrompt(state: ServerState, id: number, prompt: Prompt, out: Out): void {
  acknowledge(state, id, prompt, out);
  if (prompt.action === 'distrust' || prompt.action === 'campaign') startElection(state, out);
}

export function beliefs({ mode, leader, choice, leading, commit, last }: ServerState): Belief[] {
  const all: Belief[] = [
    { type: 'commit', slot: commit },
    { type: 'last', slot: last },
  ];
  if (mode === 'looking' && choice.leader !== 0) all.push({ type: 'candidate', node: choice.leader });
  if (mode === 'following') all.push({ type: 'follows', node: leader! });
  if (leading?.confirmed) all.push({ type: 'confirmed', round: leading.confirmed });
  for (const [node, { match }] of leading?.followers ?? []) all.push({ type: 'match', node, slot: match });
  return all;
}
