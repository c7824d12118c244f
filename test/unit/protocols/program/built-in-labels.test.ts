// @module-tag slow
/** The checks of labels, on the messages of the built-in Paxos, whose own checks are the reference. */
import { expect, it } from 'vitest';
import { createHeader } from '#cluster/setup/run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { eachOf } from '#protocols/kit/proofs/violation.ts';
import { paxos } from '#protocols/paxos/machine/paxos.ts';
import { labelChecker } from '#protocols/program/labels/checks.ts';
import { labelEffect } from '#protocols/program/labels/label.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { Reader } from '#util/codec.ts';
import { eventsOf } from '../../../support/events.ts';

const network = completeNetwork({
  latency: { distribution: 'uniform', min: 1000, max: 2_000_000 },
  loss: { probability: 0.2 },
  duplication: { probability: 0.2 },
});
const own = (rank) => ({ rank, ballot: `[${rank.round},${rank.node}]` });

function labelOf(event) {
  if (event.type === 'chosen') return { is: 'learned', slot: event.slot, value: event.value };
  const message = event.type === 'send' && paxos.decode(event.kind, new Reader(event.body));
  if (!message.ballot) return null;
  const vote = message.acceptedBallot?.round
    ? { ...own(message.acceptedBallot), value: message.acceptedValue }
    : undefined;
  return { is: message.type, slot: message.instance, value: message.value, vote, how: 'sent', ...own(message.ballot) };
}

function failures(mutant?: string) {
  const header = createHeader(paxos, { nodes: 3, seed: 1, network, client: { interval: 200_000 }, mutant });
  const cluster = new InlineCluster(header);
  for (let turn = 1; turn <= 300; turn++) {
    cluster.runUntil(turn * 2_000_000);
    cluster.command({ type: 'crash', node: (turn % 3) + 1, point: 'now' });
    cluster.command({ type: 'restart', node: (turn % 3) + 1, disk: 'kept' });
  }
  const facts = labelChecker.create(header.nodes, { instances: 0 }, header.engine);
  const events = eventsOf(cluster.scheduler.log);
  const found = events.flatMap((event) => {
    const label = labelOf(event);
    const effect = label && labelEffect({ ...label, instance: String(label.slot) });
    const violation = effect && labelChecker.observe(facts, { seq: event.seq, node: event.node, effect });
    return violation ? eachOf(violation).map(({ check }) => check) : [];
  });
  return { found, events };
}

it.each([undefined, 'promise-repeated'])(
  'a correct Paxos passes through duels, losses and restarts (%s)',
  (control) => {
    const { found, events } = failures(control);
    expect(found).toEqual([]);
    expect(events.filter((event) => labelOf(event)?.vote).length).toBeGreaterThan(50);
  },
);

it.each([
  ['promise-not-saved', 'PromiseKept'],
  ['two-values-at-a-ballot', 'OneValuePerBallot'],
  ['promise-hides-vote', 'PromiseTruthful'],
  ['reported-votes-ignored', 'ProposalSafe'],
  ['chosen-before-quorum', 'LearnedChosen'],
])('the mutant %s fails %s', (mutant, check) => expect(failures(mutant).found).toContain(check));
