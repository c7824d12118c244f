<script setup lang="ts">
import ActionButton from '#renderer/components/ActionButton.vue';
import { useRun } from '#renderer/stores/run.ts';

const run = useRun();
</script>

<template>
  <ActionButton v-if="run.program !== null" name="rerun-program" look="ghost" square />
</template>
