<script setup lang="ts">
/** The steps that a cell of the rows offers By hand. */
import { DropdownMenuContent, DropdownMenuItem, DropdownMenuPortal, DropdownMenuRoot } from 'reka-ui';
import type { CellOffer } from '#view/stage/rows/attempts/controls.ts';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useUi } from '../../stores/ui.ts';

defineProps<{ offers: readonly CellOffer[]; anchor: HTMLElement }>();
const emit = defineEmits<{ close: [] }>();

const byHand = useByHand();
const ui = useUi();
</script>

<template>
  <DropdownMenuRoot :open="true" :modal="false" @update:open="emit('close')">
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        aria-label="Steps of the cell"
        :side="ui.compact ? 'top' : 'right'"
        align="end"
        :collision-padding="8"
        :reference="anchor"
        @close-auto-focus.prevent
      >
        <DropdownMenuItem v-for="{ title, step } in offers" :key="title" class="menu-item" @select="byHand.take(step)">
          {{ title }}
        </DropdownMenuItem>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
