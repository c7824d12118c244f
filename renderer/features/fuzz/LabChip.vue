<script setup lang="ts">
import { FlaskConical } from '@lucide/vue';
import { computed } from 'vue';
import UiTip from '#renderer/components/UiTip.vue';
import { countText } from '#view/model/moment-text.ts';
import { jobWords, useLab } from './lab.ts';

const lab = useLab();
const job = computed(() => lab.running ?? lab.unseen);
const text = computed(() => {
  if (job.value === null) return '';
  const { state, found, progress, kind } = job.value;
  if (found > 0) return `${countText(found)} found`;
  if (state === 'failed') return 'failed';
  if (state !== 'running') return jobWords[kind].over;
  return progress.done === null ? jobWords[kind].running : `${Math.floor(progress.done * 100)} %`;
});
const tip = computed(() => {
  const kind = jobWords[job.value?.kind ?? lab.tab].subject;
  return job.value?.state === 'running' ? `${kind} is running.` : `${kind} has finished.`;
});
</script>

<template>
  <UiTip v-if="job !== null" :text="tip" chord="Mod+E">
    <button
      type="button"
      class="bar-chip"
      :class="{ alarm: job.found > 0 }"
      :aria-label="`Fuzz and search: ${text}`"
      @click="lab.show(job.kind)"
    >
      <FlaskConical aria-hidden="true" />{{ text }}
    </button>
  </UiTip>
</template>
