<script setup lang="ts">
/** The messages that wait at one node. A click delivers one. Gossip and timers are folded. */
import { ChevronDown, ChevronUp, Ellipsis, Timer } from '@lucide/vue';
import { computed } from 'vue';
import { nameOf } from '#kit/protocol.ts';
import type { Inbox } from '#view/model/inboxes.ts';
import NodeText from '../../components/NodeText.vue';
import { useByHand } from '../../stores/by-hand.ts';
import { useRun } from '../../stores/run.ts';
import { useStage } from '../../stores/stage.ts';

const props = defineProps<{ inbox: Inbox }>();

const run = useRun();
const byHand = useByHand();
const stage = useStage();
const name = computed(() => nameOf(props.inbox.node));
const alias = computed(() => run.world?.names?.[props.inbox.node - 1]);
const isOpen = computed(() => byHand.unfolded.has(props.inbox.node));
const messages = computed(() => [...props.inbox.messages, ...(isOpen.value ? props.inbox.gossip : [])]);
const folded = computed(() => {
  const { gossip, timers } = props.inbox;
  const parts = [
    gossip.length > 0 && `${gossip.length} gossip`,
    timers.length > 0 && `${timers.length} ${timers.length === 1 ? 'timer' : 'timers'}`,
  ];
  return parts.filter(Boolean).join(', ');
});

function openMenu(packet: number, { currentTarget }: MouseEvent): void {
  const { right, top, height } = (currentTarget as Element).getBoundingClientRect();
  stage.openPacket(packet, { x: right - 12, y: top + height / 2 });
}
</script>

<template>
  <div
    class="inbox flex-column"
    role="group"
    :aria-label="`Waiting at ${name}`"
    :style="{ '--node': `var(--node-${inbox.node})` }"
  >
    <div class="head">
      <b>{{ alias === undefined ? name : `${alias} (${name})` }}</b>
      <button
        v-if="folded !== ''"
        type="button"
        class="fold"
        :aria-expanded="isOpen"
        @click="byHand.toggleFold(inbox.node)"
      >
        {{ folded }}<component :is="isOpen ? ChevronUp : ChevronDown" aria-hidden="true" />
      </button>
    </div>
    <ul v-if="messages.length > 0 || isOpen">
      <li
        v-for="{ packet, text, content, sender } in messages"
        :key="packet"
        @contextmenu.stop.prevent="openMenu(packet, $event)"
      >
        <button
          type="button"
          class="take"
          :title="`Deliver ${text}: ${content}`"
          :aria-label="`Deliver ${text}, ${sender}, to ${name}`"
          @click="byHand.deliver(packet)"
        >
          <span class="text">{{ text }}</span>
          <NodeText class="sender" :text="sender" />
        </button>
        <button
          type="button"
          class="more"
          :aria-label="`Read, drop or duplicate ${text}, ${sender}`"
          @click="openMenu(packet, $event)"
        >
          <Ellipsis aria-hidden="true" />
        </button>
      </li>
      <li v-for="timer in isOpen ? inbox.timers : []" :key="timer.name">
        <button
          type="button"
          class="take"
          :title="`Fire the timer: ${timer.text}`"
          :aria-label="`Fire the timer of ${name}: ${timer.text}`"
          @click="byHand.take({ type: 'timeout', node: inbox.node, timer: timer.name })"
        >
          <Timer aria-hidden="true" /><span class="text">{{ timer.text }}</span>
        </button>
      </li>
    </ul>
  </div>
</template>

<style scoped>
.inbox {
  padding: 1px 2px;
  border: 1px solid var(--line-strong);
  border-left: 3px solid var(--node);
  border-radius: var(--radius-2);
  background: var(--surface);
  font-size: var(--size-s);
  white-space: nowrap;
}

.head,
li,
button {
  display: flex;
  flex: none;
  gap: 5px;
  align-items: center;
  height: 22px;
}

.head {
  padding-left: 5px;
  color: var(--text-2);
}

b {
  overflow: hidden;
  text-overflow: ellipsis;
  color: var(--node);
}

ul {
  min-height: 0;
  margin: 0;
  padding: 0;
  overflow: hidden auto;
  list-style: none;
}

li {
  position: relative;
}

button {
  padding: 0 4px;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  color: var(--text-2);
  font: inherit;
}

button:hover {
  background: var(--sunken);
}

svg {
  flex: none;
  width: 14px;
  height: 14px;
}

/* The words need the whole width, so this button covers the sender, and only while its row is pointed at. */
.more {
  position: absolute;
  right: 0;
  background: var(--sunken);
  opacity: 0;
}

li:hover .more,
.more:focus-visible {
  opacity: 1;
}

.fold {
  margin-left: auto;
}

.take {
  flex: 1;
  min-width: 0;
}

.text {
  overflow: hidden;
  color: var(--text);
  text-overflow: ellipsis;
}

.sender {
  flex: none;
  margin-left: auto;
}
</style>
