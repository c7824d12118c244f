<script setup lang="ts">
import { onDemand } from '../lib/on-demand.ts';
import { useStage } from '../stores/stage.ts';
import PacketMenu from './packets/PacketMenu.vue';

const LinkMatrix = onDemand(() => import('../panels/settings/LinkMatrix.vue'));
const LinkPopover = onDemand(() => import('./links/LinkPopover.vue'));

const stage = useStage();
</script>

<template>
  <PacketMenu />
  <LinkPopover v-if="stage.link !== null" :key="`${stage.link.from} ${stage.link.to}`" />
  <LinkMatrix v-if="stage.matrix !== null" />
</template>
