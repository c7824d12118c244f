import { isDecided, votersFor } from '#cluster/world/credits.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { phrase, say, type Statement } from '#protocols/kit/face/claim.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { conflictOf, knowersOf } from './headline/chosen.ts';
import { faceIn } from './cluster.ts';
import { groundsOf } from './grounds.ts';
import { carrierOf, chosenEntry } from './entries.ts';
import { repeatText } from './repeats.ts';
import { readable } from './words.ts';

type ValueFormatter = (value: string) => string;

const isChosen = phrase(
  'chosen',
  ({ slot, value }, { words }: Face, name: ValueFormatter) => `${words.chosen.padEnd(8)} in ${slot}: "${name(value)}"`,
);
const isBelieved = phrase(
  'believed',
  ({ slot, value }, { words, isOpaque }: Face, name: ValueFormatter) =>
    `believed in ${slot}: "${name(value)}", but not ${words.chosen}: the ${isOpaque ? 'labels' : 'disks'} show no quorum that decides it`,
);
const rankOf = phrase('quorum', ({ rank }, face: Face) => `, ${face.words.rank} ${face.rank(rank).text}`);
const decidedIn = phrase(
  'quorum',
  ({ rank, nodes }, face: Face) =>
    `, ${face.words.chosen} in ${face.words.rank} ${face.rank(rank).text} by ${nodeList(nodes)}`,
);
const madeIn = phrase('made', ({ rank }, face: Face) => `, of ${face.words.rank} ${face.rank(rank).text}`);
const heldBy = phrase('voted', ({ nodes }, { words }: Face) => `, ${words.held} by ${nodeList(nodes)}`);
const knownTo = phrase(
  'knowers',
  ({ nodes, extent }) =>
    `known to ${extent === 'all' ? 'all' : extent === 'never' ? 'nobody yet' : nodeList(nodes) || 'no running node'}`,
);

export function summaryLines(world: World, chosen: ChosenWorld): Statement[] {
  const face = faceIn(world);
  const { slot, value, rank, quorum, conflict } = chosen;
  const name: ValueFormatter = (one) => readable(face, one);
  // A log entry can be older than the rank that commits it.
  const made = world.votes?.log == null ? rank : chosenEntry(world, slot);
  const isOwn = made?.round === rank?.round;
  const decision = isOwn ? rankOf : decidedIn;
  const origin = made === null || isOwn || conflict !== null ? '' : madeIn({ slot, rank: made }, face);
  const within = rank === null ? '' : say`${origin}${decision(groundsOf(chosen, carrierOf(world, chosen)), face)}`;
  const voted = { slot, value, nodes: votersFor(world, chosen), rank: face.entries === undefined ? rank : null };
  const holders = quorum.length === 0 ? '' : heldBy(voted, face);
  // Runs from engine version 3 do not record votes, so trust the nodes that learned the value.
  const fact =
    isDecided(chosen) || world.votes === null
      ? say`${isChosen({ slot, value }, face, name)}${within}${holders}`
      : isBelieved({ slot, value }, face, name);
  const repeat = repeatText(world, slot);
  const line = say`${fact}; ${knownTo(knowersOf(world, chosen))}${repeat === null ? '' : `; ${repeat}`}`;
  if (conflict === null) return [line];
  const { title, detail } = conflictOf(world, chosen, name);
  return [line, say`         AGREEMENT IS BROKEN: ${title.toLowerCase()}: ${detail}`];
}
