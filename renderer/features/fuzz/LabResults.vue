<script setup lang="ts">
import { CircleCheck, CircleDashed, CircleSlash, TriangleAlert } from '@lucide/vue';
import { computed } from 'vue';
import { eventLabel } from '#features/fuzz/event-label.ts';
import type { LabKind } from '#features/fuzz/window/contract.ts';
import { capital, latencyText } from '#util/format.ts';
import UiEmpty from '#renderer/components/UiEmpty.vue';
import { countText } from '#view/model/moment-text.ts';
import { useLab } from './lab.ts';
import { counterLabel, memoryText, requestText, shortCount, verdictOf } from './lab-text.ts';
import LabFindings from './LabFindings.vue';
import TestStages from './TestStages.vue';

const props = defineProps<{ kind: LabKind }>();
defineEmits<{ opened: [] }>();
const lab = useLab();
const job = computed(() => lab.jobs[props.kind]);
const running = computed(() => job.value?.state === 'running');
const done = computed(() => job.value?.progress.done ?? null);
const percent = computed(() => (done.value === null ? null : Math.floor(done.value * 100)));
const verdict = computed(() => (job.value === null ? null : verdictOf(job.value)));
const counts = computed(() => {
  if (job.value === null) return [];
  const { progress, rate } = job.value;
  const all = progress.counts.map(({ name, value }) => ({
    name,
    label: counterLabel(name),
    text: name === 'bytes' ? memoryText(value) : shortCount(value),
    all: `${countText(value)} ${name}`,
  }));
  const perSecond =
    rate === null || all.length === 0
      ? []
      : [
          {
            name: 'rate',
            label: 'Per second',
            text: rate > 0 && rate < 1 ? rate.toFixed(2) : shortCount(rate),
            all: `${countText(Math.round(rate))} ${all[0]!.name} a second`,
          },
        ];
  return [...all.slice(0, 1), ...perSecond, ...all.slice(1)];
});
const icons = { ok: CircleCheck, danger: TriangleAlert, warn: TriangleAlert, plain: CircleCheck } as const;
const icon = computed(() => {
  if (running.value && job.value?.found === 0) return CircleDashed;
  if (job.value?.state === 'cancelled' && job.value.found === 0) return CircleSlash;
  return icons[verdict.value?.tone ?? 'plain'];
});

const empty = {
  test: {
    title: 'No results yet',
    text: 'The test runs your program on a healthy network, then with partitions, loss and crashes, and checks that it serves again after each.',
  },
  fuzz: {
    title: 'No results yet',
    text: 'The fuzzer simulates clusters with random faults. Runs that violate a check are listed here, as small as possible.',
  },
  explore: {
    title: 'No results yet',
    text: 'The search tries every order of deliveries, losses, duplicates, timers and crashes of a small cluster. The shortest run that violates a check is listed here.',
  },
} as const;
</script>

<template>
  <UiEmpty v-if="job === null || verdict === null" :title="empty[kind].title" :text="empty[kind].text" />
  <div v-else class="results">
    <div class="top">
      <p class="asked">{{ requestText(job.request) }}</p>
      <p class="small-print no-shrink">{{ latencyText(Math.max(1, Math.round(job.elapsed / 100)) * 100_000) }}</p>
    </div>
    <div
      class="track"
      :class="{ endless: running && percent === null, over: !running }"
      role="progressbar"
      :aria-label="{ test: 'Time used', fuzz: 'Runs done', explore: 'The search so far' }[kind]"
      aria-valuemin="0"
      aria-valuemax="100"
      :aria-valuenow="percent ?? undefined"
    >
      <div class="done" :style="{ transform: `scaleX(${running ? (done ?? 0) : (done ?? 1)})` }" />
    </div>
    <TestStages v-if="job.progress.test" :report="job.progress.test" />
    <dl v-else class="counts">
      <div v-for="count in counts" :key="count.name">
        <dd :title="count.all">{{ count.text }}</dd>
        <dt>{{ count.label }}</dt>
      </div>
    </dl>
    <div class="verdict" :class="verdict.tone" role="status">
      <component :is="icon" class="icon" aria-hidden="true" />
      <div>
        <p class="title semibold">{{ verdict.title }}</p>
        <p v-if="verdict.text !== ''" class="selectable">{{ verdict.text }}</p>
      </div>
    </div>
    <LabFindings v-if="job.findings.length > 0" :job="job" @opened="$emit('opened')" />
    <section v-for="{ title, items } in verdict.lists" :key="title" :aria-label="title">
      <h3>{{ title }}</h3>
      <ul class="caveats selectable">
        <li v-for="item in items" :key="item">{{ item }}</li>
      </ul>
    </section>
    <section v-if="job.sometimes.length > 0" aria-label="Expected in at least one run">
      <h3>Expected in at least one run</h3>
      <ul class="sometimes">
        <li v-for="each in job.sometimes" :key="each.name" :class="{ seen: each.seen }" :title="each.meaning">
          <component :is="each.seen ? CircleCheck : CircleDashed" class="icon" aria-hidden="true" />
          <span
            >{{ capital(eventLabel(each.name))
            }}<span class="whether small-print">{{ each.seen ? 'seen' : 'not seen' }}</span></span
          >
        </li>
      </ul>
    </section>
  </div>
</template>

<style scoped>
.results {
  display: grid;
  gap: var(--space-3);
  align-content: start;
}

.top {
  display: flex;
  gap: var(--space-4);
  align-items: baseline;
  justify-content: space-between;
}

.verdict .selectable,
.caveats {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.asked {
  min-width: 0;
  font-weight: 500;
  overflow-wrap: anywhere;
}

.track {
  position: relative;
  height: 4px;
  border-radius: 2px;
  background: var(--sunken);
  overflow: hidden;
}

.done {
  height: 100%;
  background: var(--accent);
  transform-origin: left;
}

.over .done {
  background: var(--line-strong);
}

.endless::after {
  content: '';
  position: absolute;
  inset: 0 70% 0 0;
  border-radius: 2px;
  background: var(--accent);
  animation: wander 1.6s ease-in-out infinite alternate;
}

@keyframes wander {
  to {
    inset: 0 0 0 70%;
  }
}

@media (prefers-reduced-motion: reduce) {
  .endless::after {
    animation: none;
  }
}

.counts {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(116px, 1fr));
  gap: var(--space-2) var(--space-3);
}

.counts > div {
  display: flex;
  flex-direction: column;
}

dd {
  font-size: var(--size-l);
  font-weight: 600;
}

dt {
  color: var(--text-2);
  font-size: var(--size-s);
}

.verdict {
  display: flex;
  gap: var(--space-3);
  padding: var(--space-3) var(--space-4);
  border-radius: var(--radius-3);
  background: var(--sunken);
}

.verdict .icon {
  margin-top: 2px;
}

.verdict.ok {
  background: var(--ok-soft);
}

.verdict.ok .icon {
  color: var(--ok);
}

.verdict.danger {
  background: var(--danger-soft);
}

.verdict.danger :is(.icon, .title) {
  color: var(--danger);
}

.verdict.warn {
  background: var(--warn-soft);
}

.verdict.warn .icon {
  color: var(--warn);
}

h3 {
  margin-bottom: var(--space-1);
  font-weight: 600;
}

.caveats {
  padding-left: var(--space-4);
  color: var(--text-2);
  list-style: disc;
}

.sometimes {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(220px, 1fr));
  gap: 2px var(--space-4);
}

.sometimes li {
  display: flex;
  gap: var(--space-2);
  align-items: flex-start;
}

.sometimes .icon {
  margin-top: 2px;
  color: var(--text-3);
}

.sometimes .seen .icon {
  color: var(--ok);
}

.whether {
  margin-left: 6px;
}
</style>
