/** What the headline says after a fault has ended: who catches up, and which values lost or must be given up. */
import { catchUpSentences, discardSentences, givenUpSentences, loserSentence } from '#cluster/results/period-story.ts';
import type { IslandRow, Period } from '#cluster/results/period.ts';
import type { World } from '#cluster/world/world.ts';
import { say, type Statement } from '#protocols/kit/face/claim.ts';
import { shortList, wantedValue } from '#protocols/kit/face/phrases.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { AttemptList } from './attempt-list.ts';
import { clusterOf, faceIn } from './cluster.ts';
import { forcingOf, mustPropose, valueInSentence } from './phases.ts';
import { HEADLINE_MAX, type Situation } from './situation.ts';

/** How long a finished recovery stays news, virtual µs. */
const NEWS_US = 6_000_000;

export interface Recovery {
  /** Who is behind or has caught up, for the first line; empty if nobody was behind. */
  readonly lead: string;
  readonly details: readonly string[];
  /** The proposers that must give up their values at this moment. */
  readonly forced: readonly (Statement & { readonly afterwards: string })[];
  readonly isNews: boolean;
}

/** @param period the current period; `null` is returned if no island recovers in it */
export function recoveryOf(world: World, period: Period): Recovery | null {
  const isRecovering = ({ quorum, catchUps, earlier, discards, givenUp: { read, unread } }: IslandRow): boolean =>
    quorum &&
    (catchUps.length > 0 ||
      (period.kind === 'repair' && earlier.lost + earlier.waiting + discards.length + read.count + unread.count > 0));
  const row = period.islands.find(isRecovering);
  if (row === undefined || period.isByHand || period.kind === 'setting') return null;
  const protocol = protocolNamed(world.protocol);
  const sentences = catchUpSentences(row, protocol, { isCurrent: true });
  const behind = row.catchUps.filter(({ left }) => left > 0);
  const isBehind = behind.length > 0;
  const nodes = (isBehind ? behind : row.catchUps).map(({ node }) => node);
  const [are, have] = nodes.length === 1 ? ['is', 'has'] : ['are', 'have'];
  // Not "catching up": a server on an island with a quorum may still reach nobody who would tell it.
  const brief = `${shortList(nodes)} ${isBehind ? `${are} behind` : `${have} caught up`}.`;
  const lead = isBehind || sentences.length > 1 ? brief : (sentences[0] ?? '');
  const forced = row.earlier.waiting > 0 ? forcedOn(world, row) : [];
  const details = [
    loserSentence(row),
    ...discardSentences(row, protocol),
    ...givenUpSentences(row, true),
    ...sentences,
  ].filter((one) => one !== '' && one !== lead);
  if (lead === '' && details.length + forced.length === 0) return null;
  return { lead, details, forced, isNews: forced.length > 0 || period.to < latestNews(world, period, row) + NEWS_US };
}

/** Returns the time of the latest value that was learned, or that beat a waiting one, µs. */
function latestNews(world: World, { from }: Period, { catchUps, losers, earlier, latestDiscards }: IslandRow): number {
  const defeats = (earlier.lost === 0 ? [] : [...world.chosen.values()]).filter(
    ({ value, at }) => at <= from + earlier.longest! && losers.some.some(({ winner }) => winner === value),
  );
  // A server that is still behind gets longer, but not for ever: without gossip it may never catch up.
  const learned = catchUps.map(({ us, left }) => from + us + (left > 0 ? 2 * NEWS_US : 0));
  // Later discards come of other elections, and not of the fault that has ended.
  return Math.max(from, ...learned, ...defeats.map(({ at }) => at), latestDiscards[0]?.at ?? 0);
}

function forcedOn(world: World, { nodes, down }: IslandRow): Recovery['forced'] {
  const face = faceIn(world);
  if (face.phases?.isShared !== false) return [];
  return nodes
    .filter((node) => !down.includes(node))
    .flatMap((node) =>
      (world.nodes.get(node)?.view?.slots ?? []).flatMap((view) => {
        if (!face.pendingProposal?.(clusterOf(world), view)?.instead) return [];
        const attempt = latestAttempt(new AttemptList(world, view.slot), node);
        const forcing = attempt && forcingOf(view.slot, attempt);
        if (!forcing || !attempt.wanted || attempt.wanted === forcing.value) return [];
        const wanted = wantedValue({ node, value: attempt.wanted }, (one) => valueInSentence(face, one));
        const afterwards = `${nameOf(node)} had to propose ${valueInSentence(face, forcing.value)}.`;
        return { ...say`${mustPropose(forcing, face)}, not ${wanted}.`, afterwards };
      }),
    );
}

function latestAttempt(attempts: AttemptList, node: NodeId) {
  let index = attempts.length - 1;
  while (index >= 0 && attempts.at(index)!.rank.node !== node) index--;
  return attempts.at(index);
}

/** Returns the first line with a recovery's lead, in place of routine news if need be; `null` if it does not fit. */
export function withRecovery({ sentences }: Situation, lead: string): string | null {
  const choices = [['whole'], ['whole', 'chosen', 'undecided', 'phase']].map((routine) => {
    const kept = sentences.filter(({ claims }) => !routine.includes(claims[0]?.type ?? ''));
    return [...kept.map(({ text }) => text), lead].join(' ');
  });
  return choices.find(({ length }) => length <= HEADLINE_MAX) ?? null;
}
