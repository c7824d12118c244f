/** Plays steps in the engine and in the model, and throws at the first difference. */
import { deepStrictEqual, ok } from 'node:assert';
import { CommandError } from '#cluster/commands/command-error.ts';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import { handViewOf, whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { chosenValues } from '#cluster/world/credits.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { createRandom, nextFloat, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { flawCode } from '#protocols/kit/mutants/hidden-flaw.ts';
import { eventsOf } from '#test/support/events.ts';
import { Played } from '#test/support/trace.ts';
import { drawStep } from './draw.ts';
import { ballotText, MUTANTS } from './nodes.ts';
import { faultsIn } from './sentences.ts';
import { PaperTrace, rankOf } from './steps.ts';

const STEPS = 60;
const SECOND = 1_000_000;

function drawModel(random: Random) {
  const chance = (share: number): boolean => nextFloat(random) < share;
  const acceptors = [1, 2, 3, 4, 5].slice(0, nextItem(random, [3, 3, 4, 5]));
  const apart = chance(0.4) ? [acceptors.length + 1, acceptors.length + 2] : [];
  const model = new PaperTrace({
    nodes: [...acceptors, ...apart],
    acceptors,
    proposers: apart.length > 0 ? apart : acceptors,
    slots: nextItem(random, [[1], [1], [1, 2], [1, 40], [1, 2, 900]]),
    isTcp: chance(0.35),
    nacks: chance(0.7),
    mutant: chance(0.15) ? nextItem(random, MUTANTS) : undefined,
  });
  const { nodes, proposers, isTcp, nacks, mutant } = model.setup;
  const vote = { ballot: 200 + nextItem(random, proposers), value: 'red' };
  const voters = shuffled(random, acceptors).slice(
    0,
    chance(0.2) ? nextInteger(random, model.majority, acceptors.length) : 0,
  );
  for (const node of voters) model.give(node, vote);
  const disk = { promised: ballotText(vote.ballot), accepted: { ...vote, ballot: ballotText(vote.ballot) } };
  const fields = {
    nodes: nodes.length,
    config: { nacks },
    mutant,
    ...(apart.length > 0 && { acceptors }),
    ...(isTcp && { transport: 'tcp' }),
    ...(voters.length > 0 && { given: Object.fromEntries(voters.map((node) => [`n${node}`, disk])) }),
  };
  return { model, fields };
}

/** @param hiddenMutant runs where the model expects correct Paxos @returns the situations that occurred */
export function compare(seed: number, hiddenMutant?: string): Set<string> {
  const random = createRandom(seed);
  const { model, fields } = drawModel(random);
  const played = Played.byHand({ ...fields, mutant: fields.mutant ?? (hiddenMutant && flawCode(hiddenMutant)) });
  const lines: string[] = [];
  try {
    for (const node of model.setup.proposers) start(played, model, node);
    // Short traces leave more for the run that follows.
    for (let left = seed % 4 === 0 ? STEPS / 6 : STEPS; left > 0; left--) {
      const step = drawStep(random, model);
      lines.push(stepText(step));
      if (!compareStep(played, model, step)) lines.pop();
    }
    if (model.setup.mutant === undefined) runOn(played, model);
  } catch (error) {
    throw new Error(`seed ${seed}, ${JSON.stringify(fields)}:\n${lines.join('\n')}\n${error.message}`, {
      cause: error,
    });
  }
  return model.seen;
}

/** A learner that starts picks a peer at random, so the model must be told which. */
function start({ world }: Played, model: PaperTrace, node: number): void {
  model.start(node, [...world.packets.values()].findLast(({ from }) => from === node)!.to);
}

/** @returns whether the step has changed the run */
function compareStep(played: Played, model: PaperTrace, step: TraceStep): boolean {
  const { seq } = played.world;
  const [refusal, foreseen] = [model.play(step), whyNotStep(played.world, step)];
  let why: string | null = null;
  try {
    played.command({ type: 'step', step });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    why = error.message;
  }
  const { world } = played;
  deepStrictEqual([foreseen, world.seq === seq], [why, why !== null]);
  const line = why === null ? world.steps.at(-1)! : null;
  if (line?.impossible) why = line.outcome;
  ok(refusal === null ? why === null : why?.includes(refusal), `the model says "${refusal}", the engine "${why}"`);
  model.seen.add(refusal === null ? step.type : `impossible: ${refusal.replace(/ (v?\d+|red|green|blue)$/, '')}`);
  if (line && step.type === 'restart' && model.setup.proposers.includes(step.nodes[0]))
    start(played, model, step.nodes[0]);
  compareState(played, model);
  if (line === null) return false;

  const moved = [...model.now.arrived, ...model.now.lost].findLast(
    ({ kind, ballot }) => kind === step.message && ballot,
  );
  if (['prepare', 'accept', 'learn', 'replied', 'chosen'].includes(step.type))
    deepStrictEqual(line.slot, step.slot ?? 1);
  else if (moved && model.now.lost.length < 2) deepStrictEqual(line.slot, moved.slot);
  const columns = model.setup.acceptors.map((node) => {
    const { promised, vote } = model.at(node, line.slot);
    return {
      node,
      up: !model.down.has(node),
      promised: promised === 0 ? null : rankOf(promised),
      vote: vote && { rank: rankOf(vote.ballot), value: vote.value },
    };
  });
  deepStrictEqual(line.voters, columns);
  const drawn = (fate: string) => line.messages.filter((one) => one.fate === fate).map(wayOf);
  deepStrictEqual(
    [drawn('arrived'), drawn('lost').sort()],
    [model.now.arrived.map(wayOf), model.now.lost.map(wayOf).sort()],
  );
  const faults = line.impossible ? [] : faultsIn(line.outcome, model, step, line.slot);
  ok(faults.length === 0, `wrong: ${faults.join('; ')}, in "${line.outcome}"`);
  return true;
}

const wayOf = ({ kind, label, from, to }): string => `${kind ?? label} from ${from} to ${to}`;

function compareState({ world }: Played, model: PaperTrace): void {
  const { slots, proposers, mutant } = model.setup;
  deepStrictEqual(handViewOf(world).waiting(null, null).map(wayOf), model.waiting.map(wayOf));
  // The world also lists a value that a mutant's learners only believe to be chosen.
  for (const slot of mutant === 'vote-not-stored' ? [] : slots) {
    const chosen = world.chosen.get(slot);
    deepStrictEqual(chosen ? chosenValues(chosen).toSorted() : [], model.chosen(slot));
    if (mutant === undefined)
      deepStrictEqual(
        [...(chosen?.knownTo.keys() ?? [])].sort(),
        proposers.filter((node) => model.at(node, slot).learned),
      );
  }
}

/** On a healthy network, a value is chosen wherever a running proposer wants one, and every request is answered. */
function runOn(played: Played, model: PaperTrace): void {
  const { slots, proposers } = model.setup;
  compareStep(played, model, { type: 'heal' });
  if (model.cuts.size > 0) compareStep(played, model, { type: 'mend' });
  for (const node of model.down) compareStep(played, model, { type: 'restart', nodes: [node] });
  const { cluster } = played.command({ type: 'by-hand', on: false });
  const wanted = slots.filter((slot) =>
    proposers.some((node) => [...model.at(node, slot).proposals.values()].some((one) => one.wanted)),
  );
  const unfinished = (): string[] => {
    const open = new Map<number, number>();
    for (const { type, node, request } of eventsOf(cluster.scheduler.log)) {
      if (type === 'request') open.set(request, node);
      if (type === 'reply') open.delete(request);
      if (type === 'crash') for (const [id, asked] of open) if (asked === node) open.delete(id);
    }
    return [
      ...[...open.keys()].map((id) => `request ${id} is unanswered`),
      ...wanted.filter((slot) => !played.world.chosen.has(slot)).map((slot) => `instance ${slot} is undecided`),
    ];
  };
  do cluster.runUntil(cluster.now + 5 * SECOND);
  while (cluster.now < 180 * SECOND && unfinished().length > 0);
  deepStrictEqual([...unfinished(), ...played.world.violations], []);
  for (const { slot, value } of played.world.chosen.values()) {
    const named = model.begun.filter((one) => one.slot === slot).map(({ proposal }) => proposal.wanted);
    const before = model.chosen(slot);
    ok((before.length > 0 ? before : named).includes(value), `${value} is chosen in instance ${slot}`);
    if (before.length === 0) model.seen.add('chosen after the last step');
  }
}
