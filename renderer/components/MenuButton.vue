<script setup lang="ts">
/** A button that opens a menu, with a tooltip of its own. */
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { shallowRef } from 'vue';
import type { Chord } from '../keys.ts';
import UiTip from './UiTip.vue';

defineProps<{
  label: string;
  /** Classes of the button. */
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
      <!-- The trigger counts as the tooltip's anchor, for that is nearer; the menu has to be told. -->
      <DropdownMenuContent class="menu" align="end" :side-offset="4" :collision-padding="8" :reference="trigger?.$el">
        <slot />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
