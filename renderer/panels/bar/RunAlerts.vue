<script setup lang="ts">
/** Warns that the run does not replay exactly, or misses its expectations. *Checks* has the details. */
import { ListChecks, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { exactnessOf, expectationsText } from '../../actions/status-actions.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';

const timeline = useTimeline();
const run = useRun();
const ui = useUi();
const isInexact = computed(() => exactnessOf({ run, timeline }) === 'not exact');
</script>

<template>
  <button
    v-if="timeline.conclusion.state !== 'passed'"
    type="button"
    class="bar-chip"
    :class="{ alarm: timeline.conclusion.state === 'failed' }"
    :aria-label="`Expectations: ${expectationsText(timeline)}`"
    @click="ui.showChecksPart('Expectations')"
  >
    <ListChecks aria-hidden="true" />{{ expectationsText(timeline) }}
  </button>
  <button
    v-if="isInexact"
    type="button"
    class="bar-chip alarm"
    aria-label="This run is not exact"
    @click="ui.showChecksPart('Replay')"
  >
    <TriangleAlert aria-hidden="true" />not exact
  </button>
</template>
