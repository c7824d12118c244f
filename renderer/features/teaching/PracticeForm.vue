<script setup lang="ts">
/** Starts a practice set, or saves it for printing. Without a seed the set is new; its title shows the seed that repeats it. */
import { computed, ref } from 'vue';
import { protocolNamed } from '#protocols/kits.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import UiSegments from '#renderer/components/UiSegments.vue';
import { parseSeedText } from '#renderer/dialogs/seed.ts';
import { newPracticeSeed } from './lesson.ts';
import { persistedRef } from '#renderer/stores/persisted-ref.ts';
import { useProgress } from './progress.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useDialogDraft } from '#renderer/stores/drafts.ts';
import { hostHas } from '#renderer/lib/host.ts';

const props = defineProps<{ protocols: readonly string[]; busy: boolean }>();
const emit = defineEmits<{ start: [protocol: string, seed: number, focus?: string | undefined] }>();
const bridge = useBridge();
const run = useRun();
const preferred = persistedRef<string>('practice-protocol', '', (given) => typeof given === 'string');
const protocol = computed(() => props.protocols.find((name) => name === preferred.value) ?? props.protocols[0]);
const choices = computed(() => props.protocols.map((value) => ({ value, label: protocolNamed(value).title })));
const progress = useProgress();
const last = computed(() => (props.protocols.includes(progress.lastSet?.protocol ?? '') ? progress.lastSet : null));
const saved = ref('');
const seedText = ref('');
const discardDraft = useDialogDraft(['practice'], { seedText });
const isWrong = computed(() => seedText.value.trim() !== '' && parseSeedText(seedText.value) === null);

function start(): void {
  if (protocol.value === undefined || isWrong.value) return;
  discardDraft();
  emit('start', protocol.value, parseSeedText(seedText.value) ?? newPracticeSeed());
}

async function save(part: 'questions' | 'key'): Promise<void> {
  if (protocol.value === undefined) return;
  // The seed stays in its field, so that the key belongs to the sheet.
  const seed = parseSeedText(seedText.value) ?? newPracticeSeed();
  seedText.value = String(seed);
  const answer = await run.withErrorToast(
    'Save the sheet',
    bridge.request('practice:save', { protocol: protocol.value, seed, part }),
  );
  if (answer.ok && answer.value !== null)
    saved.value = `${hostHas('files') ? 'Saved' : 'Download offered:'} ${answer.value}. Print it from a browser.`;
}
</script>

<template>
  <form class="practice flex-row flex-wrap" aria-label="Practice" @submit.prevent="start">
    <p id="practice-note" class="small-print" :class="{ 'danger-text': isWrong }" role="status">
      {{
        isWrong
          ? 'The seed must be a whole number from 0 to 4294967295.'
          : saved || 'Ten exam questions and a diagnosis. The same seed repeats a set.'
      }}
    </p>
    <UiSegments
      v-if="protocol !== undefined"
      label="Protocol"
      :model-value="protocol"
      :choices="choices"
      @update:model-value="preferred = $event"
    />
    <label class="seed flex-row gap-2 muted-text">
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
    <div class="more flex-wrap gap-2">
      <button
        v-if="last !== null"
        type="button"
        class="button"
        :aria-disabled="busy"
        @click="emit('start', last.protocol, last.seed, last.focus)"
      >
        {{ last.hasResult ? 'Your result in' : 'Continue' }} {{ protocolNamed(last.protocol).title }}, seed
        {{ last.seed }}
      </button>
      <button type="button" class="button" :disabled="isWrong" @click="save('questions')">
        Save a sheet to print…
      </button>
      <button type="button" class="button" :disabled="isWrong || seedText.trim() === ''" @click="save('key')">
        Save its key…
      </button>
    </div>
  </form>
</template>

<style scoped>
.practice {
  gap: var(--space-2) var(--space-3);
  margin-bottom: var(--space-4);
}

p,
.more {
  flex-basis: 100%;
}

.field {
  width: 100px;
}
</style>
