<script setup lang="ts">
import { Hourglass } from '@lucide/vue';
import { ContextMenuItem, ContextMenuLabel, ContextMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { latencyText } from '#util/format.ts';
import { actOnPacket, choicesFor, delays } from '../../actions/packet-actions.ts';
import { useRun } from '../../stores/run.ts';
import { arrivalText, packetText, packetTitle } from '../packets/packet-text.ts';
import SubMenu from './SubMenu.vue';

const props = defineProps<{ packet: number; text?: string | undefined }>();

const run = useRun();
const packet = computed(() => run.world?.packets.get(props.packet) ?? null);
const left = computed(() => (packet.value === null ? 0 : Math.max(0, packet.value.due - run.frameNow)));
</script>

<template>
  <ContextMenuLabel v-if="packet === null" class="menu-label what">
    <span v-if="text" class="selectable">{{ text }}</span>
    <span class="when">This packet is no longer in flight.</span>
  </ContextMenuLabel>
  <template v-else>
    <ContextMenuLabel class="menu-label what">
      <b>{{ packetTitle(run.protocol, packet) }}</b>
      <span class="selectable">{{ packetText(run.protocol, packet) }}</span>
      <span class="when">{{ packet.held ? 'held' : arrivalText(packet, left) }}</span>
    </ContextMenuLabel>
    <ContextMenuSeparator class="menu-line" />
    <ContextMenuLabel v-if="run.notice !== null" class="menu-label why">{{ run.notice }}</ContextMenuLabel>
    <ContextMenuItem
      v-for="choice in choicesFor(run, packet)"
      :key="choice.action"
      class="menu-item"
      :class="{ danger: choice.danger }"
      :disabled="run.locked !== null"
      @select="actOnPacket(run, packet.packet, choice.action)"
    >
      <component :is="choice.icon" aria-hidden="true" />{{ choice.title }}
    </ContextMenuItem>
    <SubMenu
      v-if="run.allows('delay')"
      label="Delay"
      :icon="Hourglass"
      :disabled="run.locked !== null || packet.held || packet.waits !== undefined"
    >
      <ContextMenuItem
        v-for="by in delays"
        :key="by"
        class="menu-item"
        @select="actOnPacket(run, packet.packet, 'delay', by)"
      >
        by {{ latencyText(by) }}
      </ContextMenuItem>
    </SubMenu>
  </template>
</template>

<style scoped>
.what {
  display: grid;
  gap: 2px;
  max-width: 280px;
  padding-top: 7px;
  font-size: var(--size-s);
  overflow-wrap: anywhere;
}

.what b {
  color: var(--text);
  font-weight: 600;
}

.what span {
  color: var(--text-2);
}

.what .when {
  color: var(--text-3);
}

.why {
  max-width: 260px;
}
</style>
