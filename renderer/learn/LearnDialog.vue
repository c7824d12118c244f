<script setup lang="ts">
import { Check } from '@lucide/vue';
import { computed, nextTick, onMounted, ref, shallowRef } from 'vue';
import type { LearnEntry } from '#contract/index.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { useBridge } from '../run/bridge.ts';
import UiDialog from '../components/UiDialog.vue';
import { useFiles } from '../stores/files.ts';
import { useLesson } from '../stores/lesson.ts';
import { useProgress } from '../stores/progress.ts';
import { useRun } from '../stores/run.ts';
import { useUi } from '../stores/ui.ts';
import PracticeForm from './PracticeForm.vue';

const emit = defineEmits<{ close: [] }>();
const bridge = useBridge();
const files = useFiles();
const lesson = useLesson();
const progress = useProgress();
void progress.load();
const run = useRun();
const ui = useUi();
const entries = shallowRef<readonly LearnEntry[]>([]);
const busy = ref(false);
const body = ref<HTMLElement | null>(null);
const groups = computed(() =>
  [...new Set(entries.value.map(({ group }) => group))].map((title) => {
    const list = entries.value
      .filter(({ group }) => group === title)
      .map((one) => ({ ...one, ...progress.of(one.name) }));
    return { title, list, finished: list.filter(({ finished }) => finished).length };
  }),
);

async function start(opening: () => Promise<boolean>): Promise<void> {
  if (busy.value) return;
  busy.value = true;
  if (await opening()) emit('close');
  busy.value = false;
}

function openFile(): void {
  emit('close');
  void files.open();
}

function moveFocus(by: number): void {
  const buttons = [...(body.value?.querySelectorAll('button') ?? [])];
  buttons[buttons.findIndex((button) => button === document.activeElement) + by]?.focus();
}

onMounted(async () => {
  const answer = await run.withErrorToast('List the lessons', bridge.request('learn:list', undefined));
  if (answer.ok) entries.value = answer.value;
  await nextTick();
  body.value?.querySelector<HTMLElement>('button:not(.finished)')?.focus();
});
</script>

<template>
  <UiDialog
    title="Learn"
    description="A lesson takes about ten minutes and needs no reading beforehand. A real cluster judges your answers."
    width="860px"
    @close="emit('close')"
  >
    <div ref="body" class="body" @keydown.down.prevent="moveFocus(1)" @keydown.up.prevent="moveFocus(-1)">
      <section v-for="{ title, list, finished } in groups" :key="title">
        <h3>{{ title }} <span class="state">{{ finished }} of {{ list.length }} done</span></h3>
        <ol :aria-label="title">
          <li v-for="(entry, i) in list" :key="entry.name">
            <button
              type="button"
              class="entry bare-button hover-tint"
              :class="{ finished: entry.finished }"
              :aria-disabled="busy"
              @click="start(() => lesson.open(entry.name))"
            >
              <span class="number">
                <Check v-if="entry.finished" class="icon" role="img" aria-label="Done" />
                <template v-else>{{ i + 1 }}</template>
              </span>
              <span class="title semibold">{{ entry.title }}</span>
              <span v-if="entry.step > 0" class="state">Step {{ entry.step + 1 }} of {{ entry.steps }}</span>
              <span v-else-if="entry.moves !== undefined" class="state">Your best: {{ entry.moves }}</span>
              <span v-else class="state">{{ protocolNamed(entry.protocol).title }}</span>
              <span class="description">{{ entry.description }}</span>
            </button>
          </li>
        </ol>
      </section>
    </div>
    <PracticeForm
      :busy="busy"
      @start="(protocol, seed, focus) => start(() => lesson.practise(protocol, seed, focus))"
    />
    <template #buttons>
      <button type="button" class="button" @click="ui.open({ name: 'given' })">Enter an exam’s logs or votes…</button>
      <button type="button" class="button" @click="openFile">Open a file…</button>
      <button type="button" class="button" @click="emit('close')">Close</button>
    </template>
  </UiDialog>
</template>

<style scoped>
.body {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(300px, 100%), 1fr));
  gap: var(--space-4);
  height: max(160px, min(570px, 100vh - 390px));
  margin: 0 calc(-1 * var(--space-2));
  overflow-y: auto;
}

h3 {
  display: flex;
  justify-content: space-between;
  align-items: baseline;
  padding: 0 var(--space-2) var(--space-1);
  font-weight: 650;
}

.entry {
  display: grid;
  grid-template-columns: 26px minmax(0, 1fr) auto;
  gap: 0 var(--space-3);
  width: 100%;
  padding: var(--space-2);
  border-radius: var(--radius-2);
  outline-offset: -2px;
  text-align: left;
}

.number {
  display: grid;
  grid-row: span 2;
  place-items: center;
  height: 26px;
  border-radius: 50%;
  background: var(--sunken);
  font-size: var(--size-s);
  font-weight: 600;
}

.finished .number {
  background: var(--ok-soft);
  color: var(--ok);
}

.state,
.description {
  color: var(--text-2);
  font-size: var(--size-s);
  font-weight: 400;
}

.description {
  display: -webkit-box;
  grid-column: 2 / -1;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}
</style>
