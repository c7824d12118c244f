<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot, DropdownMenuTrigger } from 'reka-ui';
import { shallowRef, type Component } from 'vue';
import type { Chord } from '../actions/keys.ts';
import UiTip from './UiTip.vue';

defineProps<{
  label: string;
  /** Makes it an icon button. Otherwise the `face` slot is its content, and `look` its CSS classes. */
  icon?: Component;
  look?: string;
  chord?: Chord;
  disabled?: boolean;
}>();

const trigger = shallowRef<{ readonly $el: HTMLElement } | null>(null);
</script>

<template>
  <DropdownMenuRoot>
    <UiTip :text="label" :chord="chord">
      <DropdownMenuTrigger
        ref="trigger"
        class="button"
        :class="look ?? 'ghost square'"
        :aria-label="label"
        :disabled="disabled"
        ><slot name="face"><component :is="icon" aria-hidden="true" /></slot
      ></DropdownMenuTrigger>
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
