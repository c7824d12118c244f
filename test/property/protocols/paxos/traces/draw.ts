/** Draws steps for the model: mostly ones that continue what is under way, some of them slightly wrong. */
import type { TraceStep } from '#protocols/kit/trace.ts';
import { nextFloat, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { rankOf, type PaperTrace } from './steps.ts';

const VALUES = ['red', 'green', 'blue'];

export function drawStep(random: Random, model: PaperTrace): TraceStep {
  const { nodes, acceptors, proposers, slots, isTcp } = model.setup;
  const chance = (share: number): boolean => nextFloat(random) < share;
  const pick = <Item>(items: readonly Item[]): Item => nextItem(random, items);
  const some = (from: readonly number[], min = 1) =>
    shuffled(random, from).slice(0, nextInteger(random, min, from.length));
  const valued = (share: number) => chance(share) && { value: pick(VALUES) };
  const place = (slot: number) => slot !== 1 && { slot };
  const recent =
    model.begun.length === 0 ? { ballot: 100 + proposers[0], slot: 1 } : pick(model.begun.slice(chance(0.6) ? -1 : -4));
  const { round, node } = rankOf(recent.ballot);
  const here = place(chance(0.95) ? recent.slot : pick(slots));
  // The model leaves out a connection whose reset cannot cross a cut.
  const [mayCut, mayCrash] = [
    !isTcp || model.down.size === 0,
    !isTcp || (model.groups.length === 1 && model.cuts.size === 0),
  ];

  function message(): TraceStep {
    const type = pick(['deliver', 'deliver', 'deliver', 'drop', 'duplicate'] as const);
    if (model.waiting.length === 0 || chance(0.15))
      return { type, message: 'accept', rank: { round }, from: [node], to: [pick(acceptors)], ...here };
    const { kind, ballot, from, to, slot } = pick(model.waiting.slice(-12));
    const named = ballot && { rank: rankOf(ballot), ...(chance(0.5) && { slot }) };
    return {
      type,
      message: kind,
      ...named,
      from: [from],
      to: [chance(0.1) ? pick(acceptors) : to],
      ...(chance(0.1) && { nth: 2 }),
    };
  }

  function statement(): TraceStep | false {
    if (model.replies.length === 0) return false;
    const real = pick(model.replies.slice(-8));
    const truth = { promise: 'promise', accepted: 'vote', nack: 'refusal', ignore: 'refusal' }[real.did];
    const reply = chance(0.8) ? truth : pick(['promise', 'vote', 'refusal']);
    const vote = chance(0.7) ? real.before?.vote : pick([null, { ballot: recent.ballot, value: pick(VALUES) }]);
    const reports = vote ? pick([{ value: vote.value }, { rank: rankOf(vote.ballot) }]) : null;
    return {
      type: 'replied',
      nodes: chance(0.8) ? [real.node] : some(acceptors),
      reply,
      ...(chance(0.6) && { rank: chance(0.8) ? rankOf(real.ballot) : { round } }),
      ...(reply === 'promise'
        ? chance(0.5) && { reports }
        : valued(0.15) || (real.value && chance(0.5) && { value: real.value })),
      ...(chance(0.6) && { to: [chance(0.7) ? real.ballot % 100 : pick(nodes)] }),
      ...place(real.slot),
    };
  }

  function partition(): TraceStep {
    const listed = some(nodes, 2);
    const first = listed.splice(0, nextInteger(random, 1, listed.length - 1));
    if (chance(0.5)) return { type: 'cut-off', nodes: first };
    return { type: 'partition', groups: [first, chance(0.1) ? [...listed, first[0]] : listed] };
  }

  function link(): TraceStep {
    const [from, ...to] = some(nodes, 2).slice(0, 3);
    // The model leaves out TCP's acknowledgements, which a one-way cut holds up.
    return { type: pick(['cut', 'cut', 'mend']), from: [from], to, ...(chance(0.5) && !isTcp && { oneWay: true }) };
  }

  const nextBallot = () => ({ node: pick(proposers), round: Math.max(1, round + nextInteger(random, -1, 3)) });
  const weighted: [number, () => TraceStep | false][] = [
    [
      7,
      () => ({
        type: 'prepare',
        ...nextBallot(),
        ...valued(0.6),
        to: some(acceptors, chance(0.6) ? model.majority : 0),
        ...place(pick(slots)),
      }),
    ],
    [4, () => ({ type: 'prepare', node, round, ...valued(0.2), to: some(acceptors, 0), ...here })],
    [
      11,
      () => ({
        type: 'accept',
        node,
        ...(chance(0.7) && { round }),
        ...valued(0.3),
        to: chance(0.4) ? [pick(acceptors)] : some(acceptors, 0),
        ...here,
      }),
    ],
    [3, () => ({ type: 'learn', nodes: [pick(proposers)], ...valued(0.4), ...here })],
    [7, message],
    [7, statement],
    [1, () => ({ type: 'chosen', value: pick([null, ...VALUES]), ...here })],
    [1, () => ({ type: 'chosen', value: pick(VALUES), rank: { round: pick([1, 2, 3]) }, ...here })],
    [1, () => mayCrash && { type: 'crash', nodes: [pick([node, pick(nodes)])] }],
    [model.down.size > 0 ? 5 : 1, () => ({ type: 'restart', nodes: [[...model.down][0] ?? node] })],
    [2, () => mayCut && partition()],
    [5, () => model.groups.length > 1 && { type: 'heal' }],
    [2, () => mayCut && link()],
    [3, () => model.cuts.size > 0 && { type: 'mend' }],
    [2, () => pick([{ type: 'drop-all' }, { type: 'talk' }, { type: 'talk', nodes: some(nodes) }])],
  ];
  return pick(weighted.flatMap(([weight, draw]) => Array(weight).fill(draw)))() || drawStep(random, model);
}
