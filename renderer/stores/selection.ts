import { defineStore } from 'pinia';
import { shallowRef, watch } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isSameRun } from '../run/same-run.ts';
import { useRun } from './run.ts';

export const useSelection = defineStore('selection', () => {
  const run = useRun();
  const node = shallowRef<NodeId | null>(null);
  /** The slot in focus; `null`: the latest. */
  const slot = shallowRef<number | null>(null);
  const hoveredNode = shallowRef<NodeId | null>(null);

  /** Selects a node. `null` or an unknown node clears the selection. */
  function selectNode(next: NodeId | null): void {
    node.value = next !== null && run.actors.includes(next) ? next : null;
  }

  function selectSlot(next: number | null): void {
    slot.value = next;
  }

  function hoverNode(next: NodeId | null): void {
    hoveredNode.value = next;
  }

  watch(
    () => run.actors,
    () => {
      selectNode(node.value);
      if (hoveredNode.value !== null && !run.actors.includes(hoveredNode.value)) hoveredNode.value = null;
    },
  );
  watch(
    () => run.session?.run,
    () => {
      selectNode(node.value);
      slot.value = hoveredNode.value = null;
    },
  );

  // A fork, or Undo, is still the same run.
  watch(
    () => run.session?.header,
    (header, before) => header && before && !isSameRun(header, before) && selectNode(null),
  );

  return { node, slot, hoveredNode, selectNode, selectSlot, hoverNode };
});
