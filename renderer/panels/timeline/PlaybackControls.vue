<script setup lang="ts">
/** The buttons for playback, and the speed. The slot stands between them, and holds the clock. */
import { Pause, Play, Square } from '@lucide/vue';
import { DropdownMenuRadioGroup, DropdownMenuRadioItem, DropdownMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import type { Speed } from '#cluster/events/frames.ts';
import ActionButton from '../../components/ActionButton.vue';
import ActionItem from '../../components/ActionItem.vue';
import TextMenu from '../../components/TextMenu.vue';
import { speedText } from './speed-text.ts';

const props = defineProps<{
  playing: boolean;
  /** The action that stops a program in wall-clock time, which cannot be paused. */
  stopAction?: string | undefined;
  speed: Speed;
  /** Why the speed cannot be changed now. */
  speedLock?: string | null;
  /** The actions to list above the speeds. */
  more?: readonly string[];
}>();
const emit = defineEmits<{ speed: [speed: Speed] }>();

/** *Slower*, *Faster* and *Find* reach the other speeds. */
const LISTED: readonly Speed[] = [1 / 16, 1 / 4, 1, 4, 16, 'max'];

const chosen = computed({
  get: () => String(props.speed),
  set: (text) => emit('speed', text === 'max' ? 'max' : (Number(text) as Speed)),
});
const choices = LISTED.map((each) => ({ value: String(each), label: speedText(each) }));
</script>

<template>
  <div class="playback flex-row" role="group" aria-label="Playback">
    <ActionButton name="step-back" look="ghost" square />
    <ActionButton v-if="stopAction" :name="stopAction" look="primary" square>
      <template #icon><Square class="solid" aria-hidden="true" /></template
    ></ActionButton>
    <ActionButton v-else name="play-pause" look="primary" square>
      <template #icon><component :is="playing ? Pause : Play" class="solid" aria-hidden="true" /></template>
    </ActionButton>
    <ActionButton name="step" look="ghost" square />
    <slot />
    <TextMenu
      class="speed"
      :text="speedText(speed)"
      :aria-label="`Speed: ${speedText(speed)}`"
      side="top"
      align="start"
    >
      <ActionItem v-for="name in more" :key="name" :name="name" />
      <DropdownMenuSeparator v-if="more" class="menu-line" />
      <DropdownMenuRadioGroup v-model="chosen" class="speeds" :title="speedLock ?? undefined">
        <DropdownMenuRadioItem
          v-for="{ value, label } in choices"
          :key="value"
          class="menu-item"
          :value="value"
          :disabled="Boolean(speedLock)"
          >{{ label }}</DropdownMenuRadioItem
        >
      </DropdownMenuRadioGroup>
    </TextMenu>
  </div>
</template>

<style scoped>
.playback {
  flex: none;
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

:deep(.clock) {
  /* Containment keeps changing digits from causing layout elsewhere. */
  contain: strict;
  width: 92px;
  height: 22px;
  line-height: 22px;
  font-size: var(--size-l);
  font-weight: 500;
  text-align: center;
}

:deep(.clock.past) {
  color: var(--past-text);
}

.playback :deep(.speed) {
  min-width: 56px;
  padding: 0 var(--space-1);
}

.compact .playback {
  gap: 0;
}

.compact .playback :deep(.speed) {
  min-width: 0;
}

.compact .playback :deep(.clock) {
  width: 70px;
  font-size: var(--size-m);
}

.speeds {
  columns: 3;
}

.speeds :deep([data-state='checked']) {
  box-shadow: inset 0 0 0 1px var(--accent);
  font-weight: 600;
}
</style>
