/** Says what ZAB's messages carry, and why an election has gone as it has. */
import type { VoteCast } from '#protocols/kit/log-steps.ts';
import type { Namer } from '#protocols/kit/obstacle.ts';
import type { Reaction, StepRecord } from '#protocols/kit/trace.ts';
import { serverIn } from '#protocols/log-service/hand/standing.ts';
import { clientGist, logCommandText } from '#protocols/log-service/hand/words.ts';
import type { ZabStanding } from '../machine/by-hand.ts';
import type { Choice, ZabMessage } from '../machine/messages.ts';
import { beats, isAhead, zxidText } from '../machine/zxid.ts';

export function gistOf(message: ZabMessage, name: Namer): string | undefined {
  if (message.type === 'vote')
    return `for ${message.choice.leader === 0 ? 'nobody' : name(message.choice.leader)}, round ${message.round}`;
  if (message.type === 'propose') return `${zxidText(message.entry)} ${logCommandText(message.entry.command)}`;
  if (!('epoch' in message)) return clientGist(message);
  const upTo = 'upTo' in message ? message.upTo : 'to' in message ? message.to.index : null;
  return `${upTo === null ? '' : `up to ${upTo}, `}epoch ${message.epoch}`;
}

/** A vote is not a reply, so this reads whom each server that has heard a vote ends up with. */
export function votesCast({ view, step, reactions, before }: StepRecord): VoteCast[] {
  if (step.type !== 'ask-votes' && step.type !== 'elect') return [];
  const candidate = step.node;
  const stood = serverIn<ZabStanding>(before, candidate)?.own;
  const voters = reactions.filter(({ input }) => input?.label === 'vote' && input.from === candidate);
  return [...new Set(voters.map(({ node }) => node))].flatMap((voter) => {
    const own = serverIn<ZabStanding>(view, voter);
    if (own === undefined || stood === undefined || !own.mayLead) return [];
    const vote = { candidate, voter, rank: null, isPreVote: false, refusal: null };
    const { choice } = own;
    return choice.leader === candidate
      ? vote
      : { ...vote, instead: choice.leader, refusal: whyBetter(choice, stood, view.name) };
  });
}

function whyBetter(choice: Choice, other: Choice, name: Namer): string {
  const [winner, loser] = [name(choice.leader), name(other.leader)];
  if (!beats(choice, other)) return '';
  if (!isAhead(choice, other))
    return `between equal histories the higher ID wins, and ${winner} comes after ${loser} in the list of servers`;
  return choice.current > other.current
    ? `the history of ${winner} is of epoch ${choice.current}, and that of ${loser} of epoch ${other.current}`
    : `the last zxid of ${winner} is ${zxidText(choice.last)}, and that of ${loser} ${zxidText(other.last)}`;
}

export function rejection({ node, input, sent, standing }: Reaction): string | null {
  const own = serverIn({ standing: () => standing }, node);
  const isIgnored = input?.label === 'propose' && sent.length === 0 && own !== undefined && own.leader !== input.from;
  return isIgnored ? 'it no longer follows that leader' : null;
}
