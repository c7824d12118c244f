<script setup lang="ts">
import { computed } from 'vue';
import { mixFields, sharesOf, withShare, type Mix } from './load-mix.ts';
import NumberSetting from './NumberSetting.vue';

defineProps<{ withoutTransactions: boolean }>();
const mix = defineModel<Mix>({ required: true });

const shares = computed(() => sharesOf(mix.value));
</script>

<template>
  <div class="mix">
    <template v-for="(field, i) in mixFields" :key="field.label">
      <NumberSetting
        v-if="i > 0 || !withoutTransactions"
        :field="field"
        :model-value="shares[i]!"
        @update:model-value="(share) => (mix = withShare(mix, i, share))"
      />
    </template>
    <p class="small-print">The other {{ shares[3] }} % are puts, which overwrite any value.</p>
  </div>
</template>
