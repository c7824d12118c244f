<script setup lang="ts">
/** A button that shows only an icon. Scoped styles reach it through `:deep`, since the tooltip wraps it. */
import type { Component } from 'vue';
import type { Chord } from '../actions/keys.ts';
import UiTip from './UiTip.vue';

const { tip = undefined, look = 'ghost' } = defineProps<{
  icon: Component;
  /** The name for screen readers. */
  label: string;
  /** The tooltip, if it says more than the label; `false` for none. */
  tip?: string | false;
  chord?: Chord | undefined;
  side?: 'top' | 'right' | 'bottom' | 'left';
  look?: 'plain' | 'ghost' | 'primary' | 'past';
}>();
defineOptions({ inheritAttrs: false });
</script>

<template>
  <UiTip v-if="tip !== false" :text="tip ?? label" :chord="chord" :side="side ?? 'bottom'">
    <button type="button" class="button square" :class="look" :aria-label="label" v-bind="$attrs">
      <slot><component :is="icon" aria-hidden="true" /></slot>
    </button>
  </UiTip>
  <button v-else type="button" class="button square" :class="look" :aria-label="label" v-bind="$attrs">
    <component :is="icon" aria-hidden="true" />
  </button>
</template>
