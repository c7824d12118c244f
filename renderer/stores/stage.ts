import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import type { Direction } from '#engine/network/topology.ts';
import { useRun } from './run.ts';

/** A point in the window, CSS px. */
export interface WindowPoint {
  readonly x: number;
  readonly y: number;
}

/** A point, and the side of it on which a link's editor stands. */
export interface EditorPlace extends WindowPoint {
  readonly side: 'left' | 'right' | 'top' | 'bottom';
}

/** A rectangle on the stage, CSS px. */
interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

export type CardName = 'tally' | 'note' | 'legend' | 'quorums';

export const useStage = defineStore('stage', () => {
  const run = useRun();
  /** `away`: inactive. `held`: active while its key is down. `kept`: active until toggled off. */
  const knife = shallowRef<'away' | 'held' | 'kept'>('away');
  const link = shallowRef<(Direction & { readonly place: EditorPlace }) | null>(null);
  const packet = shallowRef<{ readonly packet: number; readonly place: WindowPoint; readonly text?: string } | null>(
    null,
  );
  /** The selected direction in the link matrix; `null` while the matrix is closed. */
  const matrix = shallowRef<Direction | null>(null);

  const cards = shallowRef<ReadonlyMap<CardName, Box>>(new Map());
  /** The height that the islands need, px. It is 0 until the stage has been too short for them. */
  const leastHeight = shallowRef(0);

  function cover(name: CardName, box: Box | null): void {
    if (JSON.stringify(box) === JSON.stringify(cards.value.get(name) ?? null)) return;
    const others = [...cards.value].filter(([other]) => other !== name);
    cards.value = new Map(box === null ? others : [...others, [name, box]]);
  }

  function openLink(direction: Direction, place: EditorPlace): void {
    packet.value = null;
    link.value = { ...direction, place };
  }

  /** @param text the log's description, for a packet that is no longer in flight */
  function openPacket(number: number, place: WindowPoint, text?: string): void {
    link.value = null;
    packet.value = { packet: number, place, ...(text !== undefined && { text }) };
  }

  function openMatrix(direction?: Direction): void {
    link.value = packet.value = null;
    const [from, to] = run.actors;
    if (direction !== undefined) matrix.value = direction;
    else if (from !== undefined && to !== undefined) matrix.value = { from, to };
  }

  watch(
    () => run.session?.run,
    () => {
      // Editing a link in the past forks a branch; keep its editor open.
      if (run.branching !== null) return;
      knife.value = 'away';
      link.value = packet.value = matrix.value = null;
    },
  );

  return { knife, link, packet, matrix, cards, leastHeight, cover, openLink, openPacket, openMatrix };
});
