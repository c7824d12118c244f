<script setup lang="ts">
/** Edits a given state and starts a run from it. Checks the protocol's rules while the user types. */
import { computed, ref } from 'vue';
import { givenKitOf, givenProtocols } from '#cluster/setup/given.ts';
import type { GivenState } from '#protocols/kit/given.ts';
import { NODES_MAX, NODES_MIN } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import HistorySteps from '../../components/HistorySteps.vue';
import UiSegments from '../../components/UiSegments.vue';
import UiDialog from '../../components/UiDialog.vue';
import { useRun } from '../../stores/run.ts';
import CountField from '../CountField.vue';
import DialogLine from '../DialogLine.vue';
import { randomSeedText, parseSeedText } from '../seed.ts';
import SeedField from '../SeedField.vue';
import { draftOf, validateDraft } from './draft.ts';
import GivenTable from './GivenTable.vue';
import { useReachVerdict } from './reach-verdict.ts';
import { useGivenDrafts } from './store.ts';
import { useDialogDraft } from '../../stores/drafts.ts';

const props = defineProps<{ protocol?: string | undefined }>();
const emit = defineEmits<{ close: [] }>();
const run = useRun();
const store = useGivenDrafts();
const { drafts, adopt } = store;

const header = run.session?.header;
if (header !== undefined) adopt(header);
const wanted = props.protocol ?? store.edited ?? run.protocol.name;
const name = ref(wanted in drafts ? wanted : givenProtocols[0]!.name);
const kit = computed(() => givenKitOf(name.value));
const draft = computed(() => drafts[name.value]!);
const seed = ref(randomSeedText());
const seedNumber = computed(() => parseSeedText(seed.value));
const busy = ref(false);

/**
 * When editing a run's given state, keep that run's settings, because the state may depend on its quorums. Otherwise,
 * turn the client load off.
 */
const settings = computed(() => {
  if (header?.given !== undefined && header.protocol === name.value && header.nodes.length === draft.value.count)
    return { config: header.config as Record<string, unknown>, network: { ...header.network } };
  return { config: protocolNamed(name.value).clients > 0 ? { load: { sessions: 0 } } : {} };
});
const verdict = computed(() => validateDraft(name.value, draft.value, settings.value.config));
const start = computed(() => ('state' in verdict.value ? verdict.value : null));
const problem = computed(() => ('state' in verdict.value ? null : verdict.value));
const reach = useReachVerdict(start);

const discardDraft = useDialogDraft(['given'], { seed });

function finish(): void {
  discardDraft();
  emit('close');
}

function fill(state: GivenState, count?: number): void {
  drafts[name.value] = draftOf(name.value, state, count);
}

function edit(row: number, column: number, text: string): void {
  draft.value.rows[row]![column] = text;
  store.edited = name.value;
}

async function startRun(): Promise<void> {
  if (start.value === null || seedNumber.value === null || busy.value) return;
  busy.value = true;
  const done = await run.newRun({
    ...settings.value,
    protocol: name.value,
    nodes: draft.value.count,
    seed: seedNumber.value,
    given: start.value.state,
    client: { enabled: false },
    paused: true,
  });
  busy.value = false;
  if (done) finish();
}
</script>

<template>
  <UiDialog title="Start from a given state" width="860px" :description="kit.form.help" @close="emit('close')">
    <form id="given" class="grid-gap-3" @submit.prevent="startRun">
      <DialogLine label="Protocol">
        <div class="flex-row flex-wrap gap-2">
          <UiSegments
            v-model="name"
            label="Protocol"
            :choices="givenProtocols.map((each) => ({ value: each.name, label: each.title }))"
          />
          <button
            v-for="{ title, state } in kit.form.examples"
            :key="title"
            type="button"
            class="button"
            @click="fill(state)"
          >
            {{ title }}
          </button>
          <button type="button" class="button" @click="fill({}, draft.count)">Clear</button>
        </div>
      </DialogLine>
      <CountField v-model="draft.count" label="Servers" :min="NODES_MIN" :max="NODES_MAX" />
      <GivenTable :protocol="name" :draft="draft" :complete="start?.complete ?? {}" :problem="problem" @edit="edit" />
      <SeedField id="given-seed" v-model="seed" />
      <details class="small-print">
        <summary>How it can arise</summary>
        <HistorySteps v-if="reach.history?.length" :steps="reach.history" />
        <p v-else>{{ reach.history ? 'Every cluster starts like this.' : 'A reachable state gets a history here.' }}</p>
      </details>
      <details class="small-print">
        <summary>Rules</summary>
        <dl>
          <template v-for="rule in kit.rules" :key="rule.name">
            <dt>{{ rule.name }}</dt>
            <dd>{{ rule.meaning }}</dd>
          </template>
        </dl>
      </details>
    </form>
    <template #buttons>
      <p class="verdict small-print" :class="{ refused: problem !== null, warned: reach.isWarning }" role="status">
        <b>{{ (problem ?? reach).title }}</b>
        {{ (problem ?? reach).text }}
      </p>
      <button type="button" class="button" @click="emit('close')">Cancel</button>
      <button
        type="submit"
        form="given"
        class="button primary"
        :aria-disabled="start === null || seedNumber === null || busy"
      >
        Start
      </button>
    </template>
  </UiDialog>
</template>

<style scoped>
form {
  grid-template-columns: minmax(0, 1fr);
}

.segments {
  margin-right: auto;
}

dl {
  display: grid;
  grid-template-columns: fit-content(40%) 1fr;
  gap: var(--space-1) var(--space-3);
  margin: var(--space-2) 0 0;
}

dt,
.verdict b {
  display: block;
  color: var(--text);
  font-weight: 600;
}

/* At least three lines high, so that the dialog does not jump while the user types. */
.verdict {
  flex: 1 1 280px;
  min-height: 3lh;
  overflow-wrap: anywhere;
  user-select: text;
}

.refused b {
  color: var(--danger);
}

.warned b {
  color: var(--warn);
}
</style>
