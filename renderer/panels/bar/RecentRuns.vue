<script setup lang="ts">
import { ChevronRight, History } from '@lucide/vue';
import {
  DropdownMenuItem,
  DropdownMenuPortal,
  DropdownMenuSub,
  DropdownMenuSubContent,
  DropdownMenuSubTrigger,
} from 'reka-ui';
import { dateText, recentText } from '#util/format.ts';
import { useFiles } from '../../stores/files.ts';

const files = useFiles();
</script>

<template>
  <DropdownMenuSub>
    <DropdownMenuSubTrigger class="menu-item" :disabled="files.recent.length === 0">
      <History aria-hidden="true" />Recent runs<ChevronRight class="more" aria-hidden="true" />
    </DropdownMenuSubTrigger>
    <DropdownMenuPortal>
      <DropdownMenuSubContent class="menu recent" :collision-padding="8" aria-label="Recent runs">
        <DropdownMenuItem
          v-for="found in files.recent"
          :key="found.id"
          class="menu-item"
          :title="found.lost"
          :disabled="found.branches === 0"
          @select="files.openRecent(found)"
        >
          <span class="text flex-column">
            <span class="truncate">{{ found.name }}</span>
            <span class="truncate small-print">{{ recentText(found) }}{{ found.lost === '' ? '' : ', damaged' }}</span>
          </span>
          <span class="hint">{{ dateText(found.saved) }}</span>
        </DropdownMenuItem>
      </DropdownMenuSubContent>
    </DropdownMenuPortal>
  </DropdownMenuSub>
</template>

<style scoped>
.more {
  margin-left: auto;
}

.recent {
  max-width: 420px;
  max-height: min(480px, var(--reka-dropdown-menu-content-available-height));
  overflow-y: auto;
}

.text {
  min-width: 0;
}
</style>
