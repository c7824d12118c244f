<script setup lang="ts">
/** The editor for the clicked link. The cluster keeps running, and changes apply immediately. */
import { Grid3x3, X } from '@lucide/vue';
import { PopoverContent, PopoverPortal, PopoverRoot } from 'reka-ui';
import { computed, ref, shallowRef } from 'vue';
import type { Direction } from '#engine/network/topology.ts';
import { nameOf } from '#kit/protocol.ts';
import IconButton from '../../components/IconButton.vue';
import LinkEditor from '../../panels/settings/LinkEditor.vue';
import { useStage } from '../../stores/stage.ts';
import { pointReference } from '../point-reference.ts';

const stage = useStage();
const link = stage.link!;
const reference = pointReference(link.place);
const direction = shallowRef<Direction>({ from: link.from, to: link.to });
const both = ref(true);
const title = computed(
  () => `Link ${nameOf(direction.value.from)} ${both.value ? '↔' : '→'} ${nameOf(direction.value.to)}`,
);

/** Focuses the popover itself, because its first button is a minor action. */
function focusWhole(event: Event): void {
  event.preventDefault();
  if (event.target instanceof HTMLElement) event.target.focus();
}

function shut(open: boolean): void {
  if (!open) stage.link = null;
}
</script>

<template>
  <PopoverRoot :open="true" @update:open="shut">
    <PopoverPortal>
      <PopoverContent
        class="popover"
        :side="link.place.side"
        :side-flip="false"
        align="center"
        :side-offset="12"
        :collision-padding="12"
        :reference="reference"
        :aria-label="title"
        @open-auto-focus="focusWhole"
      >
        <div class="head flex-row">
          <h2>{{ title }}</h2>
          <IconButton :icon="Grid3x3" label="All links in a table" :tip="false" @click="stage.openMatrix(direction)" />
          <IconButton :icon="X" label="Close" :tip="false" @click="stage.link = null" />
        </div>
        <LinkEditor v-model="direction" v-model:both="both" class="editor" />
      </PopoverContent>
    </PopoverPortal>
  </PopoverRoot>
</template>

<style scoped>
.head {
  height: 40px;
}

h2 {
  flex: 1;
  font-weight: 600;
}
</style>
