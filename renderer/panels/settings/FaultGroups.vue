<script setup lang="ts">
/** Lists link faults: common and active ones first, the rest under "More faults". */
import { ChevronRight } from '@lucide/vue';
import { computed, ref, shallowRef, useId, watch } from 'vue';
import type { LinkFault } from '#cluster/network/faults/fault.ts';
import { defaultNetwork, everyFault, presets, type NetworkSettings } from '#cluster/network/settings.ts';
import type { Direction } from '#cluster/network/topology.ts';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';
import { sameSettings } from './fault-fields.ts';
import FaultSetting from './FaultSetting.vue';

const props = defineProps<{
  faults: readonly LinkFault[];
  settings: NetworkSettings;
  /** The directions of a link to change; `null` for the whole network. */
  ways: readonly Direction[] | null;
}>();

const run = useRun();
const id = useId();
const isOpen = ref(false);
/** Faults that a preset changes are always visible. */
const commonFaults = computed(() => {
  const defaults = everyFault(defaultNetwork());
  return props.faults.filter((fault) =>
    presets.some(
      ({ network }) =>
        network[fault.name] !== undefined && !sameSettings(fault, network[fault.name]!, defaults[fault.name]!),
    ),
  );
});
/**
 * The less common faults that have been active, and so are listed outside "More faults". None is added while "More
 * faults" is open, so that nothing moves under the pointer.
 */
const promoted = shallowRef<ReadonlySet<string>>(new Set());
const first = computed(() =>
  props.faults.filter((fault) => commonFaults.value.includes(fault) || promoted.value.has(fault.name)),
);
const more = computed(() => props.faults.filter((fault) => !first.value.includes(fault)));

function promote(): void {
  if (isOpen.value) return;
  const atWork = more.value.filter((fault) => fault.active(props.settings[fault.name]!));
  if (atWork.length > 0) promoted.value = new Set([...promoted.value, ...atWork.map(({ name }) => name)]);
}

function hasHeading({ label, fields }: LinkFault): boolean {
  return Object.values(fields).every((field) => field.label !== label);
}

watch([() => props.settings, isOpen], promote, { immediate: true });
watch(
  () => run.session?.run,
  () => {
    promoted.value = new Set();
    promote();
  },
);
</script>

<template>
  <div class="faults">
    <FaultSetting
      v-for="fault in first"
      :key="fault.name"
      :fault="fault"
      :current="settings[fault.name]!"
      :ways="ways"
    />
  </div>
  <template v-if="more.length > 0">
    <button type="button" class="more disclosure" :aria-expanded="isOpen" :aria-controls="id" @click="isOpen = !isOpen">
      <ChevronRight class="icon" aria-hidden="true" />More faults
      <span v-if="!isOpen" class="which grow">{{ more.map(({ label }) => label.toLowerCase()).join(', ') }}</span>
    </button>
    <div v-if="isOpen" :id="id" class="rest">
      <section v-for="fault in more" :key="fault.name" :aria-label="fault.label">
        <UiTip v-if="hasHeading(fault)" :text="fault.meaning" side="right">
          <h3>{{ fault.label }}</h3>
        </UiTip>
        <FaultSetting :fault="fault" :current="settings[fault.name]!" :ways="ways" />
      </section>
    </div>
  </template>
</template>

<style scoped>
.faults {
  margin-top: var(--space-2);
}

.faults > :deep(.fault + .fault) {
  margin-top: var(--space-1);
}

.more {
  margin-top: var(--space-1);
  font-size: var(--size-m);
}

.which {
  padding-left: 6px;
  color: var(--text-3);
  font-size: var(--size-s);
}

.rest section {
  padding: 6px 0;
  border-top: 1px solid var(--line);
}

h3 {
  display: inline-flex;
  align-items: center;
  height: 24px;
  color: var(--text);
  font-weight: 550;
}
</style>
