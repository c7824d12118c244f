<script setup lang="ts">
import { History } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { dateText, recentText } from '#util/format.ts';
import SubMenu from '../../stage/menu/SubMenu.vue';
import { useFiles } from '../../stores/files.ts';

const files = useFiles();
</script>

<template>
  <SubMenu label="Recent runs" :icon="History" :disabled="files.recent.length === 0">
    <DropdownMenuItem
      v-for="found in files.recent"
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
  </SubMenu>
</template>

<style scoped>
.text {
  max-width: 340px;
}
</style>
