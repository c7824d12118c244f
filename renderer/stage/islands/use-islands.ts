import { shallowRef, watch, type Ref } from 'vue';
import type { Groups, NodeId } from '../../../src/contract/index.ts';
import { stableList } from '../../stable.ts';
import { useRun } from '../../stores/run.ts';
import { islandStatus } from '../../../src/view/model/islands.ts';
import { withheldStatus } from '../../../src/view/model/withheld.ts';
import { islandKey, type StageLayout } from '../../../src/view/stage/layout/layout.ts';
import { captionInPreview } from '../../../src/view/stage/layout/look.ts';
import type { IslandView } from '../scene.ts';
import type { ShownIsland } from './shores.ts';
import type { usePreview } from '../gestures/use-preview.ts';

interface IslandOptions {
  readonly shown: Ref<Groups>;
  readonly layout: Ref<StageLayout | null>;
  readonly preview: ReturnType<typeof usePreview>;
  readonly held: Ref<readonly NodeId[]>;
  readonly regroup: (groups: Groups) => readonly ShownIsland[];
}

export function useIslands({ shown, layout, preview, held, regroup }: IslandOptions) {
  const run = useRun();
  const shownIslands = shallowRef(regroup(shown.value));
  const islands = stableList(
    () =>
      shownIslands.value.map((island): IslandView => {
        const key = islandKey(island.nodes);
        const place = layout.value?.islands.find((candidate) => islandKey(candidate.nodes) === key);
        const before = layout.value?.islands.find(({ nodes }) => nodes.includes(island.nodes[0]!));
        const caption = captionInPreview(island.nodes.length, layout.value?.look.form ?? 'full', before?.captionForm);
        return {
          ...island,
          key,
          status: (run.withholds ? withheldStatus : islandStatus)(run.world!, island.nodes),
          captionForm: place?.captionForm ?? caption.form,
          captionWidth: Math.round(place === undefined ? caption.width : place.caption.right - place.caption.left),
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
  return islands;
}

/** Equal keys imply equal nodes, so the nodes need no comparison. */
function isSame(a: IslandView, b: IslandView): boolean {
  const { status } = b;
  const said = (Object.keys(status) as (keyof typeof status)[]).every((field) => a.status[field] === status[field]);
  return (
    said &&
    a.id === b.id &&
    a.key === b.key &&
    a.captionForm === b.captionForm &&
    a.captionWidth === b.captionWidth &&
    a.receives === b.receives
  );
}
