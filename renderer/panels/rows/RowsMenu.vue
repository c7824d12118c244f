<script setup lang="ts">
import { Check, Ellipsis } from '@lucide/vue';
import { DropdownMenuCheckboxItem, DropdownMenuItem, DropdownMenuSeparator } from 'reka-ui';
import { computed, shallowRef } from 'vue';
import { PLAIN_WRITES, type LoadConfig } from '#service/client/config.ts';
import { rowsLegend } from '#view/stage/rows/legend.ts';
import MenuButton from '../../components/MenuButton.vue';
import { usePictureOffers } from '../../components/use-picture-offers.ts';
import UiDialog from '../../components/UiDialog.vue';
import { useFindable } from '../../actions/findable.ts';
import { useLesson } from '../../stores/lesson.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { canvasOf } from '../../lib/tokens.ts';
import { rowsTitle } from './title.ts';
import type { RowsView } from './use-rows-view.ts';

interface Offer {
  readonly title: string;
  readonly checked?: boolean;
  perform(): unknown;
}

const ZOOM = 1.6;

const { view, svg } = defineProps<{ view: RowsView; svg: () => string }>();

const run = useRun();
const selection = useSelection();
const lesson = useLesson();
const legend = shallowRef<ReturnType<typeof rowsLegend> | null>(null);
const load = computed(() => (run.world?.config as { readonly load?: LoadConfig } | undefined)?.load);
const pictures = usePictureOffers({
  get name() {
    return rowsTitle(run.protocol).toLowerCase();
  },
  svg,
  canvas: () => canvasOf(svg()),
});
const looks = computed<Offer[]>(() => [
  { title: 'Legend of the rows', perform: () => (legend.value = run.world && rowsLegend(run.world)) },
  { title: 'Wider cells', perform: () => view.zoom(ZOOM) },
  { title: 'Narrower cells', perform: () => view.zoom(1 / ZOOM) },
  { title: 'Fit the whole log', checked: view.isFitted.value, perform: view.toggleFit },
  { title: 'Follow the end of the log', checked: view.isFollowing.value, perform: view.follow },
]);
const loads = computed<Offer[]>(() => {
  const { sessions = 0, transactions = 0, reads = 0, swaps = 0 } = load.value ?? {};
  if (run.program !== null || run.locked !== null || sessions === 0 || run.clients.length === 0) return [];
  if (!run.allows('configure')) return [];
  const send = (mix: Partial<LoadConfig>) => () =>
    run.command({ type: 'configure', config: { load: { ...load.value, ...mix } } }, 'Change the load');
  return [
    { title: 'Clients send writes', checked: transactions + reads + swaps === 0, perform: send(PLAIN_WRITES) },
    { title: 'Clients send transactions', checked: transactions === 100, perform: send({ transactions: 100 }) },
  ];
});
const groups = computed<Offer[][]>(() => [looks.value, pictures, loads.value].filter(({ length }) => length > 0));
const hasMark = (mark: 'match' | 'next') => view.table.value?.rows.some((row) => row[mark] !== undefined);

function showLatest(): void {
  view.follow();
  selection.selectSlot(null);
}

useFindable(() => [
  ...looks.value.map((offer) => ({ ...offer, about: 'rows logs zoom' })),
  ...loads.value.map((offer) => ({ ...offer, about: 'load workload' })),
]);
</script>

<template>
  <span v-if="hasMark('match')" class="mark-key">● match index</span>
  <span v-if="hasMark('next')" class="mark-key">▲ next index</span>
  <button
    v-if="!view.isFollowing.value || (selection.slot !== null && !lesson.shown)"
    type="button"
    class="button ghost word"
    @click="showLatest"
  >
    Back to latest
  </button>
  <MenuButton label="Options of the rows" :icon="Ellipsis">
    <template v-for="(group, i) in groups" :key="i">
      <DropdownMenuSeparator v-if="i > 0" class="menu-line" />
      <template v-for="{ title, checked, perform } in group" :key="title">
        <DropdownMenuItem v-if="checked === undefined" class="menu-item" @select="perform">{{
          title
        }}</DropdownMenuItem>
        <DropdownMenuCheckboxItem v-else class="menu-item" :model-value="checked" @select="perform">
          {{ title }}<Check v-if="checked" aria-hidden="true" />
        </DropdownMenuCheckboxItem>
      </template>
    </template>
  </MenuButton>
  <UiDialog v-if="legend !== null" title="Legend of the rows" width="600px" @close="legend = null">
    <dl data-log-legend>
      <template v-for="[sign, meaning] in legend" :key="sign"
        ><dt class="semibold">{{ sign }}</dt>
        <dd>{{ meaning }}</dd></template
      >
    </dl>
    <template #buttons><button type="button" class="button" @click="legend = null">Close</button></template>
  </UiDialog>
</template>

<style scoped>
.mark-key {
  margin-right: var(--space-2);
  color: var(--text-2);
  font-size: var(--size-frame);
  white-space: nowrap;
}

dl {
  display: grid;
  grid-template-columns: max-content 1fr;
  gap: var(--space-2) var(--space-4);
}
</style>
