<script setup lang="ts">
/** The card of the open lesson, or else of the run's challenge. */
import { onDemand } from '#renderer/lib/on-demand.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useLesson } from './lesson.ts';

const ChallengeCard = onDemand(() => import('./ChallengeCard.vue'));
const LessonPanel = onDemand(() => import('./LessonPanel.vue'));

const run = useRun();
const lesson = useLesson();
</script>

<template>
  <LessonPanel v-if="lesson.shown" :view="lesson.view!" />
  <ChallengeCard v-else-if="run.session?.header.challenge" :challenge="run.session.header.challenge" />
</template>
