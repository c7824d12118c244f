<script setup lang="ts">
/** A menu item for a registered action. It is absent if the action does not apply to the run. */
import { Check } from '@lucide/vue';
import { DropdownMenuCheckboxItem, DropdownMenuItem } from 'reka-ui';
import { computed } from 'vue';
import { useActions } from '../actions/actions.ts';
import { useRun } from '../stores/run.ts';
import UiKeys from './UiKeys.vue';

/** `checked` is the state of a toggle action. */
const props = withDefaults(defineProps<{ name: string; checked?: boolean | undefined }>(), { checked: undefined });

const run = useRun();
const { bind } = useActions();
const bound = computed(() => bind(props.name));
</script>

<template>
  <component
    :is="checked === undefined ? DropdownMenuItem : DropdownMenuCheckboxItem"
    v-if="bound.isAllowed && (bound.action.offered?.(run) ?? true)"
    class="menu-item"
    :model-value="checked"
    :title="bound.blocked ?? bound.action.meaning"
    :disabled="bound.blocked !== null"
    :data-action="name"
    @select="bound.perform()"
  >
    <component :is="checked ? Check : bound.action.icon" aria-hidden="true" /><slot>{{ bound.title }}</slot>
    <span v-if="bound.action.chords" class="hint">{{ ' ' }}<UiKeys :chord="bound.action.chords[0]!" /></span>
  </component>
</template>
