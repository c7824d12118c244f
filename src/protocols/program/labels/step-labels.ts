/**
 * Places the labels of a step among its effects. A crash at a save drops the effects after it, so a label counts only
 * if the others could have heard of it.
 */
import { ENGINE_SAFE_DEPARTURES } from '#protocols/kit/engine.ts';
import { isClient, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { EMPTY_SORTED, getSorted, withSorted } from '#util/sorted-map.ts';
import type { ProgramEffects } from '../messages.ts';
import type { PuppetTurn } from '../turn.ts';
import {
  labelEffect,
  labelIn,
  mainLabel,
  skipsPhaseOne,
  type BallotLabel,
  type Label,
  type LearnedLabel,
} from './label.ts';
import { beginStep, noteSaid, promiseCounted, skipsItself, unsay } from './own-acceptor.ts';
import { voteAnnounced, voteCounted, voteReported } from './own-acceptor.ts';
import { isEarly, learn, restartSlots, say } from './slots.ts';
import { ballotId, NO_LABELS, type LastStep, type NodeLabels } from './state.ts';
import { labelChecksMade } from './unchecked.ts';

/**
 * Rewrites `turn.out`, in which only the labels for `synod` are effects so far.
 * @param from the sender of the step's message, if any
 */
export function settleLabels(turn: PuppetTurn, from: NodeId | null): void {
  const { state, port, out } = turn;
  const decides = state.setup.config.instances !== undefined;
  const all = out.flatMap(labelsOf);
  if (all.length === 0 && !decides && port.shared.paxos.seen.length === 0) return;
  const before = state.paxos.slots;
  const saves: { records: readonly Saved[]; labels: BallotLabel[] }[] = [];
  const said = new Set<string>();
  const ofBallots = all.filter((label) => label.is !== 'learned');
  beginStep(turn, from, ofBallots);

  /** A crash may have kept the proposal of an inferred vote from leaving. */
  function emitInferred(vote: BallotLabel): void {
    [...takeUnsent(turn, (one) => 'ballot' in one && ballotId(one) === ballotId(vote)), vote].forEach(emit);
  }

  function emit(given: BallotLabel): void {
    const key = JSON.stringify({ ...given, how: null });
    if (said.has(key)) return;
    said.add(key);
    const label: BallotLabel = skipsItself(turn, given) ? { ...given, skipsItself: true } : given;
    const { instance, vote } = label;
    if (vote !== undefined) {
      // The next ballot's promise may travel with the vote that it reports, in either order.
      const isVote = (one: Label): one is BallotLabel => votesFor(one, instance, vote.value, vote.ballot);
      for (const one of [...takeUnsent(turn, isVote), ...all.filter(isVote)]) emit(one);
      voteReported(turn, label).forEach(emitInferred);
    }
    // The node's own promise may be labelled later in the step.
    const isPromised = ofBallots.some((one) => one.is === 'promise' && ballotId(one) === ballotId(label));
    if (!isPromised) promiseCounted(turn, label).forEach(emit);
    record(turn, withRefuser(turn, isEarly(turn, label) ? { ...label, isEarly: true } : label, from));
    noteSaid(turn, label);
    saves.at(-1)?.labels.push(label);
    if (decides) say(turn, label);
  }

  const own: BallotLabel[] = [];
  const learned: LearnedLabel[] = [];
  const replies: ProgramEffects = [];
  for (const effect of out.splice(0)) {
    if (effect.type === 'label') {
      const label = labelIn(effect);
      if (label.is === 'learned') learned.push(label);
      else own.push(label);
    } else if (effect.type === 'decided' && decides) {
      learned.push({ is: 'learned', instance: String(effect.slot), slot: effect.slot, value: effect.value });
    } else if (effect.type === 'reply') replies.push(effect);
    else {
      // What a node tells itself shows only with its next message.
      if (effect.type === 'send') [...own.splice(0), ...(effect.message.labels ?? [])].forEach(emit);
      if (effect.type === 'send' && !effect.message.labels && (effect.to !== from || from === state.setup.node))
        voteAnnounced(turn, ofBallots).forEach(emitInferred);
      if (effect.type === 'save') saves.push({ records: effect.records, labels: [] });
      out.push(effect);
    }
  }
  own.forEach(emit);
  // A learner may count its own vote of this step.
  for (const label of learned) {
    if (getSorted(state.paxos.slots, label.slot)?.chosen?.value === label.value) continue;
    takeUnsent(turn, (one, isSaved) => isSaved && votesFor(one, label.instance, label.value)).forEach(emit);
    voteCounted(turn, label).forEach(emitInferred);
    record(turn, withCause(turn, label, from));
    if (decides) learn(turn, label);
  }
  out.push(...replies);
  const isSure = saves.length === 0 || port.savesAtOnce(state.setup.node);
  keep(turn, { slots: state.paxos.slots, last: isSure ? null : { before, saves } });
}

function withRefuser({ state, cause }: PuppetTurn, label: BallotLabel, from: NodeId | null): BallotLabel {
  const isAnswer = label.is === 'accept' && mainLabel(cause?.labels)?.is === 'nack';
  return isAnswer && state.setup.engine >= ENGINE_SAFE_DEPARTURES ? { ...label, refuser: from! } : label;
}

function withCause({ state, cause }: PuppetTurn, label: LearnedLabel, from: NodeId | null): LearnedLabel {
  if (state.setup.engine < ENGINE_SAFE_DEPARTURES || cause === null || from === null || isClient(from)) return label;
  const { type, labels = [] } = cause;
  return labels.some(({ is }) => is === 'accepted')
    ? label
    : { ...label, on: { type, from, is: mainLabel(labels)?.is } };
}

/** Takes up what the node said before it crashed. The disk shows how far its last step came. */
export function resumeLabels(turn: PuppetTurn, stored: readonly Saved[]): void {
  const { slots, last, unsent } = keptOf(turn);
  const saves = last?.saves ?? [];
  const count = countSaved(stored, saves);
  restartSlots(turn, stored.length === 0 ? EMPTY_SORTED : count === saves.length ? slots : last!.before);
  const cut = saves.flatMap(({ labels }, index) => labels.map((label) => ({ label, isSaved: index < count })));
  for (const { label, isSaved } of cut) if (!isSaved || (label.is === 'promise' && label.inferred)) unsay(turn, label);
  const hasVote = cut.some(({ label }) => label.skipsItself || (count > 0 && label.is === 'accepted'));
  keep(turn, { last: null, unsent: hasVote ? [...unsent, ...cut] : unsent });
}

function countSaved(stored: readonly Saved[], saves: LastStep['saves']): number {
  const disk = new Map(stored.map(({ key, value }) => [key, value]));
  const last = saves.findLastIndex((_, index) => {
    const records = saves.slice(0, index + 1).flatMap((save) => save.records);
    return [...new Map(records.map(({ key, value }) => [key, value]))].every(
      ([key, value]) => (disk.get(key) ?? null) === value,
    );
  });
  return last + 1;
}

/** Returns a vote that was saved before a crash, with the node's own promise and proposal that led to it. */
function takeUnsent(turn: PuppetTurn, isVote: (label: Label, isSaved: boolean) => boolean): BallotLabel[] {
  const { unsent } = keptOf(turn);
  const vote = unsent.find(({ label, isSaved }) => isVote(label, isSaved));
  const taken = vote ? unsent.filter(({ label }) => ballotId(label) === ballotId(vote.label)) : [];
  if (vote) keep(turn, { unsent: unsent.filter((one) => !taken.includes(one)) });
  return taken.map(({ label }) => ({ ...label, how: 'saved' }));
}

function votesFor(label: Label, instance: string, value: string, ballot?: string): boolean {
  if (label.is !== 'accepted') return false;
  return label.instance === instance && label.value === value && label.ballot === (ballot ?? label.ballot);
}

function labelsOf(effect: ProgramEffects[number]): readonly Label[] {
  return effect.type === 'label' ? [labelIn(effect)] : (effect.type === 'send' && effect.message.labels) || [];
}

function record({ state, port, out }: PuppetTurn, label: Label): void {
  const { paxos, facts } = port.shared;
  out.push(labelEffect(label));
  // The lowest ballot needs no promises, so its proposal is checked without any.
  if (label.is === 'accept' && skipsPhaseOne(label) && !facts.checked.includes('ProposalSafe'))
    facts.checked = [...facts.checked, 'ProposalSafe'];
  if (paxos.seen.includes(label.is) || 'inferred' in label) return;
  paxos.seen = [...paxos.seen, label.is];
  facts.checked = [...new Set([...facts.checked, ...labelChecksMade(paxos, state.setup.config)])];
}

function keptOf({ state, port }: PuppetTurn): NodeLabels {
  return getSorted(port.shared.paxos.nodes, state.setup.node) ?? NO_LABELS;
}

function keep(turn: PuppetTurn, changes: Partial<NodeLabels>): void {
  const { paxos } = turn.port.shared;
  paxos.nodes = withSorted(paxos.nodes, turn.state.setup.node, { ...keptOf(turn), ...changes });
}
