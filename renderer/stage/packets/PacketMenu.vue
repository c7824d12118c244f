<script setup lang="ts">
import { DropdownMenuContent, DropdownMenuPortal, DropdownMenuRoot } from 'reka-ui';
import { computed } from 'vue';
import { useStage } from '../../stores/stage.ts';
import { pointReference } from '../point-reference.ts';
import PacketItems from '../menu/PacketItems.vue';

const stage = useStage();
const reference = computed(() => (stage.packet === null ? undefined : pointReference(stage.packet.place)));

function shut(open: boolean): void {
  if (!open) stage.packet = null;
}
</script>

<template>
  <DropdownMenuRoot
    v-if="stage.packet !== null"
    :key="stage.packet.packet"
    :open="true"
    :modal="false"
    @update:open="shut"
  >
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        aria-label="Packet"
        side="right"
        align="start"
        :side-offset="14"
        :collision-padding="8"
        prioritize-position
        sticky="always"
        :reference="reference"
      >
        <PacketItems :packet="stage.packet.packet" :text="stage.packet.text" />
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>
