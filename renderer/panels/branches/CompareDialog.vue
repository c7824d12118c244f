<script setup lang="ts">
/** Compares two branches at the same time: first difference, state, chosen values and packet counts. */
import { computed, ref, shallowRef, watch } from 'vue';
import type { Comparison } from '#cluster/replay/timeline.ts';
import { momentText } from '#util/format.ts';
import UiDialog from '#renderer/components/UiDialog.vue';
import UiSelect from '#renderer/components/UiSelect.vue';
import { decisionsText, slotWord } from '#view/model/words.ts';
import { countText } from '#view/model/moment-text.ts';
import { readable } from '#protocols/kit/face/face.ts';
import { useBranches } from '#renderer/stores/branches.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useDocumentDialog } from '#renderer/dialogs/use-document-dialog.ts';

const props = defineProps<{ a: number; b: number }>();
const emit = defineEmits<{ close: [] }>();
const run = useRun();
const branches = useBranches();
const a = ref(String(props.a));
const b = ref(String(props.b));
const comparison = shallowRef<Comparison | null>(null);
const failed = ref(false);
let latestRequest = 0;
const nothingMore = 'Nothing more happened by then.';

const choices = computed(() => branches.list.map(({ id, name }) => ({ value: String(id), label: name })));
const same = computed(() => a.value === b.value);
const mostMessages = computed(() =>
  Math.max(1, ...(comparison.value?.messages ?? []).flatMap((kind) => [kind.a, kind.b])),
);
const differing = computed(() => (comparison.value?.chosen ?? []).filter((slot) => slot.a !== slot.b).length);

useDocumentDialog(() => emit('close'));

watch(
  [a, b],
  async () => {
    const turn = ++latestRequest;
    comparison.value = null;
    failed.value = false;
    if (same.value) return;
    const answer = await branches.compare(Number(a.value), Number(b.value));
    if (turn !== latestRequest) return;
    comparison.value = answer;
    failed.value = answer === null;
  },
  { immediate: true },
);

/** Returns the CSS width of a bar, leaving 60 px for its number. */
function barWidth(count: number): string {
  return `calc((100% - 60px) * ${count / mostMessages.value})`;
}
</script>

<template>
  <UiDialog
    title="Compare branches"
    description="What they have in common, and how they diverge."
    width="760px"
    @close="emit('close')"
  >
    <div class="pair pickers grid-gap-3">
      <UiSelect v-model="a" label="First branch" :choices="choices" />
      <UiSelect v-model="b" label="Second branch" :choices="choices" />
    </div>
    <div class="result" aria-live="polite">
      <p v-if="same" class="quiet">Choose two different branches.</p>
      <p v-else-if="failed" class="quiet">They cannot be compared now.</p>
      <p v-else-if="comparison === null" class="quiet">Comparing…</p>
      <template v-else>
        <p v-if="comparison.steps" class="quiet upto">
          The first after step {{ comparison.steps.a }}, the second after step {{ comparison.steps.b }}.
        </p>
        <p v-else class="quiet upto">Both up to {{ momentText(comparison.at) }}, when the shorter one ends.</p>
        <h3>The first difference</h3>
        <p class="quiet">{{ countText(comparison.common) }} events in common; then:</p>
        <div class="pair grid-gap-3">
          <p class="event selectable">{{ comparison.first.a ?? nothingMore }}</p>
          <p class="event selectable">{{ comparison.first.b ?? nothingMore }}</p>
        </div>

        <h3>
          State
          <span class="quiet">{{ comparison.differences.length === 0 ? 'the same in both' : 'what differs' }}</span>
        </h3>
        <table v-if="comparison.differences.length > 0" class="facts fixed-table">
          <colgroup>
            <col class="label" />
            <col />
            <col />
          </colgroup>
          <thead class="sr-only">
            <tr>
              <th scope="col">What differs</th>
              <th scope="col">First branch</th>
              <th scope="col">Second branch</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="fact in comparison.differences" :key="fact.what">
              <th scope="row">{{ fact.what }}</th>
              <td class="selectable">{{ fact.a }}</td>
              <td class="selectable">{{ fact.b }}</td>
            </tr>
          </tbody>
        </table>

        <h3>Packets sent</h3>
        <table class="messages fixed-table">
          <colgroup>
            <col class="label" />
            <col />
            <col />
          </colgroup>
          <thead class="sr-only">
            <tr>
              <th scope="col">Kind</th>
              <th scope="col">First branch</th>
              <th scope="col">Second branch</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="kind in comparison.messages" :key="kind.name">
              <th scope="row">{{ kind.name }}</th>
              <td>
                <span class="count">{{ countText(kind.a) }}</span
                ><span class="bar" :style="{ width: barWidth(kind.a) }" />
              </td>
              <td>
                <span class="count">{{ countText(kind.b) }}</span
                ><span class="bar" :style="{ width: barWidth(kind.b) }" />
              </td>
            </tr>
          </tbody>
        </table>

        <h3>
          {{ decisionsText(run.protocol) }}
          <span class="quiet">{{ differing === 0 ? 'the same in both' : `different in ${differing}` }}</span>
        </h3>
        <p v-if="comparison.chosen.length === 0" class="quiet">Nothing is {{ run.face.words.chosen }} in either.</p>
        <table v-else class="fixed-table" :aria-label="decisionsText(run.protocol)">
          <colgroup>
            <col class="label" />
            <col />
            <col />
          </colgroup>
          <thead class="sr-only">
            <tr>
              <th scope="col">{{ slotWord(run.protocol) }}</th>
              <th scope="col">First branch</th>
              <th scope="col">Second branch</th>
            </tr>
          </thead>
          <tbody>
            <tr v-for="slot in comparison.chosen" :key="slot.slot" :class="{ differs: slot.a !== slot.b }">
              <th scope="row">{{ slot.slot }}</th>
              <td>
                <span v-if="slot.a !== null" class="value chosen">{{ readable(run.face, slot.a) }}</span
                ><span v-else class="faint-text">nothing</span>
              </td>
              <td>
                <span v-if="slot.b !== null" class="value chosen">{{ readable(run.face, slot.b) }}</span
                ><span v-else class="faint-text">nothing</span>
              </td>
            </tr>
          </tbody>
        </table>
      </template>
    </div>
  </UiDialog>
</template>

<style scoped>
.pair {
  grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
}

.pickers {
  padding-left: 92px;
}

.result {
  min-height: 300px;
}

h3 {
  margin: var(--space-5) 0 var(--space-1);
  font-weight: 600;
}

.quiet {
  color: var(--text-2);
  font-weight: 400;
}

.result > .quiet:only-child {
  padding-top: var(--space-8);
  text-align: center;
}

.result > .pair {
  margin-top: var(--space-2);
  padding-left: 92px;
}

.event {
  padding: var(--space-2) var(--space-3);
  border-radius: var(--radius-2);
  background: var(--sunken);
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}

.label {
  width: 92px;
}

th {
  color: var(--text-2);
  font-weight: 400;
  text-align: left;
}

td,
tbody th {
  height: 28px;
  border-bottom: 1px solid var(--line);
}

.differs td .value {
  background: var(--warn-soft);
  color: var(--warn);
}

table,
.value {
  white-space: normal;
  overflow-wrap: anywhere;
}

.upto {
  padding-top: var(--space-4);
}

.messages td {
  padding-right: var(--space-4);
}

.count {
  display: inline-block;
  width: 56px;
}

.bar {
  display: inline-block;
  height: 6px;
  border-radius: 3px;
  background: var(--accent);
  opacity: 0.55;
}

@media (max-width: 599px) {
  .pickers,
  .result > .pair {
    padding-left: 0;
  }
}
</style>
