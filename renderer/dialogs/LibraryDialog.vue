<script setup lang="ts">
import { Search } from '@lucide/vue';
import { computed, onMounted, ref, shallowRef } from 'vue';
import type { LibraryListing } from '#contract/index.ts';
import UiDialog from '../components/UiDialog.vue';
import { useFiles } from '../stores/files.ts';

const emit = defineEmits<{ close: [] }>();
const files = useFiles();
const entries = shallowRef<readonly LibraryListing[] | null>(null);
const query = ref('');
const busy = ref(false);
const field = ref<HTMLInputElement | null>(null);
const list = ref<HTMLElement | null>(null);

const shown = computed(() => {
  const words = query.value
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  return (entries.value ?? []).filter((entry) => {
    const text = `${entry.title} ${entry.description} ${entry.name} ${entry.group}`.toLowerCase();
    return words.every((word) => text.includes(word));
  });
});

async function open(entry: LibraryListing | undefined): Promise<void> {
  if (entry === undefined || busy.value) return;
  busy.value = true;
  const done = await files.openFromLibrary(entry);
  busy.value = false;
  if (done) emit('close');
}

function onKeydown(event: KeyboardEvent): void {
  const cards = [...(list.value?.querySelectorAll<HTMLElement>('button') ?? [])];
  const at = cards.indexOf(document.activeElement as HTMLElement);
  const columns = cards.length > 1 && cards[0]!.offsetTop === cards[1]!.offsetTop ? 2 : 1;
  const by = { ArrowDown: columns, ArrowUp: -columns, ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (by === undefined || (at < 0 && event.key !== 'ArrowDown')) return;
  event.preventDefault();
  if (at < 0) cards[0]?.focus();
  else if (at + by < 0) field.value?.focus();
  else cards[Math.min(cards.length - 1, at + by)]?.focus();
}

onMounted(async () => {
  field.value?.focus();
  entries.value = await files.library();
});
</script>

<template>
  <UiDialog
    title="Library"
    description="Each scenario teaches one idea. Open one, watch it, and change what you like."
    width="760px"
    @close="emit('close')"
  >
    <div class="body grid-gap-3" @keydown="onKeydown">
      <label class="search">
        <Search class="icon" aria-hidden="true" />
        <input
          ref="field"
          v-model="query"
          class="field"
          type="text"
          placeholder="Find a scenario"
          aria-label="Find a scenario"
          autocomplete="off"
          spellcheck="false"
          @keydown.enter="open(shown[0])"
        />
      </label>
      <ul ref="list" class="cards grid-gap-3" aria-label="Scenarios">
        <template v-for="(entry, i) in shown" :key="entry.name">
          <li v-if="entry.group !== shown[i - 1]?.group" class="group">
            <h3 class="muted-text semibold">{{ entry.group }}</h3>
          </li>
          <li>
            <button type="button" class="card flex-column" :aria-disabled="busy" @click="open(entry)">
              <span class="title semibold">{{ entry.title }}</span>
              <span class="description small-print">{{ entry.description }}</span>
            </button>
          </li>
        </template>
      </ul>
      <p v-if="entries !== null && shown.length === 0" class="nothing">
        {{ entries.length === 0 ? 'There are no scenarios here.' : 'No scenario matches this text.' }}
      </p>
    </div>
    <template #buttons>
      <button type="button" class="button" @click="emit('close')">Close</button>
    </template>
  </UiDialog>
</template>

<style scoped>
.body {
  grid-template-rows: auto minmax(0, 1fr);
  height: min(480px, calc(100vh - 260px));
}

@media (max-height: 479px) {
  .body {
    height: auto;
  }
}

.search {
  position: relative;
}

.search .icon {
  position: absolute;
  top: 7px;
  left: 9px;
  width: 14px;
  height: 14px;
  color: var(--text-3);
}

.search .field {
  width: 100%;
  padding-left: 29px;
}

.cards {
  grid-template-columns: repeat(2, minmax(0, 1fr));
  grid-auto-rows: min-content;
  margin: 0 -6px;
  padding: 2px 6px 6px;
  overflow-y: auto;
}

.group {
  grid-column: 1 / -1;
}

.group:not(:first-child) {
  margin-top: var(--space-3);
}

.card {
  gap: 3px;
  width: 100%;
  height: 100%;
  min-height: 84px;
  padding: var(--space-3) var(--space-4);
  border: 1px solid var(--line);
  border-radius: var(--radius-3);
  background: var(--surface);
  text-align: left;
  transition:
    border-color var(--fast) var(--ease),
    background var(--fast) var(--ease);
}

.card:hover {
  border-color: var(--accent);
  background: var(--surface-2);
}

.description {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 6;
}

.nothing {
  grid-row: 2;
  padding: var(--space-6) 0;
  color: var(--text-2);
  text-align: center;
}
</style>
