import { computed, shallowRef, type Ref } from 'vue';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { useMembers } from '../../stores/members.ts';
import { useRun } from '../../stores/run.ts';
import type { Drag, DragOutcome } from './drag.ts';
import type { useArrangement } from '../layout/use-arrangement.ts';

/** The dock's width at the right edge of the stage, px. */
export const DOCK_WIDTH = 62;

export function useDock(drag: Ref<Drag>, arrangement: ReturnType<typeof useArrangement>) {
  const run = useRun();
  const members = useMembers();
  /** A server that the user has dropped but that the main process has not added yet. */
  const dropped = shallowRef<NodeId | null>(null);
  /** The server to draw although it does not exist yet. */
  const ghost = computed<NodeId | null>(() => {
    const now = drag.value;
    if (now.phase === 'dragging' && now.grip.type === 'spare') return now.grip.node;
    return dropped.value !== null && !run.actors.includes(dropped.value) ? dropped.value : null;
  });

  async function add({ node, beside, groups, at }: Extract<DragOutcome, { type: 'add' }>): Promise<void> {
    dropped.value = node;
    await arrangement.drop(groups, [node], at, () => members.place(node, beside));
    if (dropped.value === node) dropped.value = null;
  }

  return { ghost, add };
}
