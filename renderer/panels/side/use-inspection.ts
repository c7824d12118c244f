/** Fetches the selected node's memory and disk, and refetches them after each of its steps. */
import { onUnmounted, shallowRef, watch } from 'vue';
import type { NodeInspection } from '#cluster/setup/run.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { useRun } from '../../stores/run.ts';
import { throttled } from '../../lib/throttle.ts';
import { changedPaths, leavesOf } from './json-rows.ts';

const REFRESH_MS = 250;

export function useInspection(node: () => NodeId | null) {
  const run = useRun();
  const inspection = shallowRef<NodeInspection | null>(null);
  /** The paths changed by the last step, or by all steps between the last two fetches. */
  const changed = shallowRef<ReadonlySet<string>>(new Set());
  let leaves: Map<string, string> | null = null;
  let wasUp = false;
  let ended = false;

  const refreshThrottled = throttled<NodeId>(REFRESH_MS, (asked) => {
    if (ended) return;
    void run.inspect(asked).then((found) => {
      if (ended || found === null || node() !== asked) return;
      // A pending restart already has a thread, but the node is still down.
      const answer = run.world?.nodes.get(asked)?.up === false ? { ...found, up: false, memory: null } : found;
      const next = leavesOf(answer);
      // A crash or restart changes all of memory, which is not worth highlighting.
      if (answer.up !== wasUp) leaves = null;
      wasUp = answer.up;
      const paths = leaves === null ? new Set<string>() : changedPaths(leaves, next);
      // If nothing changed, keep the highlights of the last step.
      if (leaves === null || paths.size > 0) changed.value = paths;
      leaves = next;
      inspection.value = answer;
    });
  });

  watch(
    [node, () => run.session?.run],
    () => {
      inspection.value = leaves = null;
      changed.value = new Set();
    },
    { flush: 'sync' },
  );
  // After a jump of more than one event, the differences are not those of one step.
  watch(
    () => run.past?.seq,
    (now, before) => {
      if (now === undefined || before === undefined || Math.abs(now - before) > 1) leaves = null;
    },
    { flush: 'sync' },
  );
  watch(
    () => run.jumps,
    () => (leaves = null),
    { flush: 'sync' },
  );
  // Each step replaces the node's view. Crashes and restarts change `up` and `incarnation`.
  watch(
    () => {
      const id = node();
      const world = id === null ? undefined : run.world?.nodes.get(id);
      // A wall-clock program writes to standard error between events, too.
      return [id, world?.view, world?.up, world?.incarnation, run.isRecording && run.frameNow] as const;
    },
    ([id]) => {
      if (id !== null) refreshThrottled(id);
    },
    { immediate: true },
  );
  onUnmounted(() => (ended = true));

  return { inspection, changed };
}
