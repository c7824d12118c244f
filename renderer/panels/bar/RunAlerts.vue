<script setup lang="ts">
/** Warns that the run does not replay exactly, misses its expectations, or gave a client a wrong reply. */
import { ListChecks, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { exactnessOf, expectationsText } from '../../actions/status-actions.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useLinearizability } from '../../stores/linearizability.ts';
import { useShownLesson } from '../../stores/shown-lesson.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';

const timeline = useTimeline();
const run = useRun();
const ui = useUi();
const isInexact = computed(() => exactnessOf({ run, timeline }) === 'not exact');
const history = useLinearizability();
const lesson = useShownLesson();
/** A program has a verdict of its own in the bar, and a lesson explains its own failures. */
const hasWrongReply = computed(
  () => history.judged?.verdict.type === 'violation' && run.program === null && !run.withholds && !lesson.shown,
);
</script>

<template>
  <button
    v-if="hasWrongReply"
    type="button"
    class="bar-chip alarm"
    aria-label="A client got a wrong reply"
    @click="ui.showBelow('history')"
  >
    <TriangleAlert aria-hidden="true" />wrong reply
  </button>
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
