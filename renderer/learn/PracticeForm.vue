<script setup lang="ts">
/** Starts a practice set. Without a seed the set is new; its title shows the seed that repeats it. */
import { computed, onMounted, ref, shallowRef } from 'vue';
import { protocolNamed } from '../../src/contract/index.ts';
import { useBridge } from '../bridge.ts';
import UiSegments from '../components/UiSegments.vue';
import { parseSeedText, randomSeedText } from '../dialogs/seed.ts';
import { persistedRef } from '../stores/persisted-ref.ts';
import { useRun } from '../stores/run.ts';

/** A new seed is short enough to write on a board. */
const SEEDS = 100_000;

defineProps<{ busy: boolean }>();
const emit = defineEmits<{ start: [protocol: string, seed: number] }>();
const bridge = useBridge();
const run = useRun();
const protocols = shallowRef<readonly string[]>([]);
const preferred = persistedRef<string>('practice-protocol', '', (given) => typeof given === 'string');
const protocol = computed(() => protocols.value.find((name) => name === preferred.value) ?? protocols.value[0]);
const choices = computed(() => protocols.value.map((value) => ({ value, label: protocolNamed(value).title })));
const seedText = ref('');
const isWrong = computed(() => seedText.value.trim() !== '' && parseSeedText(seedText.value) === null);

function start(): void {
  if (protocol.value === undefined || isWrong.value) return;
  emit('start', protocol.value, parseSeedText(seedText.value) ?? Number(randomSeedText()) % SEEDS);
}

onMounted(async () => {
  const answer = await run.withErrorToast('List the practice sets', bridge.request('practice:list', undefined));
  if (answer.ok) protocols.value = answer.value;
});
</script>

<template>
  <form class="practice" aria-label="Practice" @submit.prevent="start">
    <div class="about">
      <h3>Practice</h3>
      <p id="practice-note" :class="{ error: isWrong }" role="status">
        {{
          isWrong
            ? 'The seed must be a whole number from 0 to 4294967295.'
            : 'Ten exam questions from real runs. The same seed repeats a set.'
        }}
      </p>
    </div>
    <UiSegments
      v-if="protocol !== undefined"
      label="Protocol"
      :model-value="protocol"
      :choices="choices"
      @update:model-value="preferred = $event"
    />
    <label class="seed">
      Seed
      <input
        v-model="seedText"
        class="field mono"
        inputmode="numeric"
        placeholder="New"
        autocomplete="off"
        spellcheck="false"
        :aria-invalid="isWrong"
        aria-describedby="practice-note"
      />
    </label>
    <button type="submit" class="button primary" :disabled="isWrong" :aria-disabled="busy">Start a set</button>
  </form>
</template>

<style scoped>
.practice {
  display: flex;
  flex-wrap: wrap;
  gap: var(--space-2) var(--space-3);
  align-items: center;
  margin-top: var(--space-3);
  padding-top: var(--space-3);
  border-top: 1px solid var(--line);
}

.about {
  flex: 1 1 200px;
}

h3 {
  font-weight: 650;
}

p {
  color: var(--text-2);
  font-size: var(--size-s);
}

.error {
  color: var(--danger);
}

.seed {
  display: flex;
  gap: var(--space-2);
  align-items: center;
  color: var(--text-2);
}

.field {
  width: 100px;
}
</style>
