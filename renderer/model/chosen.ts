/** What is chosen, who holds it and who knows it: two facts, in words. Pure. */
import { acceptedBy, nameOf, type ChosenWorld, type NodeId, type World } from '../../src/contract/index.ts';
import { faceIn } from './cluster.ts';
import { readable } from './words.ts';

/** Whether it is: by a quorum, or in a protocol without them. Otherwise a learner only took it to be. */
export function isDecided({ rank, quorum }: ChosenWorld): boolean {
  return rank === null || quorum.length > 0;
}

/**
 * Who knows it, ascending: who has learned it and, of a log, who has it in its state machine, if only by a snapshot.
 */
export function knownTo(world: World, { slot, knownTo: learned }: ChosenWorld): readonly NodeId[] {
  const nodes = [...world.nodes.values()].filter(({ node, applied }) => learned.has(node) || applied >= slot);
  return nodes.map(({ node }) => node).sort((a, b) => a - b);
}

/** Everybody whose vote it has, ascending: the quorum that decided, and the others. */
export function votersFor({ votes }: World, { slot, value, quorum }: ChosenWorld): readonly NodeId[] {
  const all = votes === null ? [] : acceptedBy(votes, slot, value);
  return all.length < quorum.length ? quorum : all;
}

/** `"raven" is chosen. Nobody knows it yet.`; `"raven" is chosen, known to n1, n2.` */
export function chosenText(world: World, chosen: ChosenWorld): string {
  const value = readable(faceIn(world), chosen.value);
  const { words } = faceIn(world);
  const known = knownTo(world, chosen).map(nameOf).join(', ');
  if (!isDecided(chosen))
    return `"${value}" is not ${words.chosen}: no quorum has ${words.held} it. ${known === '' ? 'A node' : known} took it to be.`;
  if (known !== '') return `"${value}" is ${words.chosen}, known to ${known}.`;
  return `"${value}" is ${words.chosen}. ${chosen.learnedFirst === null ? 'Nobody knows it yet' : 'Nobody that is up knows it'}.`;
}
