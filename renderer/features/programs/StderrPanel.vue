<script setup lang="ts">
import { computed, onUnmounted, ref, shallowRef, watch } from 'vue';
import { readStored } from '#protocols/program/stored-text.ts';
import { idOf, nameOf } from '#protocols/kit/protocol.ts';
import UiSelect from '#renderer/components/UiSelect.vue';
import { useChecks } from '#renderer/stores/checks.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useRun } from '#renderer/stores/run.ts';
import { throttled } from '#renderer/lib/throttle.ts';
import LowerTools from '#renderer/panels/lower/LowerTools.vue';
import { stderrOf, type NodeStderrLine } from './stderr.ts';
import StderrLines from './StderrLines.vue';

defineProps<{ shown: boolean }>();

const REFRESH_MS = 400;
const ALL = 'all';

const run = useRun();
const checks = useChecks();
const timeline = useTimeline();
/** The servers that the run's first failure names, as `n1, n3`; empty without one. */
const involved = computed(() => {
  const stored = readStored(checks.known[0]?.text ?? '');
  const violators = stored.kind === 'other' ? stored.servers : [];
  const named = violators.length > 0 ? violators : (timeline.incident?.servers.map(idOf) ?? []);
  return run.nodes
    .filter((node) => named.includes(idOf(node)))
    .map(nameOf)
    .join(', ');
});
const selectedNode = ref(ALL);
const filter = ref('');
const all = shallowRef<readonly NodeStderrLine[]>([]);
const choices = computed(() => [
  { value: ALL, label: 'All nodes' },
  ...(involved.value.includes(',') ? [{ value: involved.value, label: involved.value }] : []),
  ...run.nodes.map((node) => ({ value: nameOf(node), label: nameOf(node) })),
]);
const lines = computed(() => {
  const wanted = filter.value.toLowerCase();
  const names = selectedNode.value.split(', ');
  return all.value.filter(
    ({ node, text }) => (names.includes(ALL) || names.includes(nameOf(node))) && text.toLowerCase().includes(wanted),
  );
});
// A key that changes whenever the lines must be refetched. It includes the time, because a program can write to
// standard error without causing an event.
const moment = computed(() => `${run.frameRun} ${run.past?.seq ?? `${run.liveSeq} ${run.frameNow}`}`);
let isFetching = false;
let isUnmounted = false;

const refresh = throttled<unknown>(REFRESH_MS, async () => {
  if (isFetching || isUnmounted) return;
  const asked = moment.value;
  isFetching = true;
  const { nodes } = run;
  const found = await Promise.all(nodes.map((node) => run.inspect(node)));
  isFetching = false;
  if (found.every((one) => one !== null))
    all.value = found.flatMap((one, i) => stderrOf(nodes[i]!, one)).sort((a, b) => a.at - b.at);
  if (asked !== moment.value) refresh(null);
});
watch(moment, refresh, { immediate: true });
watch(
  () => run.session?.run,
  () => (all.value = []),
);
watch(choices, () => (selectedNode.value = involved.value || ALL), { immediate: true });
onUnmounted(() => (isUnmounted = true));
</script>

<template>
  <LowerTools>
    <UiSelect v-model="selectedNode" label="Node" :choices="choices" />
    <input
      v-model="filter"
      class="field filter"
      aria-label="Filter standard error"
      placeholder="Filter"
      spellcheck="false"
    />
  </LowerTools>
  <StderrLines
    :key="`${run.frameRun} ${selectedNode} ${filter}`"
    :lines="lines"
    label="Standard error"
    named
    :none="
      filter === ''
        ? 'Nothing has been written to standard error by this moment.'
        : 'None of the latest lines matches the filter.'
    "
  />
</template>

<style scoped>
.filter {
  width: 200px;
  min-width: 0;
  margin-left: var(--space-2);
}
</style>
