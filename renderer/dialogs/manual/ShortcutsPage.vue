<script setup lang="ts">
import { actionGroups, useActions } from '../../actions/actions.ts';
import { listedTitle } from '../../actions/listed-title.ts';
import UiKeys from '../../components/UiKeys.vue';

const actions = useActions().offered();
const groups = actionGroups
  .map((group) => ({
    group,
    actions: actions.filter((action) => action.group === group && action.chords !== undefined),
  }))
  .filter(({ actions: some }) => some.length > 0);
</script>

<template>
  <p class="muted-text">Keys for nodes act on the selected node.</p>
  <!-- Focusable, so that the keyboard can scroll the list. -->
  <div class="groups" tabindex="0" role="group" aria-label="Keys">
    <section v-for="{ group, actions: some } in groups" :key="group">
      <h3 class="small-print">{{ group }}</h3>
      <dl>
        <div v-for="action in some" :key="action.id">
          <dt>{{ listedTitle(action) }}</dt>
          <dd class="small-print">
            <kbd v-if="action.chordsText" class="kbd">{{ action.chordsText }}</kbd
            ><UiKeys v-else :chord="action.chords![0]!" />
          </dd>
        </div>
      </dl>
    </section>
    <section>
      <h3 class="small-print">Stage</h3>
      <dl>
        <div>
          <dt>Isolate a node</dt>
          <dd class="small-print">Drag it off its island</dd>
        </div>
        <div>
          <dt>Put it back</dt>
          <dd class="small-print">Drop it on an island</dd>
        </div>
        <div>
          <dt>Everything you can do to a node</dt>
          <dd class="small-print">Right-click it</dd>
        </div>
      </dl>
    </section>
  </div>
</template>

<style scoped>
.groups {
  margin-top: var(--space-3);
  columns: 280px;
  column-gap: var(--space-7);
}

.groups:focus-visible {
  outline: none;
}

section {
  margin-bottom: var(--space-4);
  break-inside: avoid;
}

h3 {
  margin-bottom: var(--space-1);
  font-weight: 500;
}

dl div {
  display: flex;
  align-items: center;
  justify-content: space-between;
  min-height: 28px;
  border-bottom: 1px solid var(--line);
}
</style>
