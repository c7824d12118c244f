<script setup lang="ts">
import { computed } from 'vue';
import { hasQuorums } from '#protocols/kit/votes/quorum.ts';
import { systemOf } from '#protocols/systems.ts';
import { useActions } from '../../actions/actions.ts';
import ActionButton from '../../components/ActionButton.vue';
import UiSection from '../../components/UiSection.vue';
import { useRun } from '../../stores/run.ts';
import ProtocolSettings from './ProtocolSettings.vue';
import QuorumSetting from './QuorumSetting.vue';
import RunFieldset from './RunFieldset.vue';
import SystemFlags from './SystemFlags.vue';

const run = useRun();
const { action: fit } = useActions().bind('fit-timers');
const groups = computed(() => run.protocol.settings ?? []);
const quorums = computed(() => hasQuorums(run.world?.config));
const system = computed(() => run.session && systemOf(run.session.header));
</script>

<template>
  <UiSection v-if="groups.length > 0 || quorums" title="Protocol">
    <p v-if="fit.offered!(run)" class="fit"><ActionButton name="fit-timers" /></p>
    <RunFieldset>
      <ProtocolSettings v-for="group in groups.filter(({ title }) => title === '')" :key="group.title" :group="group" />
      <QuorumSetting v-if="quorums" />
    </RunFieldset>
    <div class="titled">
      <ProtocolSettings v-for="group in groups.filter(({ title }) => title !== '')" :key="group.title" :group="group" />
    </div>
    <SystemFlags v-if="system && run.world" :system="system" :config="run.world.config" />
  </UiSection>
</template>

<style scoped>
.titled {
  padding-top: var(--space-2);
}

.fit {
  padding-bottom: var(--space-2);
}

.titled:empty,
.fit:empty {
  padding: 0;
}
</style>
