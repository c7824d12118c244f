<script setup lang="ts">
/** *Events*: the steps of all nodes with the acts between them, or every event. */
import { Copy } from '@lucide/vue';
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue';
import { useFindable } from '../../actions/findable.ts';
import IconButton from '../../components/IconButton.vue';
import { isSameRun } from '../../run/same-run.ts';
import { useFiles } from '../../stores/files.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import LowerTools from '../lower/LowerTools.vue';
import EventList from './EventList.vue';
import LineList from './LineList.vue';
import { compileTextFilter, defaultLogFilter, routineKinds, type LogDepth, type LogFilter } from './log-filter.ts';
import LogFilterBar from './LogFilterBar.vue';

const { shown = true } = defineProps<{ shown?: boolean }>();

const run = useRun();
const ui = useUi();
const files = useFiles();
const depth = ref<LogDepth>('steps');
const filter = shallowRef<LogFilter>({ ...defaultLogFilter, silent: routineKinds(run.protocol) });
const typed = computed(() => filter.value.text);
const text = computed(() => compileTextFilter(typed.value));
const events = useTemplateRef('events');
const lines = useTemplateRef('lines');

function copy(): void {
  if (events.value !== null) return events.value.copy();
  const listed = lines.value?.text() ?? '';
  if (listed !== '') void files.copy(listed);
}

watch(
  () => run.protocol,
  (protocol) => (filter.value = { ...filter.value, silent: routineKinds(protocol) }),
);
watch(
  () => run.session?.header,
  (header, before) => {
    if (header && before && !isSameRun(header, before)) filter.value = { ...filter.value, nodes: new Set(), text: '' };
  },
);
useFindable(() => [
  {
    title: 'List every event',
    about: 'raw events, packets, saves and timers',
    perform() {
      depth.value = 'events';
      ui.showBelow('log');
    },
  },
]);
</script>

<template>
  <section class="log" aria-label="Event list">
    <LowerTools
      ><template v-if="shown"
        ><LogFilterBar v-model="filter" v-model:depth="depth" :error="text.error" /><IconButton
          class="no-shrink"
          :icon="Copy"
          :label="events?.copyLabel ?? 'Copy the lines that are listed'"
          side="top"
          @click="copy" /></template
    ></LowerTools>
    <EventList v-if="depth === 'events'" ref="events" :filter="filter" :test="text.test" :shown="shown" />
    <LineList
      v-else
      ref="lines"
      label="Steps of all nodes"
      :nodes="filter.nodes"
      :test="text.test"
      :gossip="depth === 'gossip'"
      :shown="shown"
    />
  </section>
</template>

<style scoped>
.log {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  height: 100%;
}
</style>
