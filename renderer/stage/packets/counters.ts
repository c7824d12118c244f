import type { Term, World } from '#cluster/world/world.ts';
import type { AnyProtocol, MessageKind } from '#protocols/kit/protocol.ts';
import { hidesVotes } from '#protocols/kit/face/face.ts';
import { faceIn } from '#view/model/cluster.ts';

/** Packet categories: agreement, client traffic, and the rest (learning and heartbeats). */
export const purposes = ['agreement', 'clients', 'rest'] as const;
export type Purpose = (typeof purposes)[number];

export interface Count {
  readonly total: number;
  /** Packets since the current leader took over, or since the run began if there is no leader. */
  readonly recent: number;
  /** `recent` per value chosen in the same period; `null` if none was. */
  readonly each: number | null;
}

interface KindCount extends Count {
  readonly kind: MessageKind;
  /** The kind's place among the protocol's messages. */
  readonly index: number;
}

interface PurposeCount extends Count {
  readonly purpose: Purpose;
  readonly kinds: readonly KindCount[];
}

export interface PacketCounts {
  /** The leader's term from which `recent` counts; `null` if it counts from the start of the run. */
  readonly term: Term | null;
  /** Values chosen in the whole run. `recentlyChosen` counts those in `term`. */
  readonly chosen: number;
  readonly recentlyChosen: number;
  readonly purposes: readonly PurposeCount[];
}

export function purposeOf({ family, ofClients }: MessageKind): Purpose {
  if (ofClients === true) return 'clients';
  return family === 'learn' || family === 'other' ? 'rest' : 'agreement';
}

export function packetCountsOf(world: World, { messages }: Pick<AnyProtocol, 'messages'>): PacketCounts {
  // The kinds of a user's store cover several protocols.
  const omitsUnsent = hidesVotes(faceIn(world));
  const base = world.termBase;
  const recentlyChosen = world.chosenCount - (base?.chosen ?? 0);
  const count = (total: number, before: number): Count => {
    const recent = total - before;
    return { total, recent, each: recentlyChosen === 0 ? null : recent / recentlyChosen };
  };
  const all = messages.map((kind, index) => ({
    kind,
    index,
    ...count(world.counters.byKind[index] ?? 0, base?.byKind[index] ?? 0),
  }));
  return {
    term: base === null ? null : (world.terms.at(-1) ?? null),
    chosen: world.chosenCount,
    recentlyChosen,
    purposes: purposes.flatMap((purpose) => {
      const kinds = all.filter(({ kind, total }) => purposeOf(kind) === purpose && (total > 0 || !omitsUnsent));
      if (kinds.length === 0) return [];
      const total = sum(kinds, (one) => one.total);
      return [{ purpose, kinds, ...count(total, total - sum(kinds, (one) => one.recent)) }];
    }),
  };
}

export function packetsPerValue({ purposes }: PacketCounts, family: MessageKind['family']): number | null {
  const kinds = purposes
    .flatMap((one) => one.kinds)
    .filter(({ kind }) => kind.family === family && kind.ofClients !== true);
  return kinds.some(({ each }) => each === null) ? null : sum(kinds, ({ each }) => each ?? 0);
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((before, item) => before + of(item), 0);
}

export function perValueText(each: number | null): string {
  if (each === null) return '–';
  return each < 10 ? each.toFixed(2) : each.toFixed(1);
}

export function packetsText(count: number): string {
  return count < 1_000_000 ? count.toLocaleString('en') : `${(count / 1_000_000).toFixed(2)} M`;
}
