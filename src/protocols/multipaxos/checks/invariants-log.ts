import { compareBallots } from '../../paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { ENGINE_ALL_VIOLATIONS, ENGINE_VOTES } from '#protocols/kit/engine.ts';
import { getPaged } from '#util/paged.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { Effect, NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { both, violationOf } from '#protocols/kit/proofs/violation.ts';
import { sortOf, textOf } from '#protocols/log-service/command.ts';
import { wasRequested } from '#protocols/log-service/client/checks.ts';
import {
  advance,
  configAt,
  formatVote,
  isMember,
  proposalAt,
  proposalsIn,
  serverOf,
  slotOf,
  votersFor,
} from './facts.ts';
import type { ChosenCommandFact, MultiPaxosFacts, MultiPaxosSlotFacts, CommandVote, CountedVoter } from './facts.ts';
import type { MultiPaxosMessage, SlotItem } from '../machine/messages.ts';

type Of<Type extends Effect<MultiPaxosMessage>['type']> = Extract<Effect<MultiPaxosMessage>, { type: Type }>;

export function markChosen(
  facts: MultiPaxosFacts,
  seq: number,
  slot: number,
  record: MultiPaxosSlotFacts,
  vote: CommandVote,
  nodes: readonly NodeId[],
  voters: readonly CountedVoter[],
): Violation | null {
  const { chosen } = record;
  if (chosen?.text === vote.text) return null;
  const seqs = voters.map((voter) => voter.seq);
  const own: ChosenCommandFact = { ballot: vote.ballot, text: vote.text, seq: vote.seq, nodes, seqs };
  const name = (): string => `in slot ${slot}, ${chosenText(own)}`;
  if (chosen) {
    const text = `two commands are chosen in slot ${slot}: ${acceptedByText(chosen)}, and ${acceptedByText(own)}`;
    return violationOf('Agreement', slot, text, [...chosen.seqs, ...seqs, seq], `${name()}, but ${chosenText(chosen)}`);
  }
  record.chosen = own;
  const other = proposalsIn(record).find(
    ({ ballot, text }) => compareBallots(ballot, vote.ballot) > 0 && text !== vote.text,
  );
  const proposal = proposalAt(record, vote.ballot);
  advance(facts);
  let violation = contradictsEarly(record, slot, vote.text, name, [...seqs, seq]);
  if (other) {
    const text = `${name()}, but ${formatVote(other)} is proposed there`;
    violation = both(violationOf('ChosenStays', slot, text, [other.seq, ...seqs, seq]), violation);
  }
  if (
    sortOf(vote.text) !== 'command' ||
    // A named no-op is a command of the given state, which a client requested before the run.
    (proposal?.command.type === 'no-op' && proposal.text === vote.text) ||
    (proposal && wasRequested(facts, proposal.command, proposal.text === vote.text ? undefined : vote.text))
  )
    return violation;
  return both(violation, violationOf('Validity', slot, `${name()}, but no client asked for that`, [...seqs, seq]));
}

/** Checks Agreement against a command that a server learned before any was chosen. */
function contradictsEarly(
  { early }: MultiPaxosSlotFacts,
  slot: number,
  text: string,
  name: () => string,
  seqs: readonly number[],
): Violation | null {
  if (early === null || early.text === text) return null;
  const sentence = `${name()}, but ${nameOf(early.node)} had learned ${formatVote(early)}`;
  return violationOf('Agreement', slot, sentence, [early.seq, ...seqs]);
}

function acceptedByText(chosen: ChosenCommandFact): string {
  return `${formatVote(chosen)}, accepted by ${chosen.nodes.map(nameOf).join(', ')}`;
}

export function chosenText(chosen: ChosenCommandFact): string {
  return `${formatVote(chosen)} is accepted by ${chosen.nodes.map(nameOf).join(', ')}`;
}

export function onChosen(facts: MultiPaxosFacts, seq: number, node: NodeId, effect: Of<'chosen'>): Violation | null {
  const violation = checkChosen(facts, seq, node, effect);
  if (violation === null || facts.engine < ENGINE_ALL_VIOLATIONS) return violation;
  const { slot, rank: ballot, value: text } = effect;
  const record = slotOf(facts, slot);
  const name = (): string => `${nameOf(node)} learned ${formatVote({ ballot, text })} in slot ${slot}`;
  if (record.chosen === null) record.early ??= { node, ballot, text, seq };
  return both(violation, contradictsEarly(record, slot, text, name, [seq]));
}

function checkChosen(facts: MultiPaxosFacts, seq: number, node: NodeId, effect: Of<'chosen'>): Violation | null {
  const { slot, rank: ballot, value, quorum } = effect;
  const record = getPaged(facts.slots, slot);
  // An earlier engine has forgotten the slot.
  if (record === undefined && slot <= facts.reference.applied) return null;
  const voters = votersFor(facts, record, { ballot, text: value });
  const config = configAt(facts, slot);
  // A conflicting chosen command is more informative than missing votes, so report that instead.
  const isOther = facts.engine >= ENGINE_VOTES && record?.chosen != null && record.chosen.text !== value;
  for (const member of isOther ? [] : quorum) {
    if (voters.some((voter) => voter.node === member && isMember(config, member, voter.diskId))) continue;
    const vote = formatVote({ ballot, text: value });
    const name = `${nameOf(node)} learned ${vote} in slot ${slot}`;
    const text = `${name} from a vote of ${nameOf(member)}, but no member of that slot cast that vote`;
    const ofEngine3 = `${name} by the vote of ${nameOf(member)}, which is none of a member of that slot`;
    return violationOf('ChosenByQuorum', slot, text, [...voters.map((voter) => voter.seq), config.seq, seq], ofEngine3);
  }
  const { quorum: system } = serverOf(facts, ballot.node).config;
  const enough = quorum.length === 0 || isQuorum(system, 2, config.nodes, quorum);
  return checkLearned(facts, seq, node, slot, { ballot, text: value }, enough);
}

export function onLearned(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  items: readonly SlotItem[],
): Violation | null {
  let violation: Violation | null = null;
  for (const { slot, ballot, command } of items)
    violation = both(violation, checkLearned(facts, seq, node, slot, { ballot, text: textOf(command) }, true));
  return violation;
}

function checkLearned(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  vote: Pick<CommandVote, 'ballot' | 'text'>,
  enough: boolean,
): Violation | null {
  const record = getPaged(facts.slots, slot);
  const chosen = record?.chosen ?? null;
  if (chosen !== null && enough && chosen.text === vote.text) return null;
  const name = `${nameOf(node)} learned ${formatVote(vote)} in slot ${slot}`;
  if (chosen === null && slot <= facts.reference.applied) return null;
  const differs =
    chosen === null || chosen.text === vote.text
      ? null
      : violationOf('Agreement', slot, `${name}, but ${chosenText(chosen)}`, [...chosen.seqs, seq]);
  if (chosen !== null && enough) return differs;
  const seqs = votersFor(facts, record, vote).map((voter) => voter.seq);
  const text = `${name}, but no quorum of that slot’s members had accepted it`;
  return both(violationOf('ChosenByQuorum', slot, text, [...seqs, seq]), differs);
}

/** Checks ChosenByQuorum when a server announces that all slots up to `upTo` are chosen. */
export function onUpTo(facts: MultiPaxosFacts, seq: number, node: NodeId, upTo: number): Violation | null {
  const { applied, appliedSeq } = facts.reference;
  if (upTo <= applied) return null;
  const text = `${nameOf(node)} announced that slots up to ${upTo} are chosen, but slot ${applied + 1} is not`;
  const ofEngine3 = `${nameOf(node)} said that all up to slot ${upTo} is chosen, but slot ${applied + 1} is not`;
  return violationOf('ChosenByQuorum', applied + 1, text, [appliedSeq, seq], ofEngine3);
}

export function onApply(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  { from, to }: Of<'apply'>,
): Violation | null {
  const server = serverOf(facts, node);
  const { applied: before, appliedSeq } = server;
  server.applied = Math.max(before, to);
  server.appliedSeq = seq;
  const { reference } = facts;
  if (from === before + 1 && to <= reference.applied) return null;
  const name = `${nameOf(node)} applied ${from === to ? `slot ${from}` : `slots ${from} to ${to}`}, but`;
  const ofEngine3 = `${nameOf(node)} applied the slots ${from} to ${to}, but`;
  if (from !== before + 1) {
    const [last, lastThen] = before === 0 ? ['none', 'none'] : [`only slots up to ${before}`, `those up to ${before}`];
    return violationOf(
      'AppliedInOrder',
      from,
      `${name} before that ${last}`,
      [appliedSeq, seq],
      `${ofEngine3} it had applied ${lastThen}`,
    );
  }
  const next = reference.applied + 1;
  const why = `slot ${next} is not chosen`;
  return violationOf('AppliedInOrder', next, `${name} ${why}`, [reference.appliedSeq, seq], `${ofEngine3} ${why}`);
}

export function onMembers(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  { slot, members }: Of<'members'>,
): Violation | null {
  const known = facts.reference.configs.find((config) => config.from === slot);
  if (known === undefined || known.nodes.join() === members.join()) return null;
  const [taken, right] = [members, known.nodes].map((nodes) => nodes.map(nameOf).join(', '));
  const text = `${nameOf(node)} uses ${taken} as the members from slot ${slot} on, but the log says ${right}`;
  const ofEngine3 = `${nameOf(node)} takes ${taken} for the members from slot ${slot} on, but the log says ${right}`;
  return violationOf('OnlyMembersVote', slot, text, [known.seq, seq], ofEngine3);
}
