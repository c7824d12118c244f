/** Previews a drop: the links that it would cut and heal, and a description. */
import { computed, type Ref } from 'vue';
import { shownIslands, tidyIslands } from '#cluster/network/bridges.ts';
import type { Groups } from '#cluster/network/topology.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { plannedTopology } from '../../actions/partition.ts';
import { stableList } from '../../lib/stable.ts';
import { useMembers } from '../../stores/members.ts';
import { useRun } from '../../stores/run.ts';
import type { Drag } from './drag.ts';
import { dropText, partedLinks } from '#view/model/network/islands.ts';
import { addText, removeText } from '#view/model/member-texts.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { speaksPlainly } from '#view/stage/introduced.ts';

const none: readonly NodeId[] = [];

export function usePreview(drag: Ref<Drag>, shown: Ref<Groups>) {
  const run = useRun();
  const lesson = useShownLesson();
  const members = useMembers();
  const after = computed<Groups>(() => {
    const now = drag.value;
    return now.phase === 'dragging' && now.grip.type !== 'sea' ? now.preview : shown.value;
  });
  const binned = computed<readonly NodeId[]>(() => {
    const now = drag.value;
    return now.phase === 'dragging' && now.grip.type === 'nodes' && now.target.type === 'bin' ? now.grip.nodes : none;
  });
  const cuts = computed(() => partedLinks(shown.value, after.value));
  const heals = computed(() => partedLinks(after.value, shown.value));
  const changes = computed(() => cuts.value.length + heals.value.length > 0);
  /** The network after a drop that changes it. */
  const topology = computed(() => (changes.value && run.world !== null ? plannedTopology(run, after.value) : null));
  const groups = stableList(
    () => {
      const islands = topology.value === null ? after.value : shownIslands(topology.value);
      return tidyIslands(islands.map((nodes) => nodes.filter((node) => !binned.value.includes(node)))).filter(
        ({ length }) => length > 0,
      );
    },
    (a, b) => a.join() === b.join(),
  );
  const text = computed(() => {
    const now = drag.value;
    if (now.phase !== 'dragging' || now.grip.type === 'sea' || run.world === null) return '';
    const { grip, target } = now;
    if (grip.type === 'spare') {
      if (target.type !== 'island') return `Drop ${nameOf(grip.node)} on an island to add it there`;
      return addText(run.world, members.membership, grip.node);
    }
    if (target.type === 'bin') return removeText(run.world, members.membership, grip.nodes);
    const hasNoVerdict = run.withholds || lesson.hides('islands') || speaksPlainly(lesson.hidden);
    return changes.value ? dropText(run.world, shown.value, now.preview, hasNoVerdict) : '';
  });
  const onBin = computed(() => binned.value.length > 0);
  return { groups, topology, cuts, heals, changes, text, onBin };
}
