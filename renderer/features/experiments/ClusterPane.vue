<script setup lang="ts">
/** One compared cluster: its title, its leader, the votes in the latest round or term, and its stage. */
import { Maximize2, SlidersHorizontal } from '@lucide/vue';
import { computed, onMounted, onUnmounted, shallowRef, useTemplateRef, watch, watchEffect } from 'vue';
import type { ComparisonInfo } from '#features/experiments/window/compare-contract.ts';
import { initialsOf } from '#protocols/kit/face/initials.ts';
import { outOf } from '#protocols/kit/face/phrases.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import RealityChip from '#renderer/components/RealityChip.vue';
import IconButton from '#renderer/components/IconButton.vue';
import { plural, pluralOf } from '#util/plural.ts';
import { slotWord } from '#view/model/words.ts';
import { solidOf } from '#view/picture/value-palette.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { throttled } from '#renderer/lib/throttle.ts';
import { latestVotes, type LatestVotes } from './latest-votes.ts';
import { clusterBridge, NEEDS_SINGLE_RUN } from './cluster-bridge.ts';
import { createClusterApp } from './cluster-app.ts';
import { absentVoters, leaderIn } from './pane-header.ts';
import { useComparisonNotes } from './notes.ts';
import { useComparison } from './store.ts';
import { scrollToShow } from '#renderer/lib/embedded.ts';
import { useFeatureStores } from '#renderer/lib/installed-features.ts';

/** Minimum interval between updates of the leader and vote text, wall ms. */
const TEXT_THROTTLE_MS = 150;
const WINDOW_DIALOGS: readonly string[] = ['new-run', 'learn', 'manual'];

const props = defineProps<{ info: ComparisonInfo; cluster: number; side: HTMLElement | null }>();

const comparison = useComparison();
const notes = useComparisonNotes();
const ui = useUi();
const stage = useTemplateRef<HTMLElement>('stage');
const scope = createClusterApp(
  clusterBridge(useBridge(), props.cluster, {
    together: () => comparison.together,
    followed: comparison.reportResult,
    onFrame: comparison.onFrame,
    acknowledge: comparison.acknowledge,
  }),
  {
    cluster: props.cluster,
    windowStores: useFeatureStores(),
    seek: (seq) => void comparison.seekEvent(props.cluster, seq),
    showTab,
    causes: () => comparison.status?.causes[props.cluster] ?? [],
  },
);
scope.future.askWhile(() => notes.withholds);
// Hide the dock, the legend and anything else that the comparison shows once for all stages.
scope.ui.presenting = scope.ui.compared = true;
watch(
  () => comparison.activeCluster === props.cluster && comparison.showsClusters,
  (hasKeys) => (scope.ui.covered = !hasKeys),
  { immediate: true, flush: 'sync' },
);
const touch = () => (comparison.activeCluster = props.cluster);
defineExpose({ run: scope.run });
const hasVotes = computed(() => scope.run.protocol.votes !== undefined);

const title = computed(() => props.info.clusters[props.cluster]!.title);
/** The leader and vote text is throttled, so that it stays readable and is not recomputed on every frame. */
const leader = shallowRef<ReturnType<typeof leaderIn> | null>(null);
const absent = shallowRef<ReturnType<typeof absentVoters>>(null);
const votes = shallowRef<LatestVotes | null>(null);
const look = throttled<null>(TEXT_THROTTLE_MS, () => {
  const { world } = scope.run;
  leader.value = world === null || !scope.run.protocol.leaders ? null : leaderIn(world, notes.withholds);
  absent.value = notes.withholds ? null : world && absentVoters(world);
  votes.value = world === null ? null : latestVotes(world, notes.withholds);
});
watch([() => scope.run.worldVersion, () => notes.withholds], () => look(null));

const slotText = computed(() =>
  (votes.value?.slot ?? 0) === 0 ? '' : `, ${slotWord(scope.run.protocol)} ${votes.value!.slot}`,
);
const tally = computed(() => {
  if (votes.value === null) return '';
  const { stage: at, given, needed } = votes.value;
  const noun = at === 'promised' && scope.run.face.phases ? 'promise' : 'vote';
  // The size of a quorum may be the question.
  if (notes.withholds) return plural(given.length, noun);
  return at === 'chosen' ? scope.run.face.words.chosen : `${outOf(given.length, needed)} ${pluralOf(noun)}`;
});

function showTab(tab: string): void {
  if (tab === 'settings') return inspect(true);
  if (tab !== 'node') return suggestOpeningAlone();
  if (ui.presenting) return;
  scope.why.close();
  inspect(false);
}

function inspect(showsSettings: boolean): void {
  comparison.inspected = props.cluster;
  comparison.showsSettings = showsSettings;
}

function toggleSettings(): void {
  scope.why.close();
  if (scope.panel.showsSettings) comparison.inspected = null;
  else inspect(true);
}

watchEffect(() => {
  scope.panel.showsSettings = comparison.showsSettings && comparison.inspected === props.cluster;
  scope.panel.hasSliders = !comparison.showsSettings && comparison.activeCluster === props.cluster;
});

watch(
  () => (comparison.inspected === props.cluster ? props.side : null),
  (side) => {
    scope.panel.side = side;
    if (side === null) scope.why.close();
    else scrollToShow(stage.value);
  },
  { immediate: true, flush: 'post' },
);
watch(
  () => scope.why.question !== null,
  (isAsked) => {
    if (isAsked) inspect(false);
    comparison.explain(props.cluster, isAsked);
  },
  { immediate: true },
);
// A command or seek in any cluster invalidates this cluster's search for possible outcomes.
watch(
  () => comparison.moves,
  () => scope.run.changes++,
);

// Forward toasts and dialogs to the window, since an embedded stage cannot show them.
watch(
  () => scope.ui.toasts,
  (toasts) => {
    for (const { id, ...toast } of toasts) {
      scope.ui.dismiss(id);
      if (toast.topic === NEEDS_SINGLE_RUN) suggestOpeningAlone();
      else ui.toast({ ...toast, title: `${title.value}: ${toast.title}` });
    }
  },
);
watch(
  () => scope.ui.dialog,
  (dialog) => {
    if (dialog === null || dialog.name === 'propose') return;
    scope.ui.closeDialog();
    if (WINDOW_DIALOGS.includes(dialog.name)) ui.open(dialog);
    else suggestOpeningAlone();
  },
);
watch([() => scope.ui.lowerTab, () => scope.ui.lowerOpen], suggestOpeningAlone);
watch(
  () => ui.theme,
  (theme) => (scope.ui.theme = theme),
  { immediate: true },
);
watch(
  () => scope.ui.theme,
  (theme) => (ui.theme = theme),
);

/** Tells the user that dialogs and panels need the cluster to be opened alone. */
function suggestOpeningAlone(): void {
  ui.toast({
    tone: 'hint',
    title: 'Open this cluster alone to do that',
    detail: 'Use the arrow button above its stage.',
  });
}

onMounted(() => {
  scope.mount(stage.value!);
  // Each stage needs a unique accessible name.
  stage.value!.querySelector('[aria-label="Stage"]')?.setAttribute('aria-label', `Stage of ${title.value}`);
  void scope.run.attach();
});
onUnmounted(scope.close);

function seatColours(ink: string): Record<string, string> {
  const { fill, text } = solidOf(ink);
  return { '--ink': `var(${ink})`, '--fill': `var(${fill})`, '--on-fill': `var(${text})` };
}
</script>

<template>
  <section class="cluster" :aria-label="title" @pointerdown.capture="touch" @focusin="touch">
    <header>
      <h2 class="truncate">{{ title }}</h2>
      <RealityChip :run="scope.run" />
      <p
        class="truncate"
        :title="leader?.node ? `${nameOf(leader.node)} ${leader.text} ${leader.rank ?? ''}` : undefined"
      >
        <b v-if="leader?.node != null" class="semibold">{{ nameOf(leader.node) }}</b>{{ ' '
        }}<span>{{ leader?.text }}</span>{{ ' ' }}<span v-if="leader?.rank" class="rank">{{ leader.rank }}</span>
      </p>
      <!-- v-memo keeps these buttons from re-rendering when the leader changes. -->
      <IconButton
        v-memo="[scope.panel.showsSettings]"
        :icon="SlidersHorizontal"
        :label="`Settings of ${title}`"
        tip="Settings of this cluster. Network changes apply to all clusters, unless you choose “On one”."
        :aria-pressed="scope.panel.showsSettings"
        @click="toggleSettings"
      />
      <IconButton
        v-memo="[]"
        :icon="Maximize2"
        :label="`Open ${title} alone`"
        tip="Opens this run alone, with its past, its events and its checks. The comparison stays open."
        @click="notes.afterAnswer(() => comparison.openAlone(cluster))"
      />
    </header>
    <div class="votes">
      <template v-if="votes !== null">
        <ul class="seats" :class="votes.stage" :style="seatColours(votes.ink)" :aria-label="`Votes: ${tally}`">
          <li
            v-for="node in votes.voters"
            :key="node"
            :class="absent?.nodes.includes(node) ? 'absent' : { given: votes.given.includes(node) }"
          >
            {{ initialsOf(node) ?? node }}
          </li>
        </ul>
        <span class="truncate about">{{ capital(votes.rank) }}<span class="slot">{{ slotText }}</span></span>
        <b v-if="absent !== null">{{ absent.text }}</b>
        <b v-else :class="votes.stage">{{ tally }}</b>
      </template>
      <span v-else>{{ !hasVotes ? 'No rounds to compare in this protocol' : 'No votes yet' }}</span>
    </div>
    <div ref="stage" class="stage" />
  </section>
</template>

<style scoped>
.cluster {
  display: grid;
  grid-template-rows: 40px 36px minmax(0, 1fr);
  min-width: 0;
  min-height: 0;
  border-radius: 14px;
  background: var(--sea);
  overflow: hidden;
  container-type: inline-size;
}

header,
.votes {
  display: flex;
  gap: var(--space-3);
  align-items: center;
  min-width: 0;
  padding: 0 var(--space-2) 0 var(--space-4);
  color: var(--text-2);
}

h2 {
  flex: none;
  max-width: 60%;
  color: var(--text);
  font-size: 16px;
  font-weight: 600;
}

header p {
  flex: 1;
  text-align: right;
}

@container (max-width: 419px) {
  header {
    gap: var(--space-1);
  }

  .rank {
    display: none;
  }
}

@container (max-width: 359px) {
  h2 {
    font-size: var(--size-m);
  }

  .slot {
    display: none;
  }
}

/* A narrow pane shows only the leader and the vote count. The stage shows the rest. */
@container (max-width: 279px) {
  header {
    padding-left: var(--space-3);
  }

  h2 {
    max-width: none;
  }

  .about {
    display: none;
  }

  .votes {
    padding: 0 var(--space-3);
  }
}

.stage {
  position: relative;
  display: grid;
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  min-width: 0;
  min-height: 0;
}

/* The comparison shows one hint for all stages, and has no room for the roles. */
.stage :deep(:is(.hint, .cast)) {
  display: none;
}

.votes {
  padding-right: var(--space-4);
  border-bottom: 1px solid var(--island-line);
}

.votes b {
  flex: none;
  margin-left: auto;
  color: var(--text);
  font-weight: 600;
}

.seats {
  display: flex;
  flex: none;
  gap: 3px;
}

.seats li {
  display: grid;
  place-items: center;
  min-width: 22px;
  height: 22px;
  padding: 0 2px;
  border: 1.5px dashed var(--line-strong);
  border-radius: 11px;
  color: var(--text-3);
  font-weight: 600;
}

.seats .absent {
  order: 1;
  border-color: transparent;
  color: var(--text-2);
  text-decoration: line-through;
}

.seats .given {
  border: 1.5px solid var(--ink);
  background: var(--island);
  color: var(--ink);
}

/* As on the discs, a vote is a ring. */
.accepted .given {
  border-width: 2.5px;
}

.chosen .given {
  background: var(--fill);
  color: var(--on-fill);
}

/* Hide the stage's headline, because the pane's header already names the leader. */
@container (max-height: 429px) {
  .stage :deep(:is(.headline, .questions)) {
    display: none;
  }
}
</style>
