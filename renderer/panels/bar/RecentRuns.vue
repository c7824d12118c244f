<script setup lang="ts">
import { History } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { computed, ref } from 'vue';
import { RECENT_MAX } from '#cluster/replay/timeline.ts';
import { dateText, recentText } from '#util/format.ts';
import SubMenu from '../../stage/menu/SubMenu.vue';
import { useFiles } from '../../stores/files.ts';

const files = useFiles();
const shownCount = ref(RECENT_MAX);
const olderCount = computed(() => files.recent.length - shownCount.value);
</script>

<template>
  <SubMenu label="Recent runs" :icon="History" :disabled="files.recent.length === 0">
    <DropdownMenuItem
      v-for="found in files.recent.slice(0, shownCount)"
      :key="found.id"
      class="menu-item"
      :title="found.lost"
      :disabled="found.branches === 0"
      @select="files.openRecent(found)"
    >
      <span class="text flex-column wrap-anywhere">
        <span>{{ found.name }}</span>
        <span class="small-print">{{ recentText(found) }}{{ found.lost === '' ? '' : ', damaged' }}</span>
        <span class="small-print">{{ dateText(found.saved) }}</span></span
      >
    </DropdownMenuItem>
    <DropdownMenuItem v-if="olderCount > 0" class="menu-item" @select.prevent="shownCount += RECENT_MAX">
      Show older runs ({{ olderCount }})
    </DropdownMenuItem>
  </SubMenu>
</template>

<style scoped>
.text {
  max-width: 340px;
}
</style>
