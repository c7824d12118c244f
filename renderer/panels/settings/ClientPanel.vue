<script setup lang="ts">
import { computed } from 'vue';
import type { ClientSettings } from '#cluster/client/client-settings.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import UiSection from '../../components/UiSection.vue';
import UiSwitch from '../../components/UiSwitch.vue';
import UiTip from '../../components/UiTip.vue';
import { stableList } from '../../lib/stable.ts';
import { useRun } from '../../stores/run.ts';
import { CLIENT_SWITCH, intervalField } from './client-fields.ts';
import NumberSetting from './NumberSetting.vue';
import RunFieldset from './RunFieldset.vue';
import { useDraft } from './use-draft.ts';

const run = useRun();
const settings = useDraft<ClientSettings>(
  () => run.world!.client,
  (value) =>
    run.command({ type: 'client', settings: { ...value, proposers: [...value.proposers] } }, 'Change the client'),
);

const proposers = stableList(() =>
  run.nodes.filter((node) => run.world?.nodes.get(node)?.view?.roles.includes(run.face.words.proposer) ?? true),
);
const asked = computed(() => (settings.value.proposers.length === 0 ? proposers.value : settings.value.proposers));

/** Toggles a proposer. The last one cannot be deselected, because an empty list means all proposers. */
function toggle(node: NodeId): void {
  const next = asked.value.includes(node) ? asked.value.filter((other) => other !== node) : [...asked.value, node];
  if (next.length === 0) return;
  const all = proposers.value.every((proposer) => next.includes(proposer));
  settings.value = { ...settings.value, proposers: all ? [] : next.sort((a, b) => a - b) };
}
</script>

<template>
  <UiSection title="Client">
    <RunFieldset move="client">
      <UiSwitch
        :label="CLIENT_SWITCH"
        :meaning="
          run.lastSlot === 1
            ? 'A client proposes a word until one is chosen.'
            : `A client proposes a new word, at each ${run.face.words.proposer} in turn.`
        "
        :model-value="settings.enabled"
        @update:model-value="(enabled) => (settings = { ...settings, enabled })"
      />
      <NumberSetting
        :field="intervalField"
        :model-value="settings.interval"
        @update:model-value="(interval) => (settings = { ...settings, interval })"
      />
      <p id="asked-proposers" class="label">Asks</p>
      <div class="proposers flex-wrap" role="group" aria-labelledby="asked-proposers">
        <UiTip
          v-for="node in proposers"
          :key="node"
          :text="asked.includes(node) ? `${nameOf(node)} gets proposals.` : `${nameOf(node)} gets no proposals.`"
        >
          <button
            type="button"
            class="proposer"
            :aria-label="nameOf(node)"
            :aria-pressed="asked.includes(node)"
            @click="toggle(node)"
          >
            {{ nameOf(node) }}
          </button>
        </UiTip>
      </div>
    </RunFieldset>
  </UiSection>
</template>

<style scoped>
.label {
  padding: 2px 0 5px;
  color: var(--text-2);
}

.proposers {
  gap: 4px;
}

.proposer {
  min-width: 36px;
  height: calc(var(--control) - 4px);
  padding: 0 6px;
  border: 1px solid var(--line-strong);
  border-radius: 16px;
  background: transparent;
  color: var(--text-3);
  font-size: var(--size-s);
  font-weight: 500;
}

.proposer[aria-pressed='true'] {
  border-color: var(--text);
  color: var(--text);
}
</style>
