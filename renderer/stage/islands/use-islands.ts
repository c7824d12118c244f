import { computed, shallowRef, watch, type Ref } from 'vue';
import type { Groups } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { stableList } from '../../lib/stable.ts';
import { useCauses } from '../../stores/causes.ts';
import { useRun } from '../../stores/run.ts';
import { captionStatus, changeText, pendingChange } from '#view/stage/captions.ts';
import { islandKey, type StageLayout } from '#view/stage/layout/layout.ts';
import type { IslandView } from '../scene.ts';
import type { ShownIsland } from './shores.ts';
import type { usePreview } from '../gestures/use-preview.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { introducedStatus } from '#view/stage/introduced.ts';

/** The width of the caption of an island that a drop would create, px. */
const PREVIEW_CAPTION = 240;

interface IslandOptions {
  readonly shown: Ref<Groups>;
  readonly layout: Ref<StageLayout | null>;
  readonly preview: ReturnType<typeof usePreview>;
  readonly held: Ref<readonly NodeId[]>;
  readonly regroup: (groups: Groups) => readonly ShownIsland[];
}

export function useIslands({ shown, layout, preview, held, regroup }: IslandOptions) {
  const run = useRun();
  const lesson = useShownLesson();
  const causes = useCauses();
  const shownIslands = shallowRef(regroup(shown.value));
  const change = computed(() => (run.world === null ? null : pendingChange(run.world)));
  const worldAfterDrop = () => (preview.topology.value ? { ...run.world!, ...preview.topology.value } : run.world!);
  // A drop that changes links ends the present causes.
  const causesAfterDrop = () => (preview.changes.value ? [] : causes.shown);
  const islands = stableList(
    () =>
      shownIslands.value.map((island): IslandView => {
        const key = islandKey(island.nodes);
        const place = layout.value?.islands.find((candidate) => islandKey(candidate.nodes) === key);
        const status = captionStatus(worldAfterDrop(), island.nodes, change.value, run.withholds, causesAfterDrop());
        return {
          ...island,
          key,
          // An island that is dimmed would need its caption.
          status: {
            ...introducedStatus(status, lesson.hidden),
            ...(lesson.hides('islands') && { able: true }),
          },
          captionWidth: Math.round(place === undefined ? PREVIEW_CAPTION : place.caption.right - place.caption.left),
          receives: preview.changes.value && held.value.some((node) => island.nodes.includes(node)),
        };
      }),
    isSame,
  );
  watch(preview.groups, (groups) => (shownIslands.value = regroup(groups)));
  watch(
    () => run.session?.run,
    () => (shownIslands.value = regroup(shown.value)),
  );
  return { islands, memberChange: computed(() => changeText(change.value)) };
}

/** Equal keys imply equal nodes, and the texts say all that is shown of `shares`. */
function isSame(a: IslandView, b: IslandView): boolean {
  const { status } = b;
  const said = (Object.keys(status) as (keyof typeof status)[]).every(
    (field) => field === 'shares' || a.status[field] === status[field],
  );
  return (
    said &&
    a.id === b.id &&
    a.key === b.key &&
    a.partners.length === b.partners.length &&
    a.captionWidth === b.captionWidth &&
    a.receives === b.receives
  );
}
