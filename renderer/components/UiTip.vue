<script setup lang="ts">
/**
 * A tooltip for one control, with its shortcut. Non-keyboard focus does not open it: a button refocused by a closing
 * menu would otherwise keep its tooltip open over other controls.
 */
import { TooltipContent, TooltipPortal, TooltipRoot, TooltipTrigger } from 'reka-ui';
import type { Chord } from '../actions/keys.ts';
import UiKeys from './UiKeys.vue';

defineProps<{ text: string; chord?: Chord | undefined; side?: 'top' | 'right' | 'bottom' | 'left' }>();
defineOptions({ inheritAttrs: false });
</script>

<template>
  <TooltipRoot ignore-non-keyboard-focus>
    <TooltipTrigger as-child v-bind="$attrs">
      <slot />
    </TooltipTrigger>
    <TooltipPortal>
      <TooltipContent class="tooltip" :side="side ?? 'bottom'" :side-offset="6" :collision-padding="8">
        {{ text }}<UiKeys v-if="chord !== undefined" :chord="chord" />
      </TooltipContent>
    </TooltipPortal>
  </TooltipRoot>
</template>
