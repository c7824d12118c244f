<script setup lang="ts">
/** Edits the regions of a new run: their names, their nodes and the round trips between them. */
import { nextTick, reactive, useTemplateRef } from 'vue';
import {
  LEADERS_REGION,
  REGION_NAME_MAX,
  regionNamed,
  ROUND_TRIP_MAX_US,
  type Region,
} from '#cluster/network/regions.ts';
import { idOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { NumberRange } from '#protocols/kit/settings.ts';
import { isTouch } from '../../lib/pointer.ts';
import { parseFieldValue, fieldValueText } from '../../panels/settings/fault-fields.ts';

const props = defineProps<{ regions: readonly Region[]; nonVoting: readonly NodeId[] }>();
const emit = defineEmits<{ edit: [regions: readonly Region[]]; move: [node: NodeId, to: number] }>();

/** The field has no bounds, so that an out-of-range time is rejected instead of clamped. */
const TIME: NumberRange = {
  type: 'number',
  label: 'Round trip',
  unit: 'µs',
  min: -Infinity,
  max: Infinity,
  meaning: '',
};

const table = useTemplateRef<HTMLElement>('table');
const drafts = reactive<Record<string, { text: string; error: string }>>({});
const next = (index: number): number => (index + 1) % props.regions.length;

/** An invalid field keeps its text, and stops the form from being submitted. @returns whether it is valid */
function validate(key: string, input: HTMLInputElement, error: string): boolean {
  drafts[key] = { text: input.value, error };
  input.setCustomValidity(error);
  return error === '';
}

function rename(index: number, event: Event): void {
  const input = event.target as HTMLInputElement;
  const name = input.value.trim();
  const isTaken = regionNamed([{ name: LEADERS_REGION }, ...props.regions.toSpliced(index, 1)], name) !== undefined;
  if (validate(`${index}`, input, name === '' ? 'Enter a name.' : isTaken ? 'This name is taken. Enter another.' : ''))
    emit('edit', props.regions.with(index, { ...props.regions[index]!, name }));
}

function setRoundTrip(a: number, b: number, event: Event): void {
  const input = event.target as HTMLInputElement;
  const time = Math.round(parseFieldValue(TIME, input.value) ?? NaN);
  if (!validate(`${a} ${b}`, input, time >= 0 && time <= ROUND_TRIP_MAX_US ? '' : 'Enter a time from 0 to 60000 ms.'))
    return;
  emit(
    'edit',
    props.regions.map((region, i) =>
      i === a || i === b ? { ...region, roundTrips: region.roundTrips.with(i === a ? b : a, time) } : region,
    ),
  );
}

async function move(node: NodeId, from: number): Promise<void> {
  emit('move', node, next(from));
  await nextTick();
  table.value?.querySelector<HTMLElement>(`[data-member="${node}"]`)?.focus();
}
</script>

<template>
  <table ref="table" aria-label="Regions and round trips">
    <thead>
      <tr>
        <th scope="col" class="name small-print">Name</th>
        <th class="small-print" scope="col">Nodes ({{ isTouch ? 'tap' : 'click' }} to move)</th>
        <th v-for="(to, j) in regions.slice(1)" :key="j" scope="col" class="time small-print">
          Round trip<br />to {{ to.name }}
        </th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="(region, i) in regions" :key="i">
        <td>
          <input
            class="field text"
            autocomplete="off"
            spellcheck="false"
            :aria-label="`Name of region ${i + 1}`"
            :aria-invalid="!!drafts[i]?.error"
            :maxlength="REGION_NAME_MAX"
            :value="drafts[i]?.text ?? region.name"
            @input="rename(i, $event)"
          />
        </td>
        <td>
          <button
            v-for="node in region.nodes"
            :key="node"
            type="button"
            class="button member"
            :class="{ silent: nonVoting.includes(node) }"
            :data-member="node"
            :aria-label="`Move ${idOf(node)} to ${regions[next(i)]!.name}`"
            @click="move(node, i)"
          >
            {{ idOf(node) }}
          </button>
        </td>
        <td v-for="j in regions.length - 1" :key="j">
          <span v-if="j > i" class="amount small-print flex-row">
            <input
              class="field"
              inputmode="decimal"
              autocomplete="off"
              :aria-label="`Round trip between ${region.name} and ${regions[j]!.name}, ms`"
              :aria-invalid="!!drafts[`${i} ${j}`]?.error"
              :value="drafts[`${i} ${j}`]?.text ?? fieldValueText(TIME, region.roundTrips[j]!)"
              @input="setRoundTrip(i, j, $event)"
            />ms
          </span>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  width: calc(100% - var(--dialog-label));
  margin-left: var(--dialog-label);
  border-collapse: collapse;
  table-layout: fixed;
}

th,
td {
  padding: 2px var(--space-2) 2px 0;
}

th {
  font-weight: 400;
  text-align: left;
  vertical-align: bottom;
  overflow-wrap: anywhere;
}

.name {
  width: 112px;
}

.time {
  width: 90px;
}

.amount {
  gap: var(--space-1);
}

.field {
  width: 100%;
  min-width: 0;
  color: var(--text);
}

.text {
  text-align: left;
}

.member {
  height: calc(var(--control) - 4px);
  margin: 1px 2px 1px 0;
  padding: 0 6px;
  font-size: var(--size-s);
}

.silent {
  border-style: dashed;
}

@media (max-width: 599px) {
  table {
    width: 100%;
    margin-left: 0;
  }

  .name,
  .time {
    width: 24%;
  }
}
</style>
