<script setup lang="ts">
import { ArrowLeft, ArrowRight, Link, SlidersHorizontal, Unlink } from '@lucide/vue';
import { ContextMenuItem, ContextMenuLabel } from 'reka-ui';
import { computed } from 'vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import { cut, healLinks } from '../../actions/link-actions.ts';
import { useRun } from '../../stores/run.ts';
import { cutDirections, directionsOf, uncutDirections, type LinkPair } from '#view/model/network/links.ts';

const props = defineProps<{ link: LinkPair }>();
const emit = defineEmits<{ settings: [] }>();

const run = useRun();
const both = computed(() => directionsOf(props.link));
const open = computed(() => (run.world === null || !run.allows('cut') ? [] : uncutDirections(run.world, both.value)));
const closed = computed(() => (run.world === null || !run.allows('mend') ? [] : cutDirections(run.world, both.value)));
const locked = computed(() => run.locked !== null);
const name = computed(() => props.link.map(nameOf).join(' ↔ '));
</script>

<template>
  <ContextMenuLabel class="menu-label">Link {{ name }}</ContextMenuLabel>
  <ContextMenuLabel v-if="run.notice !== null" class="menu-label">{{ run.notice }}</ContextMenuLabel>
  <ContextMenuItem v-if="run.allows('link')" class="menu-item" @select="emit('settings')">
    <SlidersHorizontal aria-hidden="true" />Loss, latency and other faults…
  </ContextMenuItem>
  <ContextMenuItem
    v-if="open.length > 0"
    class="menu-item danger"
    :disabled="locked"
    @select="cut(run, open, `Cut ${name}`)"
  >
    <Unlink aria-hidden="true" />Cut
    {{ open.length === 2 ? 'both ways' : `${nameOf(open[0]!.from)} → ${nameOf(open[0]!.to)} too` }}
  </ContextMenuItem>
  <template v-if="open.length === 2">
    <ContextMenuItem
      v-for="(way, i) in open"
      :key="way.from"
      class="menu-item danger"
      :disabled="locked"
      @select="cut(run, [way])"
    >
      <component :is="i === 0 ? ArrowRight : ArrowLeft" aria-hidden="true" />Cut only {{ nameOf(way.from) }} →
      {{ nameOf(way.to) }}
    </ContextMenuItem>
  </template>
  <ContextMenuItem
    v-if="closed.length > 0"
    class="menu-item"
    :disabled="locked"
    @select="healLinks(run, closed, `Heal ${name}`)"
  >
    <Link aria-hidden="true" />Heal
  </ContextMenuItem>
</template>
