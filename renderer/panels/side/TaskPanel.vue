<script setup lang="ts">
/** The card of a lesson, a challenge or a finding. No panel takes its room. */
import ToastList from '../../components/ToastList.vue';
import { onDemand } from '../../lib/on-demand.ts';
import { useColumn } from '../../stores/column.ts';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { useRun } from '../../stores/run.ts';
import { useUi } from '../../stores/ui.ts';
import QuickControls from '../quick/QuickControls.vue';

const ChallengeCard = onDemand(() => import('#renderer/features/teaching/ChallengeCard.vue'));
const FindingCard = onDemand(() => import('../checks/FindingCard.vue'));
const LessonPanel = onDemand(() => import('#renderer/features/teaching/LessonPanel.vue'));
const ViolationCard = onDemand(() => import('../checks/ViolationCard.vue'));

const run = useRun();
const ui = useUi();
const column = useColumn();
const lesson = useLesson();
</script>

<template>
  <div v-if="column.card !== null" class="task-panel">
    <LessonPanel v-if="column.card === 'lesson'" :view="lesson.view!" />
    <ChallengeCard v-else-if="column.card === 'challenge'" :challenge="run.session!.header.challenge!" />
    <ViolationCard
      v-else-if="column.card === 'violation'"
      :is-beside-steps="column.hasSide && column.showsSteps && column.panel === null"
    />
    <FindingCard v-else v-bind="column.incident!" aria-label="Finding" @close="column.isIncidentClosed = true" />
    <QuickControls place="task" />
    <ToastList v-if="!ui.compact" place="task" />
  </div>
</template>

<style scoped>
.task-panel {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  container-type: size;
}
</style>
