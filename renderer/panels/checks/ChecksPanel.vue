<script setup lang="ts">
import { ShieldAlert, ShieldCheck } from '@lucide/vue';
import { computed, useTemplateRef, watchPostEffect } from 'vue';
import { groupsOfChecks, type CheckGroup } from '#view/text/checks.ts';
import { runsCheck } from '#cluster/setup/checks.ts';
import { VIOLATIONS_KEPT_MAX } from '#cluster/world/world.ts';
import { whyUnchecked } from '#protocols/program/availability.ts';
import { sortSending, uncheckedReports } from '#protocols/program/checks/unchecked.ts';
import { checkedIn } from '#protocols/program/report.ts';
import { expectationsText } from '../../actions/status-actions.ts';
import UiEmpty from '../../components/UiEmpty.vue';
import WithheldNote from '../../components/WithheldNote.vue';
import { scrollToShow } from '../../lib/embedded.ts';
import { useChecks, type CheckState } from '../../stores/checks.ts';
import { useLinearizability } from '../../stores/linearizability.ts';
import { useRun } from '../../stores/run.ts';
import { useTimeline } from '../../stores/time/timeline.ts';
import { useUi } from '../../stores/ui.ts';
import CheckRow from './CheckRow.vue';
import ExpectationList from './ExpectationList.vue';
import ReplaySection from './ReplaySection.vue';
import { featureParts } from '../../lib/installed-features.ts';

const labels: Readonly<Record<CheckGroup, { readonly title: string; readonly meaning: string }>> = {
  invariant: {
    title: 'Invariants',
    meaning: 'Properties that must hold for everything that nodes send, save and learn.',
  },
  conformance: { title: 'Specification', meaning: 'The specification must allow every step of every node.' },
};

const checks = useChecks();
const run = useRun();
const timeline = useTimeline();
const history = useLinearizability();
const ui = useUi();
const panel = useTemplateRef<HTMLElement>('panel');
/** The checks that a program's reports have allowed; `null` for a built-in protocol. */
const allowed = computed(() => {
  if (run.program === null || run.world === null) return null;
  const failed = checks.states.filter(({ known }) => known.length > 0).map(({ name }) => name);
  return [...checkedIn(run.world.nodes.values()), ...failed, ...(run.world.chosenCount > 0 ? ['Agreement'] : [])];
});
const sort = computed(() => {
  const sent = run.protocol.messages.filter((_, kind) => run.world?.counters.byKind[kind]);
  return sortSending(run.program ?? {}, sent);
});
const notRun = computed(() =>
  checks.states.filter(({ name, known }) => known.length === 0 && !runsCheck(run.session!.header, name)),
);
const states = computed(() =>
  checks.states.filter((check) => (allowed.value?.includes(check.name) ?? true) && !notRun.value.includes(check)),
);
const total = computed(() => states.value.length);
const unchecked = computed(() => (run.world === null || total.value > 0 ? null : whyUnchecked(run.world)));
/** Checks violated anywhere in the run come first, so the order is stable while the user scrubs. */
const sections = computed(() => {
  const failed = checks.states.filter(({ known }) => known.length > 0);
  const groups = groupsOfChecks.map((group) => ({
    ...labels[group],
    name: group,
    checks: states.value.filter((check) => check.group === group && check.known.length === 0),
  }));
  const violated = { name: 'violated', title: 'Violated in this run', meaning: '', checks: failed };
  return [violated, ...groups].filter((section) => section.checks.length > 0);
});
const later = computed(() => checks.states.filter(({ now, known }) => now.length === 0 && known.length > 0).length);
/** A wrong reply is a violation too, although no event reports it. */
const hasWrongReply = computed(() => history.judged?.verdict.type === 'violation');
const isViolated = computed(() => checks.violated > 0 || hasWrongReply.value);
const summary = computed(() => {
  if (checks.violated === 0 && hasWrongReply.value) return 'A client got a wrong reply';
  const rest = notRun.value.length === 0 ? '' : `, ${notRun.value.length} not run`;
  if (checks.violated > 0)
    return `${checks.violated}${rest ? '' : ` of ${total.value}`} ${rest && checks.violated === 1 ? 'check' : 'checks'} ${checks.violated === 1 ? 'is' : 'are'} violated${rest}`;
  return total.value === 1 ? `1 check holds${rest}` : `${rest ? '' : 'All '}${total.value} checks hold${rest}`;
});
const aside = computed(() => {
  if (checks.violated === 0 && hasWrongReply.value) return 'The checks below hold. History shows the reply.';
  if (later.value > 0) {
    const more = checks.violated > 0 ? ' more' : '';
    return `At this moment. Later in this run ${later.value === 1 ? `one${more} is` : `${later.value}${more} are`} violated.`;
  }
  if (checks.violated > 0) return 'A violated check stays violated for the rest of the run.';
  if (run.program === null) return 'Checked after every step of every node.';
  return `Checked on what the program ${run.hidesVotes ? '' : 'labels and '}reports.`;
});

function toggle({ name }: CheckState): void {
  checks.open = checks.open === name ? null : name;
}

watchPostEffect(() => {
  if (ui.wantedChecksPart === null || panel.value === null) return;
  scrollToShow(panel.value.querySelector(`[aria-label="${ui.wantedChecksPart}"]`), 'start');
  ui.wantedChecksPart = null;
});
</script>

<template>
  <section ref="panel" class="panel inset-focus" aria-label="Checks" tabindex="0">
    <div v-if="!run.withholds && run.program !== null && run.clients.length > 0" class="figure">
      <component :is="part" v-for="(part, i) in featureParts('verdict')" :key="i" />
    </div>
    <WithheldNote v-if="run.withholds" />
    <UiEmpty
      v-else-if="unchecked !== null && !run.hidesVotes"
      title="Nothing is checked yet"
      text="The checks need messages that are labelled as promises, proposals and votes, or a value that a node has learned."
    />
    <UiEmpty
      v-else-if="unchecked !== null"
      title="Agreement is not checked"
      :text="`So far, ${unchecked}. A lock-step program can report its log and its commit index.`"
    />
    <UiEmpty v-else-if="total === 0" title="No checks yet" text="The checks of a run appear here when it starts." />
    <template v-else>
      <header class="figure" :class="{ violated: isViolated }">
        <component :is="isViolated ? ShieldAlert : ShieldCheck" class="shield" aria-hidden="true" />
        <div>
          <h2>{{ summary }}</h2>
          <p>{{ aside }}</p>
        </div>
      </header>
      <section v-for="section in sections" :key="section.name" class="group" :aria-label="section.title">
        <h3>{{ section.title }}<span class="count faint-text">{{ section.checks.length }}</span></h3>
        <p v-if="section.meaning !== ''" class="about small-print">{{ section.meaning }}</p>
        <ul>
          <CheckRow
            v-for="check in section.checks"
            :key="check.name"
            :check="check"
            :open="checks.open === check.name && check.known.length > 0"
            @toggle="toggle(check)"
          />
        </ul>
      </section>
      <section v-if="notRun.length > 0" class="group" aria-label="Not run">
        <h3>Not run<span class="count faint-text">{{ notRun.length }}</span></h3>
        <p class="about small-print">This run leaves out {{ notRun.map(({ name }) => name).join(', ') }}.</p>
      </section>
      <p v-for="text in allowed === null ? [] : uncheckedReports(allowed, sort)" :key="text" class="note">{{ text }}</p>
      <p v-if="checks.known.length >= VIOLATIONS_KEPT_MAX" class="note">
        The first {{ VIOLATIONS_KEPT_MAX }} violations are kept; there may be more.
      </p>
    </template>
    <section v-if="!run.withholds && timeline.expectations.length > 0" class="part" aria-label="Expectations">
      <h2 class="semibold">Expectations: {{ expectationsText(timeline) }}</h2>
      <p v-if="timeline.conclusion.state === 'incomplete'" class="note wrap-anywhere">{{ timeline.conclusion.text }}</p>
      <ExpectationList />
    </section>
    <ReplaySection class="part" />
  </section>
</template>

<style scoped>
.panel {
  height: 100%;
  overflow-y: auto;
  scrollbar-gutter: stable;
}

.figure {
  display: flex;
  gap: var(--space-3);
  padding: var(--space-3) var(--space-4);
  border-bottom: 1px solid var(--line);
}

.shield {
  flex: none;
  width: 20px;
  height: 20px;
  color: var(--ok);
  stroke-width: 1.8;
}

.violated .shield {
  color: var(--danger);
}

.figure h2 {
  font-size: var(--size-l);
  font-weight: 600;
  line-height: 20px;
}

.figure p,
.note {
  color: var(--text-2);
  font-size: var(--size-s);
}

.group {
  padding: var(--space-2) 0;
  border-bottom: 1px solid var(--line);
}

.part {
  padding: var(--space-3) var(--space-4);
}

:not(.group) + .part {
  border-top: 1px solid var(--line);
}

h3 {
  display: flex;
  justify-content: space-between;
  padding: 2px var(--space-4);
  color: var(--text-2);
  font-size: var(--size-s);
  font-weight: 500;
}

.about {
  padding: 0 var(--space-4) var(--space-1);
  line-height: 16px;
}

.note {
  padding: var(--space-2) var(--space-4) var(--space-4);
}
</style>
