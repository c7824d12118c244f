<script setup lang="ts">
import { onMounted, onUnmounted } from 'vue';
import { historyBefore } from '#cluster/checks/linearizability/history.ts';
import ActionButton from '../../components/ActionButton.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useLinearizability } from '../../stores/linearizability.ts';
import { useRun } from '../../stores/run.ts';
import HistoryChart from './HistoryChart.vue';
import { usePlaces } from '../../stores/time/places.ts';

const { shown = true } = defineProps<{ shown?: boolean }>();

const run = useRun();
const places = usePlaces();
const timeline = useTimeline();
const linearizability = useLinearizability();

function judgedHistory() {
  const { seq = 0, guarantee } = linearizability.judged ?? {};
  return historyBefore({ model: 'database', calls: linearizability.calls(), ...(guarantee && { guarantee }) }, seq);
}

onMounted(() => (linearizability.shown = true));
onUnmounted(() => (linearizability.shown = false));
</script>

<template>
  <section class="history flex-column" aria-label="History">
    <UiEmpty
      v-if="!linearizability.hasClients"
      title="No clients, no history"
      text="A history shows the requests of clients and the replies they got. This run has no clients."
    >
      <div class="offer"><ActionButton name="new-database-run" look="primary" /></div>
    </UiEmpty>
    <HistoryChart
      v-else
      :key="run.session?.run ?? 0"
      :shown="shown"
      :picture="linearizability.picture"
      :judged="linearizability.judged"
      :history="judgedHistory"
      model="database"
      :moment="run.past?.[linearizability.picture?.axis === 'number' ? 'seq' : 'at'] ?? null"
      :record="places.record"
      :seek="timeline.seek"
      :can-search-on="linearizability.canRaiseStateLimit"
      @search-on="linearizability.raiseStateLimit()"
    />
  </section>
</template>

<style scoped>
.history {
  height: 100%;
}

.offer {
  margin-top: var(--space-3);
}
</style>
