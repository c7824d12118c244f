<script setup lang="ts">
import { useRun } from '../../stores/run.ts';
import SlotPanel from '../side/SlotPanel.vue';
import ServerLogs from '../slots/ServerLogs.vue';

const run = useRun();
</script>

<template>
  <ServerLogs v-if="run.hasLogs" :place="{ side: 'below', width: 720, height: 200, rowHeight: 28, legendLines: 0 }" />
  <SlotPanel v-else />
</template>
