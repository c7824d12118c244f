<script setup lang="ts">
/** A note shown if the violated check has been corrected since the run was recorded. */
import { computed } from 'vue';
import { correctionOf } from '#protocols/kits.ts';
import { useRun } from '../../stores/run.ts';

const props = defineProps<{ check: string }>();

const run = useRun();
const text = computed(() => run.session && correctionOf(run.session.header, props.check));
</script>

<template>
  <p v-if="text !== null" class="correction selectable">{{ text }}</p>
</template>

<style scoped>
.correction {
  margin-top: var(--space-2);
  font-size: var(--size-s);
}
</style>
