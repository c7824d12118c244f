<script setup lang="ts">
import { Check, ChevronRight, History, TriangleAlert } from '@lucide/vue';
import { computed, nextTick, ref, watch } from 'vue';
import type { CheckState } from '../../stores/checks.ts';
import ViolationDetails from './ViolationDetails.vue';
import { usePlaces } from '../../stores/time/places.ts';
import { scrollToShow } from '../../lib/embedded.ts';

const props = defineProps<{ check: CheckState; open: boolean }>();
const places = usePlaces();
defineEmits<{ toggle: [] }>();

const row = ref<HTMLElement | null>(null);
const looks = {
  holds: { icon: Check, word: 'holds' },
  later: { icon: History, word: 'holds here' },
  violated: { icon: TriangleAlert, word: 'violated' },
} as const;
const state = computed(() => {
  if (props.check.now.length > 0) return 'violated';
  return props.check.known.length > 0 ? 'later' : 'holds';
});
const since = computed(() => {
  const first = props.check.known[0];
  if (first === undefined) return '';
  return state.value === 'violated' ? `since ${places.ofEvent(first)}` : `violated at ${places.ofEvent(first)}`;
});

watch(
  () => props.open,
  (open) => open && void nextTick(() => scrollToShow(row.value)),
  { immediate: true },
);
</script>

<template>
  <li ref="row" class="check" :class="[state, { open }]" :data-check="check.name">
    <component
      :is="check.known.length > 0 ? 'button' : 'div'"
      class="head"
      v-bind="check.known.length > 0 ? { type: 'button', 'aria-expanded': open } : {}"
      @click="check.known.length > 0 && $emit('toggle')"
    >
      <component :is="looks[state].icon" class="icon" aria-hidden="true" />
      <span class="what grow">
        <span class="line"
          ><span class="name">{{ check.name }}</span><span class="state">{{ looks[state].word }}</span></span
        >
        <span class="meaning">{{ check.meaning }}</span>
        <span v-if="since !== ''" class="since"
          >{{ since }}<template v-if="check.known.length > 1"> · {{ check.known.length }} times</template></span
        >
      </span>
      <ChevronRight v-if="check.known.length > 0" class="turn" aria-hidden="true" />
    </component>
    <ViolationDetails v-if="open" :violations="check.known" />
  </li>
</template>

<style scoped>
.head {
  position: relative;
  display: flex;
  gap: var(--space-2);
  width: 100%;
  padding: 5px var(--space-4);
  border: 0;
  background: none;
  text-align: left;
}

button.head:hover {
  background: var(--surface-2);
}

.head:focus-visible {
  outline-offset: -2px;
}

.icon {
  margin-top: 2px;
  color: var(--ok);
  stroke-width: 2.4;
}

.what {
  display: grid;
}

.line {
  display: flex;
  align-items: baseline;
  gap: var(--space-2);
}

.name {
  font-weight: 500;
}

.state {
  margin-left: auto;
  color: var(--text-2);
  font-size: var(--size-s);
}

.meaning,
.since {
  color: var(--text-2);
  font-size: var(--size-s);
  line-height: 16px;
}

.violated .icon,
.violated .state,
.violated .since {
  color: var(--danger);
}

.violated .name,
.violated .state {
  font-weight: 600;
}

.later .icon,
.later .since {
  color: var(--past-text);
}

.turn {
  flex: none;
  width: 14px;
  height: 14px;
  margin-top: 3px;
  color: var(--text-3);
  transition: rotate var(--fast) var(--ease);
}

.open .turn {
  rotate: 90deg;
}

.check.violated.open {
  box-shadow: inset 2px 0 0 var(--danger);
}
</style>
