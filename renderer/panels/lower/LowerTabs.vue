<script setup lang="ts">
/** The tabs of the lower part. A view from *More* has a tab only while it is shown. */
import { ChevronsDown, ChevronsUp } from '@lucide/vue';
import { DropdownMenuItem, DropdownMenuSeparator } from 'reka-ui';
import { computed, nextTick } from 'vue';
import ActionItem from '../../components/ActionItem.vue';
import TextMenu from '../../components/TextMenu.vue';
import { useFindable } from '../../actions/findable.ts';
import { useLinearizability } from '../../stores/linearizability.ts';
import type { LowerTab } from '../../stores/panes.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import { labelOfView } from './views.ts';

const PINNED: readonly LowerTab[] = ['rows', 'results', 'diagram', 'log'];

const run = useRun();
const ui = useUi();
const linearizability = useLinearizability();
const tabs = computed(() => ui.views.filter((view) => PINNED.includes(view) || view === ui.lowerTab));
const others = computed(() => ui.views.filter((view) => !PINNED.includes(view)));
const isAlarmed = computed(() => linearizability.alarm && !run.withholds);
const isFull = computed(() => ui.lowerOpen && ui.lowerFull);
const heightTitle = computed(() => `${isFull.value ? 'Normal' : 'Full'} height`);
const labelOf = (view: LowerTab): string => labelOfView(view, run.protocol);
const isShown = (view: LowerTab): boolean => ui.lowerOpen && ui.lowerTab === view;

function toggleHeight(): void {
  ui.lowerFull = !isFull.value;
  ui.lowerOpen = true;
}

function move(event: KeyboardEvent): void {
  const at = ui.views.indexOf(ui.lowerTab);
  const next = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
  if (next === undefined) return;
  event.preventDefault();
  const list = event.currentTarget as HTMLElement;
  ui.showBelow(ui.views.at(next % ui.views.length));
  void nextTick(() => list.querySelector<HTMLElement>('[aria-selected="true"]')?.focus());
}

useFindable(() => [
  {
    title: `${heightTitle.value} for ${labelOf(ui.lowerTab)}`,
    about: 'lower panel, room of the stage',
    perform: toggleHeight,
  },
]);
</script>

<template>
  <div class="views" role="tablist" aria-label="Views" @keydown="move">
    <button
      v-for="view in tabs"
      :id="`view-${view}`"
      :key="view"
      type="button"
      role="tab"
      class="tab"
      :aria-selected="isShown(view)"
      :data-state="isShown(view) ? 'active' : undefined"
      aria-controls="lower-view"
      :tabindex="ui.lowerTab === view ? 0 : -1"
      @click="ui.showBelow(view)"
    >
      {{ labelOf(view) }}
    </button>
  </div>
  <TextMenu text="More" aria-label="More views" align="start" :alert="isAlarmed && 'The history is not linearizable'">
    <DropdownMenuItem
      v-for="view in others"
      :key="view"
      class="menu-item"
      :class="{ danger: view === 'history' && isAlarmed }"
      @select="ui.showBelow(view)"
    >
      {{ labelOf(view) }}{{ view === 'history' && isAlarmed ? ': not linearizable' : '' }}
    </DropdownMenuItem>
    <DropdownMenuSeparator class="menu-line" />
    <DropdownMenuItem class="menu-item" @select="toggleHeight">
      <component :is="isFull ? ChevronsDown : ChevronsUp" aria-hidden="true" />{{ heightTitle }}
    </DropdownMenuItem>
    <ActionItem name="toggle-log">{{ ui.lowerOpen ? 'Fold' : 'Unfold' }}</ActionItem>
  </TextMenu>
  <button v-if="isFull" type="button" class="button" @click="toggleHeight">Show the stage</button>
</template>

<style scoped>
.views {
  display: flex;
  flex: none;
  gap: var(--space-4);
  height: 28px;
  font-size: var(--size-frame);
}
</style>
