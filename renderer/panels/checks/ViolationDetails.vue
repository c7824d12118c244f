<script setup lang="ts">
/** Pages through a check's violations, showing the conflicting facts and the events that led to each. */
import { ChevronLeft, ChevronRight } from '@lucide/vue';
import { computed, onUnmounted, ref, watch } from 'vue';
import type { ViolationWorld } from '#cluster/world/world.ts';
import IconButton from '../../components/IconButton.vue';
import UiTip from '../../components/UiTip.vue';
import { useChecks } from '../../stores/checks.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import CorrectionNote from './CorrectionNote.vue';
import EventsBehind from './EventsBehind.vue';
import { factsText, useViolationLocationText } from './violation-text.ts';

const props = defineProps<{ violations: readonly ViolationWorld[] }>();

const checks = useChecks();
const timeline = useTimeline();
const placeText = useViolationLocationText();
const at = ref(0);
const violation = computed(() => props.violations[Math.min(at.value, props.violations.length - 1)]!);
const isMarked = computed(() => checks.marked === violation.value.events);

function go(by: 1 | -1): void {
  at.value = Math.min(props.violations.length - 1, Math.max(0, at.value + by));
}

function mark(): void {
  checks.marked = isMarked.value ? [] : violation.value.events;
}

watch(violation, (next, before) => {
  if (checks.marked === before.events) checks.marked = next.events;
});
onUnmounted(() => (checks.marked = []));
</script>

<template>
  <div class="details">
    <div
      v-if="violations.length > 1"
      class="pager flex-row small-print"
      role="group"
      aria-label="Violations of this check"
    >
      <IconButton :icon="ChevronLeft" label="Previous violation" :aria-disabled="at === 0" @click="go(-1)" />
      <span aria-live="polite">{{ at + 1 }} of {{ violations.length }}</span>
      <IconButton
        :icon="ChevronRight"
        label="Next violation"
        :aria-disabled="at === violations.length - 1"
        @click="go(1)"
      />
    </div>
    <p class="text selectable wrap-anywhere">{{ factsText(violation) }}</p>
    <p class="place small-print">{{ placeText(violation) }}</p>
    <CorrectionNote :check="violation.check" />
    <div class="buttons flex-wrap">
      <UiTip text="Shows the moment at which the check failed.">
        <button type="button" class="button" @click="timeline.seek(violation.seq + 1)">Show the moment</button>
      </UiTip>
      <UiTip text="Marks the events that led to it on the timeline.">
        <button type="button" class="button ghost" :aria-pressed="isMarked" @click="mark">On the timeline</button>
      </UiTip>
    </div>
    <h4 class="small-print">Events that led to it</h4>
    <EventsBehind :violation="violation" />
  </div>
</template>

<style scoped>
.details {
  padding: 0 var(--space-4) var(--space-3) 39px;
}

.pager {
  gap: 2px;
  margin: 0 0 2px -8px;
}

.place {
  margin-top: 2px;
}

.buttons {
  gap: var(--space-1);
  margin: var(--space-2) 0 var(--space-3);
}

h4 {
  margin: 0 0 2px;
  font-weight: 500;
}

.details :deep(.events) {
  margin-left: calc(-1 * var(--space-2));
}
</style>
