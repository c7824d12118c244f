<script setup lang="ts">
/** A button of an action in the registry: icon, name, tooltip with its keys, and why it cannot be done now. */
import { computed } from 'vue';
import { useActions } from '../actions.ts';
import type { NodeId } from '../../src/contract/index.ts';
import UiTip from './UiTip.vue';

const props = withDefaults(
  defineProps<{
    /** Its name in the registry. */
    name: string;
    node?: NodeId | null;
    /** Icon only; the name is for screen readers and the tooltip. */
    square?: boolean;
    look?: 'plain' | 'ghost' | 'primary';
    side?: 'top' | 'right' | 'bottom' | 'left';
    /** For an action that turns something on and off. */
    pressed?: boolean | undefined;
  }>(),
  { pressed: undefined },
);

const { bind } = useActions();
const bound = computed(() => bind(props.name, props.node));
// Plain values of what is bound anew with every frame: the button is drawn again only when one of them changes.
const title = computed(() => bound.value.title);
const blocked = computed(() => bound.value.blocked);
const action = computed(() => bound.value.action);
const chord = computed(() => (action.value.chordsText === undefined ? action.value.chords?.[0] : undefined));
const tip = computed(() => {
  if (blocked.value !== null) return blocked.value;
  return props.square === true ? `${title.value.replace('…', '')}. ${action.value.meaning}` : action.value.meaning;
});
</script>

<template>
  <UiTip :text="tip" :chord="chord" :side="side ?? 'bottom'">
    <button
      type="button"
      class="button"
      :class="[look === 'plain' ? '' : look, { square, danger: action.tone === 'danger' }]"
      :aria-label="square ? title : undefined"
      :aria-disabled="blocked !== null"
      :aria-pressed="pressed"
      :data-action="action.id"
      @click="bound.perform()"
    >
      <slot name="icon"><component :is="action.icon" aria-hidden="true" /></slot>
      <slot v-if="!square">{{ title }}</slot>
    </button>
  </UiTip>
</template>
