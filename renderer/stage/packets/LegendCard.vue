<script setup lang="ts">
/** The packet kinds with their counts, and how to read the stage. It stays open while the user works on the stage. */
import { Crown } from '@lucide/vue';
import { computed, shallowRef, useTemplateRef, watch } from 'vue';
import { isHollow, shapePath } from '#picture/signs.ts';
import { capital } from '#util/format.ts';
import { countText } from '#view/model/moment-text.ts';
import UiTip from '../../components/UiTip.vue';
import { usePacketKinds } from '../../stores/packet-kinds.ts';
import { useRun } from '../../stores/run.ts';
import { throttledTogether } from '../../lib/throttle.ts';
import { useCardBounds } from '../layout/use-card-bounds.ts';
import LossCount from './LossCount.vue';

/** Counts change constantly, so they update at this interval (wall ms), in step with the timeline. */
const COUNT_MS = 600;

const run = useRun();
const shown = usePacketKinds();
useCardBounds('legend', useTemplateRef<HTMLElement>('card'));

const counts = shallowRef<readonly number[]>([]);
const count = throttledTogether<null>(
  () => run.updateInterval(COUNT_MS, COUNT_MS),
  () => (counts.value = [...(run.world?.counters.byKind ?? [])]),
);
watch([() => run.session?.run, () => run.world?.seq, () => run.playing], () => count(null), { immediate: true });

const roles = computed(() => (run.protocol.leaders ? [] : Object.entries(run.face.roles)));
const crown = computed(() =>
  run.program !== null && !run.hasLeaders
    ? undefined
    : (run.face.words.crown ?? (run.hasLeaders ? 'The node leads, or believes it does.' : undefined)),
);
</script>

<template>
  <section ref="card" class="legend-card" aria-label="How to read the stage">
    <p>Packets sent. Click a kind to hide or show it.</p>
    <ul class="kinds" aria-label="Kinds of packets">
      <li v-for="(kind, i) in run.protocol.messages" :key="kind.name" v-memo="[kind, counts[i], shown.hidden.has(i)]">
        <UiTip :text="kind.meaning" side="right">
          <button
            type="button"
            class="kind bare-button flex-row flex-wrap hover-tint"
            :aria-pressed="!shown.hidden.has(i)"
            @click="shown.toggle(i)"
          >
            <svg viewBox="-9 -9 18 18" aria-hidden="true">
              <path :d="shapePath(kind.shape, 6.5)" :fill="isHollow(kind) ? 'none' : 'currentcolor'" />
            </svg>
            <span class="name">{{ kind.name }}</span>
            <span class="count" aria-hidden="true">{{ countText(counts[i] ?? 0) }}</span>
            <span class="sr-only">{{ kind.meaning }}</span>
          </button>
        </UiTip>
      </li>
    </ul>
    <LossCount />
    <div class="primer">
      <p v-for="[role, { duty }] in roles" :key="role"><b>{{ capital(role) }}</b>: {{ duty }}.</p>
      <p v-if="crown !== undefined"><Crown role="img" aria-label="Crown" /> {{ crown }}</p>
      <p v-for="text in run.face.words.primer ?? [run.face.slotMeaning(1)]" :key="text">{{ text }}</p>
      <p>
        A cross at the shore is a packet that could not leave its island. A red arrow points in the direction that is
        cut.
      </p>
      <p>An amber link differs from the rest: it is dotted if lossy, wavy if slow, and an arrow if only one way.</p>
    </div>
  </section>
</template>

<style scoped>
.legend-card {
  position: absolute;
  z-index: 6;
  bottom: calc(100% + 2px);
  left: 4px;
  width: clamp(220px, 38cqw, 400px);
  max-height: calc(100cqh - 92px);
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-3);
  background: var(--surface);
  box-shadow: var(--shadow-2);
  color: var(--text-2);
  font-size: var(--size-frame);
  line-height: 19px;
  overflow-y: auto;
  pointer-events: auto;
}

.kinds {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(165px, 1fr));
  gap: 0 var(--space-4);
  margin: var(--space-1) 0;
}

.kind {
  gap: 0 6px;
  width: 100%;
  min-height: 24px;
  padding: 0;
  color: var(--text);
  font: inherit;
}

.kind[aria-pressed='false'] .name {
  color: var(--text-2);
  text-decoration: line-through;
}

.count {
  margin-left: auto;
  color: var(--text-2);
  font-variant-numeric: tabular-nums;
}

svg {
  display: inline;
  width: 16px;
  height: 16px;
  stroke: currentcolor;
  stroke-linejoin: round;
  stroke-width: 1.75;
  vertical-align: -3px;
}

.primer {
  margin-top: var(--space-1);
  padding-top: var(--space-1);
  border-top: 1px solid var(--line);
}

b {
  color: var(--text);
  font-weight: 600;
}
</style>
