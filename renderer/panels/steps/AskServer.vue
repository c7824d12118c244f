<script setup lang="ts">
/** The field of *Ask a server*. It takes whatever can follow `is asked to` in a trace. */
import { ChevronDown } from '@lucide/vue';
import { DropdownMenuItem } from 'reka-ui';
import { computed, shallowRef, useId, useTemplateRef } from 'vue';
import { whyNotStep } from '#cluster/world/by-hand/world-view.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { asSentences } from '#view/model/moment-text.ts';
import MenuButton from '../../components/MenuButton.vue';
import { useByHand } from '../../stores/by-hand/by-hand.ts';
import { useMembers } from '../../stores/members.ts';
import { useRun } from '../../stores/run.ts';
import { kitNamed } from '#protocols/kits.ts';

const { node } = defineProps<{ node: NodeId }>();

const run = useRun();
const byHand = useByHand();
const members = useMembers();
const field = useTemplateRef<HTMLInputElement>('field');
const problemId = useId();
const typed = shallowRef('');
const problem = shallowRef('');

/** The usual key of a user's program, whose keys and values are numbers. */
const programKey = computed(() => kitNamed(run.world!.protocol).hand?.requests?.key);
/** Counts up, so that the entries can be told apart. */
const nextPut = computed(() => {
  const puts = run.world!.steps.filter(({ step }) => step.type === 'operate' && step.operation.type === 'put');
  return `put ${programKey.value ?? 'x'} = ${puts.length + 1}`;
});
const examples = computed(() => {
  const key = programKey.value;
  if (key !== undefined) return [nextPut.value, `get ${key}`, `cas ${key}: 1 -> 2`];
  const member = run.nodes.findLast((one) => one !== node);
  const canTransfer = member !== undefined && whyNotStep(run.world!, { type: 'transfer', node, member }) === null;
  return [
    ...(run.allows('request') ? [nextPut.value, 'get x', 'begin'] : []),
    run.allows('members') && members.spare !== null && `add ${nameOf(members.spare)}`,
    run.allows('members') && member !== undefined && `remove ${nameOf(member)}`,
    run.allows('request') && canTransfer && `transfer to ${nameOf(member)}`,
  ].filter((one) => one !== false);
});
const suggestion = computed(() => examples.value[0] ?? '');

function fill(text: string): void {
  [typed.value, problem.value] = [text, ''];
}

/** For a program, `3` and `1 = 3` can only be meant as writes. */
function spelledOut(text: string): string {
  if (programKey.value === undefined || !/^-?\d+(\s*=.*)?$/.test(text)) return text;
  return text.includes('=') ? `put ${text}` : `put ${programKey.value} = ${text}`;
}

async function submit(): Promise<void> {
  const text = typed.value;
  const line = `${nameOf(node)} is asked to ${spelledOut(text.trim()) || suggestion.value}`;
  // The grammar is large, and the window needs it nowhere else.
  const { readTrace } = await import('#scenario/trace/read-step.ts');
  const { steps, problems, warnings } = readTrace([line], { ...run.session!.header, isPartTyped: true });
  const [remark] = [...problems, ...warnings];
  problem.value = remark === undefined ? '' : asSentences(remark.message);
  if (steps[0] === undefined || !(await byHand.take(steps[0])) || typed.value !== text) return;
  typed.value = '';
  // The next key is usually a shortcut, which the field would take as text.
  field.value?.blur();
}

defineExpose({ submit });
</script>

<template>
  <input
    ref="field"
    v-model="typed"
    class="field"
    :aria-label="`What to ask ${nameOf(node)}`"
    :aria-describedby="problem ? problemId : undefined"
    autocomplete="off"
    spellcheck="false"
    :placeholder="suggestion"
    @input="problem = ''"
    @keydown.esc="((problem = ''), field?.blur())"
  />
  <MenuButton label="Examples of what to ask" :icon="ChevronDown">
    <DropdownMenuItem v-for="text in examples" :key="text" class="menu-item" @select="fill(text)">
      {{ text }}
    </DropdownMenuItem>
  </MenuButton>
  <button type="submit" class="button">Ask</button>
  <p v-if="problem" :id="problemId" role="alert">{{ problem }}</p>
</template>

<style scoped>
.field {
  flex: 1;
  width: 0;
  font-size: inherit;
  text-align: left;
}

p {
  flex-basis: 100%;
  color: var(--danger);
  font-size: var(--size-m);
  overflow-wrap: anywhere;
}
</style>
