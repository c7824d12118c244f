<script setup lang="ts">
/** The tooltip of a packet, a link or a node on the stage. */
import type { ElementSize } from '@vueuse/core';
import { computed, onUnmounted, ref, watch } from 'vue';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { shortened } from '#util/graphemes.ts';
import { rolesOf } from '#view/model/voters.ts';
import { fateOf } from '#view/model/words.ts';
import { useRun } from '../stores/run.ts';
import { otherSlotText, proposalSentence, rowTexts, type NodeCard } from '#view/stage/nodes/cards.ts';
import type { NodePlace } from '#view/stage/layout/layout.ts';
import { directionTexts } from '#view/model/network/links.ts';
import { arrivalText, packetText, packetTitle, rankText } from './packets/packet-text.ts';
import type { LinkTip, PacketTip } from './scene.ts';
import { useShownLesson } from '../stores/shown-lesson.ts';
import { speaksPlainly } from '#view/stage/introduced.ts';

const props = defineProps<{
  packet: PacketTip | null;
  link: LinkTip | null;
  card: NodeCard | null;
  /** The keys that the card's node takes; absent unless it has the keyboard's focus. */
  keys?: readonly string[] | undefined;
  place: NodePlace | null;
  size: ElementSize;
}>();

const run = useRun();
const lesson = useShownLesson();

const HOVER_DELAY_MS = 450;
/**
 * The tooltip's length limit, since a program's packets and errors can be of any length. The packet menu and the
 * inspector show the full text.
 */
const LETTERS_MAX = 400;
const rested = ref(false);
let timer: ReturnType<typeof setTimeout> | undefined;
watch(
  () => (props.card === null ? props.link?.link.join() : String(props.card.node)),
  (about) => {
    clearTimeout(timer);
    rested.value = false;
    if (about !== undefined) timer = setTimeout(() => (rested.value = true), HOVER_DELAY_MS);
  },
);
onUnmounted(() => clearTimeout(timer));

const packetLines = computed(() => {
  const packet = props.packet?.packet;
  if (packet === undefined) return null;
  return {
    title: packetTitle(run.protocol, packet),
    text: speaksPlainly(lesson.hidden) ? '' : shortened(packetText(run.protocol, packet), LETTERS_MAX),
    rank: speaksPlainly(lesson.hidden) ? '' : rankText(run.protocol, run.face, packet),
    held: packet.held,
  };
});

const linkLines = computed(() => {
  const { link } = props;
  if (link === null || !rested.value || run.world === null) return null;
  const [a, b] = link.link;
  const there = wayText(a, b);
  const back = wayText(b, a);
  const lines =
    there === back ? [there] : [`${nameOf(a)} → ${nameOf(b)}: ${there}`, `${nameOf(b)} → ${nameOf(a)}: ${back}`];
  return { title: `Link ${nameOf(a)} ↔ ${nameOf(b)}`, lines };
});

function wayText(from: NodeId, to: NodeId): string {
  return directionTexts(run.world!, from, to, run.frameNow).join(', ');
}

const cardLines = computed(() => {
  const card = props.card;
  if (card === null || !rested.value) return null;
  const lines = isClient(card.node) ? clientLines(card) : serverLines(card);
  const held = card.roles === '' ? [] : rolesOf(run.world!, card.node);
  const roles = Object.entries(run.face.roles).filter(([role]) => held.includes(role));
  const named = isClient(card.node) ? 'client' : roles.map(([role]) => role).join(', ');
  const duties =
    isClient(card.node) || !card.up
      ? []
      : roles.flatMap(([, { duty, isDutyInStatus }]) => (isDutyInStatus ? [] : duty));
  return {
    title: [nameOf(card.node), named].filter((text) => text !== '').join(' · '),
    lines: [duties.join(', '), ...lines].filter((text) => text !== ''),
  };
});

function clientLines(card: NodeCard): string[] {
  if (!card.up) return [crashText(card)];
  return [card.status, ...(card.waits || card.exchange.split('\n')[0]!).split('\n'), ...troubles(card)];
}

function serverLines(card: NodeCard): string[] {
  const { value, fate } = fateOf(run.face, card.chosen);
  return [
    card.up ? card.status : crashText(card),
    card.outdated === '' ? '' : `outdated: ${card.outdated}`,
    memberStatuses[card.memberStatus],
    card.leaving,
    proposalSentence(card),
    card.proposalText,
    otherSlotText(card),
    card.lag,
    ...rowTexts(card, true),
    card.chosen === '' ? '' : `${card.mistaken ? 'wrongly believes' : 'knows'} that “${value}” is ${fate}`,
    ...troubles(card),
  ];
}

function crashText({ node, error }: NodeCard): string {
  if (run.world?.nodes.get(node)?.isStopped) return 'Stopped. Restart it from its menu.';
  if (error === '' && isClient(node)) return 'Crashed. Its pending requests may still take effect.';
  return error === ''
    ? 'Crashed. Its disk is kept; restart it from its menu.'
    : `Crashed with an error: ${shortened(error, LETTERS_MAX)}`;
}

function troubles(card: NodeCard): string[] {
  return [card.frozen ? 'frozen' : '', ...card.faults.map(({ text }) => text), card.diskText];
}

const memberStatuses: Record<NodeCard['memberStatus'], string> = {
  '': '',
  'non-voting': 'non-voting: it replicates the log, but never votes, leads or counts towards a quorum',
  joining: 'joining: it catches up, and votes once the log makes it a member',
  rebuilding: 'rebuilding: its disk was lost, and it votes again once it has caught up',
  removed: 'removed: the log says that it is no longer a member',
  leaving: 'leaving: it shuts down once the log has removed it',
};

const at = computed(
  () => props.packet ?? (linkLines.value !== null ? props.link : cardLines.value === null ? null : props.place),
);
const position = computed(() => {
  if (at.value === null) return {};
  const { x, y } = at.value;
  const { width, height } = props.size;
  const off = props.packet === null && linkLines.value === null ? 'calc(var(--r) + 10px)' : '16px';
  return {
    ...(x > width / 2 ? { right: `calc(${width - x}px + ${off})` } : { left: `calc(${x}px + ${off})` }),
    ...(y > height / 2 ? { bottom: `${height - y + 4}px` } : { top: `${y + 4}px` }),
  };
});
</script>

<template>
  <div v-if="at !== null" class="tooltip tip" role="tooltip" :style="position">
    <template v-if="packetLines !== null">
      <b class="semibold">{{ packetLines.title }}</b>
      <p>{{ packetLines.text }}</p>
      <p v-if="packetLines.rank">{{ packetLines.rank }}</p>
      <p class="faint">
        {{ packetLines.held ? 'held until you deliver it' : arrivalText(packet!.packet, packet!.left) }}
        {{ lesson.hides('tools') ? '' : '· click for more' }}
      </p>
    </template>
    <template v-else-if="linkLines !== null">
      <b class="semibold">{{ linkLines.title }}</b>
      <p v-for="line in linkLines.lines" :key="line">{{ line }}</p>
      <p class="faint">click to change it</p>
    </template>
    <template v-else-if="cardLines !== null">
      <b class="semibold">{{ cardLines.title }}</b>
      <p v-for="line in cardLines.lines" :key="line">{{ line }}</p>
      <p v-if="keys" class="faint keys"><span v-for="key in keys" :key="key">{{ key }}</span></p>
    </template>
  </div>
</template>

<style scoped>
.tip {
  position: absolute;
  z-index: 3;
  max-width: 280px;
  text-wrap: balance;
  overflow-wrap: anywhere;
  pointer-events: none;
}

.keys {
  display: flex;
  flex-wrap: wrap;
  gap: 0 var(--space-3);
}

.faint {
  opacity: 0.72;
}
</style>
