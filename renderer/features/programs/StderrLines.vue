<script setup lang="ts">
/** Lines of standard error. The list follows the newest line, and holds still while the user has scrolled up. */
import { onMounted, shallowRef, useTemplateRef, watch } from 'vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import { momentText } from '#util/format.ts';
import { useRun } from '#renderer/stores/run.ts';
import type { NodeStderrLine } from './stderr.ts';

/** `none`: the text of an empty list. `named`: whether each line shows its node. */
const props = defineProps<{ lines: readonly NodeStderrLine[]; label: string; none: string; named?: boolean }>();

const SHOWN_MAX = 300;
const END_SLACK_PX = 8;

const run = useRun();
const list = useTemplateRef<HTMLElement>('list');
const isFollowing = shallowRef(true);
const shown = shallowRef<readonly NodeStderrLine[]>([]);

function scrolled(): void {
  const { scrollHeight, scrollTop, clientHeight } = list.value!;
  isFollowing.value = scrollHeight - scrollTop - clientHeight <= END_SLACK_PX;
}

function follow(): void {
  if (isFollowing.value && list.value !== null) list.value.scrollTop = list.value.scrollHeight;
}

watch(
  [() => props.lines, isFollowing],
  ([lines, following]) => {
    if (following || !run.playing) shown.value = lines.slice(-SHOWN_MAX);
  },
  { immediate: true },
);
watch(shown, follow, { flush: 'post' });
onMounted(follow);
</script>

<template>
  <div
    ref="list"
    class="lines selectable"
    role="log"
    aria-live="off"
    :aria-label="label"
    tabindex="0"
    @scroll="scrolled"
  >
    <p class="note small-print no-shrink">
      {{ shown.length === 0 ? none : 'The latest lines up to this moment. Go back in time for earlier ones.' }}
    </p>
    <p v-for="({ node, at, text }, i) in shown" :key="i" class="line">
      <span class="time small-print no-shrink">{{ momentText(at, 3) }}</span>
      <b v-if="named">{{ nameOf(node) }}</b>
      <span class="text mono">{{ text }}</span>
    </p>
  </div>
</template>

<style scoped>
.lines {
  height: 100%;
  padding: var(--space-2) var(--space-4);
  overflow-y: auto;
  overflow-anchor: none;
  font-size: var(--size-s);
}

.line {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
}

b {
  flex: none;
  min-width: 3ch;
  font-weight: 600;
}

.text {
  font-variant-ligatures: none;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
