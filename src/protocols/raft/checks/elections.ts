import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { both, violationOf } from '#protocols/kit/proofs/violation.ts';
import { textOfMember } from '#protocols/log-service/command.ts';
import { getBounded, setBounded } from '#util/bounded.ts';
import type { EffectOf } from '../../log-family/checks/observer.ts';
import { commits } from './commits.ts';
import { serverOf, voterKey, type RaftFacts } from './facts.ts';

/** TermNeverFalls: a term in a message must be saved, and no lower than any that the sender announced before. */
export function onTerm(facts: RaftFacts, seq: number, node: NodeId, term: number): Violation | null {
  const server = serverOf(facts, node);
  const { term: saved, termSeq, announced, announcedSeq } = server;
  if (term > announced) {
    server.announced = term;
    server.announcedSeq = seq;
  }
  if (term <= saved && term >= announced) return null;
  const name = `${nameOf(node)} announced term ${term}`;
  if (term > saved)
    return violationOf('TermNeverFalls', 0, `${name}, but had saved only term ${saved}`, [termSeq, seq]);
  return violationOf('TermNeverFalls', 0, `${name} after it had announced term ${announced}`, [announcedSeq, seq]);
}

/** OneVotePerTerm: a vote must be saved before it is sent, and be the server's only vote in the term. */
export function onVoteGiven(facts: RaftFacts, seq: number, node: NodeId, to: NodeId, term: number): Violation | null {
  const { term: saved, vote, termSeq, diskId } = serverOf(facts, node);
  const name = `${nameOf(node)} voted for ${nameOf(to)} in term ${term}`;
  const key = voterKey(term, node, diskId);
  const before = getBounded(facts.votesSent, key);
  if (before === undefined) setBounded(facts.votesSent, key, { candidate: nameOf(to), seq });
  else if (before.candidate !== nameOf(to)) {
    return violationOf('OneVotePerTerm', 0, `${name}, and for ${before.candidate}`, [before.seq, seq]);
  }
  if (saved === term && vote.split('@')[0] === nameOf(to)) return null;
  const found = saved === term ? (vote === '' ? 'no vote' : `a vote for ${vote}`) : `term ${saved}`;
  return violationOf('OneVotePerTerm', 0, `${name}, but its disk holds ${found}`, [termSeq, seq]);
}

/** Checks ElectionSafety and LeaderCompleteness when a server becomes the leader. */
export function onLead(facts: RaftFacts, seq: number, node: NodeId, effect: EffectOf<'lead'>): Violation | null {
  const incomplete = commits.onLead(facts, seq, node, effect);
  if (!effect.on) return null;
  const term = effect.rank.round;
  const first = getBounded(facts.leaders, term);
  if (first === undefined) setBounded(facts.leaders, term, { node, seq });
  else if (first.seq !== seq) {
    const who =
      first.node === node
        ? `${nameOf(node)} was elected twice in term ${term}`
        : `${nameOf(first.node)} and ${nameOf(node)} were both elected in term ${term}`;
    return both(violationOf('ElectionSafety', 0, who, [first.seq, seq]), incomplete);
  }
  return incomplete;
}

/** Formats a saved vote: `n2`, or `n2@2` if the candidate has lost a disk. */
export const voteText = (vote: Parameters<typeof textOfMember>[0] | null): string =>
  vote === null ? '' : textOfMember(vote);
