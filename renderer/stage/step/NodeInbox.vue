<script setup lang="ts">
/** The messages that wait at one node, newest first. A click delivers one. Outdated ones, gossip and timers are folded. */
import { ChevronDown, ChevronRight, Copy, Timer, X } from '@lucide/vue';
import { computed, reactive } from 'vue';
import { stepForPacket } from '#cluster/world/by-hand/world-view.ts';
import type { Inbox } from '#view/model/by-hand/inboxes.ts';
import NodeText from '../../components/NodeText.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useRun } from '../../stores/run.ts';

const props = defineProps<{ name: string; inbox: Inbox | null }>();

const OTHER_STEPS = [
  { type: 'duplicate', verb: 'Duplicate', icon: Copy },
  { type: 'drop', verb: 'Drop', icon: X },
] as const;

const run = useRun();
const byHand = useByHand();
const unfolded = reactive(new Set(['']));
const parts = computed(() => {
  const { messages = [], gossip = [], timers = [] } = props.inbox ?? {};
  return [
    { fold: '', messages: messages.filter(({ isOutdated }) => !isOutdated), timers: [] },
    { fold: 'outdated', messages: messages.filter(({ isOutdated }) => isOutdated), timers: [] },
    { fold: 'routine', messages: gossip, timers: [] },
    { fold: timers.length === 1 ? 'timer' : 'timers', messages: [], timers: run.allows('fire') ? timers : [] },
  ].filter((part) => part.messages.length + part.timers.length > 0);
});
// TCP never duplicates a message.
const others = computed(() =>
  OTHER_STEPS.filter(({ type }) => run.allows(type) && (type === 'drop' || run.world?.transport !== 'tcp')),
);

function take(packet: number, type: 'drop' | 'duplicate'): void {
  const waiting = run.world?.packets.get(packet);
  if (waiting !== undefined) void byHand.take(stepForPacket(run.world!, waiting, type));
}
</script>

<template>
  <div class="inbox popover">
    <h2>{{ inbox === null ? 'Nothing waits' : 'Waiting' }} at {{ name }}</h2>
    <template v-for="{ fold, messages, timers } in parts" :key="fold">
      <button
        v-if="fold !== ''"
        type="button"
        class="fold"
        :aria-expanded="unfolded.has(fold)"
        @click="unfolded.delete(fold) || unfolded.add(fold)"
      >
        <component :is="unfolded.has(fold) ? ChevronDown : ChevronRight" aria-hidden="true" />
        {{ `${messages.length + timers.length} ${fold}` }}
      </button>
      <ul v-if="unfolded.has(fold)">
        <li v-for="{ packet, text, content, sender } in messages" :key="packet">
          <button
            type="button"
            class="take"
            :title="`Deliver ${text}: ${content}`"
            :aria-label="`Deliver ${text}, ${sender}, to ${name}`"
            :disabled="!run.allows('deliver')"
            @click="byHand.deliver(packet)"
          >
            <span class="text">{{ text }}</span>
            <NodeText class="sender" :text="sender" />
          </button>
          <button
            v-for="{ type, verb, icon } in others"
            :key="type"
            type="button"
            :title="verb"
            :aria-label="`${verb} ${text}, ${sender}`"
            @click="take(packet, type)"
          >
            <component :is="icon" aria-hidden="true" />
          </button>
        </li>
        <li v-for="timer in timers" :key="timer.name">
          <button
            type="button"
            class="take"
            :title="`Fire the timer: ${timer.text}`"
            :aria-label="`Fire the timer of ${name}: ${timer.text}`"
            @click="byHand.take({ type: 'timeout', node: inbox!.node, timer: timer.name })"
          >
            <Timer aria-hidden="true" /><span class="text">{{ timer.text }}</span>
          </button>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.inbox {
  width: max-content;
  min-width: 180px;
  max-width: min(360px, 100vw - 16px);
  padding: var(--space-1);
  font-size: var(--size-m);
}

h2 {
  padding: 4px 6px;
  font-weight: 600;
}

ul {
  margin: 0;
  padding: 0;
  list-style: none;
}

li,
button {
  display: flex;
  align-items: center;
}

button {
  gap: 6px;
  min-width: calc(var(--control) - 2px);
  min-height: calc(var(--control) - 2px);
  padding: 0 6px;
  border: 0;
  border-radius: var(--radius-1);
  background: none;
  color: var(--text-2);
  font: inherit;
  text-align: left;
}

button:hover {
  background: var(--sunken);
}

svg {
  flex: none;
  width: 14px;
  height: 14px;
}

.fold,
.take {
  width: 100%;
}

.text {
  color: var(--text);
  overflow-wrap: anywhere;
}

.sender {
  flex: none;
  margin-left: auto;
}
</style>
