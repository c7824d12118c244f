<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { shallowRef } from 'vue';
import type { Chord } from '../actions/keys.ts';
import UiTip from './UiTip.vue';

defineProps<{
  label: string;
  /** CSS classes of the button. */
  look: string;
  chord?: Chord;
  disabled?: boolean;
}>();

const trigger = shallowRef<{ readonly $el: HTMLElement } | null>(null);
</script>

<template>
  <DropdownMenuRoot>
    <UiTip :text="label" :chord="chord">
      <DropdownMenuTrigger ref="trigger" class="button" :class="look" :aria-label="label" :disabled="disabled"
        ><slot name="icon"
      /></DropdownMenuTrigger>
    </UiTip>
    <DropdownMenuPortal>
      <!-- The trigger registers as the anchor of the surrounding tooltip instead of the menu, so the menu needs an
           explicit reference. -->
      <DropdownMenuContent class="menu" align="end" :side-offset="4" :collision-padding="8" :reference="trigger?.$el">
        <slot />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
