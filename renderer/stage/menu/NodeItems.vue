<script setup lang="ts">
import { Link, Mail, ScanSearch, Skull, SlidersHorizontal, Timer, Unlink } from '@lucide/vue';
import { ContextMenuItem, ContextMenuLabel, ContextMenuSeparator } from 'reka-ui';
import { computed } from 'vue';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { useActions } from '../../actions/actions.ts';
import { fireTimer } from '../../actions/fault-actions.ts';
import { cut, healLinks } from '../../actions/link-actions.ts';
import UiKeys from '../../components/UiKeys.vue';
import { useRun } from '../../stores/run.ts';
import { useStage } from '../../stores/stage.ts';
import { cutDirections, directionsOf, isLinked, uncutDirections } from '#view/model/network/links.ts';
import { packetTitle } from '../packets/packet-text.ts';
import AllLinksItems from './AllLinksItems.vue';
import CutItems from './CutItems.vue';
import FaultItems from './FaultItems.vue';
import PeerItems from './PeerItems.vue';
import SubMenu from './SubMenu.vue';
import { useShownLesson } from '../../stores/shown-lesson.ts';

const props = defineProps<{
  node: NodeId;
  together: readonly NodeId[];
}>();
const emit = defineEmits<{ inspect: [node: NodeId]; packet: [packet: number] }>();

const PACKETS_MAX = 14;

const run = useRun();
const lesson = useShownLesson();
const stage = useStage();
const { forNode } = useActions();

const possible = computed(() => forNode(props.node).filter(({ blocked }) => blocked === null));
const actions = computed(() => possible.value.filter(({ action: { id } }) => !isCrashPoint(id) && id !== 'join'));
const crashPoints = computed(() => possible.value.filter(({ action: { id } }) => isCrashPoint(id)));
/** A snapshot of the node. It is not reactive, so that entries do not move under the pointer while the menu is open. */
const now = run.world?.nodes.get(props.node);
const timers = now?.up === true && run.allows('fire') && run.whyNot('timers') === null ? [...now.timers.keys()] : [];
const packets = [...(run.world?.packets.values() ?? [])]
  .filter(({ from, to }) => from !== to && (from === props.node || to === props.node))
  .slice(0, PACKETS_MAX);
const links = computed(() => {
  const { world } = run;
  if (world === null) return [];
  return run.actors
    .filter((other) => other !== props.node && isLinked(props.node, other))
    .map((other) => {
      const ways = directionsOf([props.node, other]);
      return { other, open: uncutDirections(world, ways), closed: cutDirections(world, ways) };
    });
});
const cuttable = computed(() => links.value.filter(({ open }) => open.length > 0 && run.allows('cut')));
const healable = computed(() => links.value.filter(({ closed }) => closed.length > 0 && run.allows('mend')));
const locked = computed(() => run.locked !== null);

function isCrashPoint(id: string): boolean {
  return id.startsWith('crash-');
}
</script>

<template>
  <ContextMenuLabel class="menu-label">{{ nameOf(node) }}</ContextMenuLabel>
  <ContextMenuLabel v-if="run.notice !== null" class="menu-label why">{{ run.notice }}</ContextMenuLabel>
  <ContextMenuItem v-if="!lesson.hides('side')" class="menu-item" @select="emit('inspect', node)">
    <ScanSearch aria-hidden="true" />Inspect
  </ContextMenuItem>
  <template v-for="bound in actions" :key="bound.action.id">
    <ContextMenuItem
      class="menu-item"
      :class="bound.action.tone"
      :text-value="bound.title"
      :disabled="locked"
      @select="bound.perform()"
    >
      <component :is="bound.action.icon" aria-hidden="true" />{{ bound.title }}
      <UiKeys v-if="bound.action.chords !== undefined" :chord="bound.action.chords[0]!" />
    </ContextMenuItem>
    <SubMenu
      v-if="bound.action.id === 'crash' && crashPoints.length > 0"
      label="Crash during its next step"
      :icon="Skull"
      tone="danger"
      :disabled="locked"
    >
      <ContextMenuItem
        v-for="point in crashPoints"
        :key="point.action.id"
        class="menu-item danger"
        @select="point.perform()"
      >
        {{ point.title }}
      </ContextMenuItem>
    </SubMenu>
  </template>
  <template v-if="!lesson.hides('tools')">
    <FaultItems v-if="run.allows('fault')" :node="node" />
    <SubMenu v-if="packets.length > 0" label="Packets in flight" :icon="Mail">
      <ContextMenuItem
        v-for="packet in packets"
        :key="packet.packet"
        class="menu-item"
        @select="emit('packet', packet.packet)"
      >
        {{ packetTitle(run.protocol, packet)
        }}<span v-if="packet.held || packet.waits" class="hint">{{ packet.held ? 'held' : 'waits' }}</span>
      </ContextMenuItem>
    </SubMenu>
    <SubMenu v-if="timers.length > 0" label="Fire timer" :icon="Timer" :disabled="locked">
      <ContextMenuItem v-for="timer in timers" :key="timer" class="menu-item" @select="fireTimer(run, node, timer)">
        {{ run.protocol.describeTimer(timer) }}
      </ContextMenuItem>
    </SubMenu>
    <ContextMenuSeparator class="menu-line" />
    <PeerItems
      label="Cut link to"
      :icon="Unlink"
      :links="cuttable"
      :disabled="locked"
      danger
      @choose="cut(run, $event.open, `Cut ${nameOf(node)} ↔ ${nameOf($event.other)}`)"
    />
    <CutItems :nodes="together" />
    <PeerItems
      label="Heal link to"
      :icon="Link"
      :links="healable"
      :disabled="locked"
      @choose="healLinks(run, $event.closed, `Heal ${nameOf(node)} ↔ ${nameOf($event.other)}`)"
    />
    <template v-if="links.length > 0 && run.allows('link')">
      <AllLinksItems :node="node" />
      <PeerItems
        label="Settings of link to"
        :icon="SlidersHorizontal"
        :links="links"
        @choose="stage.openLink({ from: node, to: $event.other }, false)"
      />
    </template>
  </template>
</template>

<style scoped>
.why {
  max-width: 260px;
}
</style>
