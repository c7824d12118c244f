<script setup lang="ts">
import { Pause, Play, Square } from '@lucide/vue';
import { DropdownMenuRadioGroup, DropdownMenuRadioItem, DropdownMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { speeds, type Speed } from '#engine/cluster/events/frames.ts';
import ActionButton from '../../components/ActionButton.vue';
import ActionItem from '../../components/ActionItem.vue';
import TextMenu from '../../components/TextMenu.vue';
import { useTimeline } from '../../stores/timeline.ts';
import { useRun } from '../../stores/run.ts';
import RunClock from './RunClock.vue';
import { speedText } from './speed-text.ts';

const run = useRun();
const timeline = useTimeline();

const speed = computed({
  get: () => String(run.speed),
  set: (text) => void run.setPlayback({ speed: text === 'max' ? 'max' : (Number(text) as Speed) }),
});
const choices = computed(() => {
  const all = speeds.includes(run.speed) ? speeds : [run.speed, ...speeds];
  return all.map((each) => ({ value: String(each), label: speedText(each) }));
});
</script>

<template>
  <div class="playback" role="group" aria-label="Playback">
    <ActionButton name="step-back" look="ghost" square />
    <ActionButton v-if="run.isRecording && !timeline.isPast" name="stop-program" look="primary" square>
      <template #icon><Square class="solid" aria-hidden="true" /></template
    ></ActionButton>
    <ActionButton v-else name="play-pause" look="primary" square>
      <template #icon
        ><component :is="run.playing || timeline.replaying ? Pause : Play" class="solid" aria-hidden="true"
      /></template>
    </ActionButton>
    <ActionButton name="step" look="ghost" square />
    <ActionButton name="step-phase" look="ghost" square />
    <RunClock />
    <TextMenu
      class="speed"
      :text="speedText(run.speed)"
      :aria-label="`Speed: ${speedText(run.speed)}`"
      side="top"
      align="start"
    >
      <ActionItem v-for="name in ['previous-mark', 'next-mark', 'fork', 'slower', 'faster']" :key="name" :name="name" />
      <DropdownMenuSeparator class="menu-line" />
      <DropdownMenuRadioGroup v-model="speed" class="speeds" :title="run.speedLock ?? undefined">
        <DropdownMenuRadioItem
          v-for="{ value, label } in choices"
          :key="value"
          class="menu-item"
          :value="value"
          :disabled="run.speedLock !== null"
          >{{ label }}</DropdownMenuRadioItem
        >
      </DropdownMenuRadioGroup>
    </TextMenu>
  </div>
</template>

<style scoped>
.playback {
  display: flex;
  flex: none;
  align-items: center;
  gap: 2px;
}

.playback :deep(.button.primary) {
  width: 36px;
  height: 36px;
  margin: 0 4px;
  border-radius: 50%;
}

.solid {
  fill: currentColor;
}

.playback :deep(.speed) {
  min-width: 56px;
  padding: 0 var(--space-1);
}

.speeds {
  columns: 3;
}

.speeds :deep([data-state='checked']) {
  box-shadow: inset 0 0 0 1px var(--accent);
  font-weight: 600;
}
</style>
