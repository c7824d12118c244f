<script setup lang="ts">
import { SliderRoot, SliderThumb, SliderTrack } from 'reka-ui';
import { computed } from 'vue';
import UiTip from '../../components/UiTip.vue';
import { gripSlider } from '../../lib/slider-grip.ts';
import { thumbPositionsOf, mixOf, mixParts, sharesOf, type Mix } from './load-mix.ts';

const props = defineProps<{ disabled: boolean; withoutTransactions?: boolean }>();
const mix = defineModel<Mix>({ required: true });

const first = computed(() => (props.withoutTransactions ? 1 : 0));
const parts = computed(() => mixParts.slice(first.value));
const shares = computed(() => sharesOf(mix.value).slice(first.value));
const bounds = computed(() => thumbPositionsOf(mix.value).slice(first.value));

function set(next: number[] | undefined): void {
  if (next?.length === bounds.value.length)
    mix.value = mixOf([0, ...next].slice(-3) as [number, number, number], mix.value);
}

/** Describes the parts on both sides of a thumb for screen readers: `Transactions 40 %, reads 24 %`. */
function spoken(thumb: number): string {
  return `${parts.value[thumb]!.label} ${shares.value[thumb]} %, ${parts.value[thumb + 1]!.label.toLowerCase()} ${shares.value[thumb + 1]} %`;
}
</script>

<template>
  <div class="mix">
    <SliderRoot
      class="slider"
      :model-value="bounds"
      :min="0"
      :max="100"
      :step="1"
      :disabled="disabled"
      @pointerdown.capture="gripSlider"
      @keydown.capture="gripSlider"
      @update:model-value="set"
    >
      <SliderTrack class="track">
        <span
          v-for="(part, i) in parts"
          :key="part.name"
          class="part"
          :class="part.name"
          :style="{ width: `${shares[i]}%` }"
        />
      </SliderTrack>
      <SliderThumb
        v-for="thumb in bounds.length"
        :key="thumb"
        class="thumb"
        :aria-label="`${parts[thumb - 1]!.label} up to here, then ${parts[thumb]!.label.toLowerCase()}`"
        :aria-valuetext="spoken(thumb - 1)"
      />
    </SliderRoot>
    <dl>
      <UiTip v-for="(part, i) in parts" :key="part.name" :text="`${part.label}: ${part.meaning}.`" side="right">
        <div class="row">
          <dt class="flex-row"><span class="key" :class="part.name" />{{ part.label }}</dt>
          <dd>{{ shares[i] }} %</dd>
        </div>
      </UiTip>
    </dl>
  </div>
</template>

<style scoped>
.mix {
  container-type: inline-size;
}

.slider {
  position: relative;
  display: flex;
  align-items: center;
  height: 24px;
  touch-action: none;
}

.track {
  display: flex;
  flex: 1;
  gap: 1px;
  height: 10px;
  border-radius: 3px;
  overflow: hidden;
}

.transactions {
  background: var(--accent);
}

.reads {
  background: color-mix(in srgb, var(--accent) 55%, var(--surface));
}

.swaps {
  background: color-mix(in srgb, var(--text-3) 75%, var(--surface));
}

.puts {
  background: var(--line-strong);
}

.thumb {
  display: block;
  width: 8px;
  height: 18px;
  border: 1px solid var(--text-3);
  border-radius: 4px;
  background: var(--surface);
  box-shadow: var(--shadow-1);
}

.thumb:hover,
.thumb:focus-visible {
  border-color: var(--accent);
}

dl {
  display: grid;
  grid-template-columns: auto auto;
  gap: 0 var(--space-3);
  padding: 2px 0 var(--space-1);
}

@container (max-width: 229px) {
  dl {
    grid-template-columns: auto;
  }
}

.row {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: 4px;
  height: 20px;
  white-space: nowrap;
  font-size: var(--size-s);
}

dt {
  gap: 6px;
  color: var(--text-2);
}

.key {
  width: 8px;
  height: 8px;
  border-radius: 2px;
}
</style>
