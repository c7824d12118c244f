<script setup lang="ts">
/** A button for a registered action. Its tooltip shows the shortcut, or why the action is blocked. */
import { computed } from 'vue';
import { useActions } from '../actions/actions.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import IconButton from './IconButton.vue';
import UiTip from './UiTip.vue';

const props = withDefaults(
  defineProps<{
    name: string;
    node?: NodeId | null;
    /** Shows only the icon; the title goes to the tooltip and screen readers. */
    square?: boolean;
    /** Shows only the title. */
    word?: boolean;
    look?: 'plain' | 'ghost' | 'primary' | 'past';
    side?: 'top' | 'right' | 'bottom' | 'left';
    /** The state of a toggle action. */
    pressed?: boolean | undefined;
  }>(),
  { look: 'plain', side: 'bottom', pressed: undefined },
);

const { bind } = useActions();
const bound = computed(() => bind(props.name, props.node));
// `bound` is a new object on every frame. These computeds re-render the button only when a value changes.
const title = computed(() => bound.value.title);
const blocked = computed(() => bound.value.blocked);
const isAllowed = computed(() => bound.value.isAllowed);
const isIdle = computed(() => bound.value.isIdle);
const action = computed(() => bound.value.action);
const chord = computed(() => (action.value.chordsText === undefined ? action.value.chords?.[0] : undefined));
const tip = computed(() => {
  if (blocked.value !== null) return blocked.value;
  return props.square === true ? `${title.value.replace('…', '')}. ${action.value.meaning}` : action.value.meaning;
});
const attributes = computed(() => ({
  class: { danger: action.value.tone === 'danger' },
  'aria-disabled': blocked.value !== null || isIdle.value,
  'aria-pressed': props.pressed,
  'data-action': action.value.id,
}));
</script>

<template>
  <IconButton
    v-if="isAllowed && square"
    :icon="action.icon"
    :label="title"
    :tip="tip"
    :chord="chord"
    :side="side"
    :look="look"
    v-bind="attributes"
    @click="bound.perform()"
  >
    <slot name="icon" />
  </IconButton>
  <UiTip v-else-if="isAllowed" :text="tip" :chord="chord" :side="side">
    <button type="button" class="button" :class="[look, { word }]" v-bind="attributes" @click="bound.perform()">
      <slot v-if="!word" name="icon"><component :is="action.icon" aria-hidden="true" /></slot>
      <slot>{{ title }}</slot>
    </button>
  </UiTip>
</template>
