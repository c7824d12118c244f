<script setup lang="ts">
import WithheldNote from '../../components/WithheldNote.vue';
import { useRun } from '../../stores/run.ts';
import ChosenPanel from './ChosenPanel.vue';
import LeaderLine from './LeaderLine.vue';
import SlotPanel from './SlotPanel.vue';

const run = useRun();
</script>

<template>
  <div class="decisions">
    <div v-if="run.hasLeaders" class="leads"><LeaderLine /></div>
    <div class="all"><WithheldNote v-if="run.withholds" /><ChosenPanel v-else /></div>
    <div class="one"><SlotPanel /></div>
  </div>
</template>

<style scoped>
.decisions {
  display: flex;
  flex-direction: column;
  height: 100%;
  overflow-y: auto;
}

.leads {
  flex: none;
  padding: 6px var(--space-4);
  border-bottom: 1px solid var(--line);
}

.all {
  flex: 11 1 0;
  min-height: 150px;
}

.one {
  flex: 9 1 0;
  min-height: 150px;
  border-top: 1px solid var(--line-strong);
}
</style>
