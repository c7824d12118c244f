<script setup lang="ts">
/** Each server's database as a table row, highlighting differences from the most advanced server. */
import { Crown } from '@lucide/vue';
import { computed, shallowRef, watch } from 'vue';
import { nameOf } from '#kit/protocol.ts';
import NodeDot from '../../components/NodeDot.vue';
import UiTip from '../../components/UiTip.vue';
import { slotWord } from '#view/model/words.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { tablesOf, type DatabaseCell, type ReplicaStatus, type DatabaseTables } from './tables.ts';

const run = useRun();
const selection = useSelection();

const NO_TABLES: DatabaseTables = { servers: [], counters: [], keys: [], hidden: 0 };
const tables = shallowRef<DatabaseTables>(NO_TABLES);
/** JSON of the previous tables. Most frames change nothing, so comparing avoids a re-render. */
let previousJson = '';
watch(
  [() => run.world?.seq, () => run.withholds],
  () => {
    const next = run.world === null ? NO_TABLES : tablesOf(run.world, run.withholds);
    const text = JSON.stringify(next);
    if (text !== previousJson) tables.value = next;
    previousJson = text;
  },
  { immediate: true },
);
watch(
  () => run.world,
  () => {
    previousJson = '';
  },
);
const summary = computed(() => {
  const seen = tables.value.servers.filter((server) => server.seen);
  const behind = seen.filter(({ up, late }) => up && late).length;
  const down = seen.filter(({ up }) => !up).length;
  const lagging = seen.filter(({ lag }) => lag > 0).length;
  if (behind > 0) return `${behind} behind`;
  if (down > 0) return `${down} down`;
  return lagging > 0 ? `${lagging} catching up` : 'all up to date';
});

function stateText({ up, seen, lag, memberStatus, leads, deposed }: ReplicaStatus): string {
  if (!up) return seen ? 'down' : 'not started';
  if (memberStatus !== 'member' && memberStatus !== 'non-voting') return memberStatus;
  if (lag > 0) return `−${lag}`;
  if (leads) return 'leads';
  return deposed ? 'deposed' : '';
}

function tip(server: ReplicaStatus): string {
  const { node, up, seen, lag, memberStatus, leads, deposed, applied } = server;
  const name = nameOf(node);
  const slots = `${lag} ${slotWord(run.protocol, lag)}`;
  const parts = [
    seen ? `${name} has applied the log up to ${slotWord(run.protocol)} ${applied}` : `${name} has not reported yet`,
  ];
  if (lag > 0) parts.push(`${slots} behind the most advanced server`);
  if (leads) parts.push('it leads');
  if (deposed)
    parts.push(`it believes that it leads, but a server with a higher ${run.face.words.rank} has taken over`);
  if (memberStatus === 'non-voting') parts.push('it is a non-voting member');
  else if (memberStatus !== 'member')
    parts.push(
      memberStatus === 'removed' ? 'it was removed from the cluster' : `it is ${memberStatus} and does not vote yet`,
    );
  if (!up) parts.push('it is down, and this is what its disk holds');
  return `${parts.join('; ')}.`;
}

function cellTitle(cell: DatabaseCell): string {
  return cell.state === 'different' ? `${cell.title} Differs from the most advanced server.` : cell.title;
}
</script>

<template>
  <section class="tables" aria-label="Tables of the servers">
    <div class="scroll" tabindex="0" role="region" aria-label="Tables of all servers">
      <table>
        <thead>
          <tr>
            <th scope="col" class="corner">
              <span class="fact">{{ summary }}</span>
            </th>
            <UiTip :text="`The last ${slotWord(run.protocol)} of the log that the server has applied.`"
              ><th scope="col">Applied</th></UiTip
            >
            <UiTip v-for="field in tables.counters" :key="field.name" :text="field.meaning">
              <th scope="col">{{ field.label }}</th>
            </UiTip>
            <th
              v-for="(field, i) in tables.keys"
              :key="field.name"
              scope="col"
              class="mono key"
              :class="{ first: i === 0 }"
              :title="`The key ${field.label}`"
            >
              {{ field.label }}
            </th>
            <th class="rest" aria-hidden="true" />
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="(server, i) in tables.servers"
            :key="server.node"
            :class="{ down: !server.up, late: server.seen && server.late }"
          >
            <th scope="row">
              <UiTip :text="tip(server)">
                <button
                  type="button"
                  class="server"
                  :aria-label="tip(server)"
                  :aria-pressed="selection.node === server.node"
                  @click="selection.selectNode(server.node)"
                >
                  <NodeDot :node="server.node" :hollow="!server.up" small />
                  <Crown v-if="server.leads" class="icon" aria-hidden="true" />
                  <span class="state truncate" :title="stateText(server)">{{ stateText(server) }}</span>
                </button>
              </UiTip>
            </th>
            <td :class="{ different: server.seen && server.lag > 0 }">{{ server.seen ? server.applied : '' }}</td>
            <td
              v-for="field in tables.counters"
              :key="field.name"
              :class="field.cells[i]!.state"
              :title="cellTitle(field.cells[i]!)"
            >
              {{ field.cells[i]!.text }}
            </td>
            <td
              v-for="(field, k) in tables.keys"
              :key="field.name"
              class="mono key"
              :class="[field.cells[i]!.state, { first: k === 0 }]"
              :title="cellTitle(field.cells[i]!)"
            >
              {{ field.cells[i]!.text }}
            </td>
            <td class="rest" aria-hidden="true" />
          </tr>
        </tbody>
      </table>
      <p v-if="tables.keys.length === 0" class="nothing">No key has a value yet. Put one, or commit a transaction.</p>
      <p v-else-if="tables.hidden > 0" class="nothing">
        and {{ tables.hidden }} more {{ tables.hidden === 1 ? 'key' : 'keys' }}, written earlier
      </p>
    </div>
  </section>
</template>

<style scoped>
.tables {
  display: grid;
  min-width: 0;
  min-height: 0;
}

.scroll {
  min-height: 0;
  overflow: auto;
}

.scroll:focus-visible {
  outline-offset: -2px;
}

table {
  min-width: 100%;
  border-collapse: separate;
  border-spacing: 0;
  font-size: var(--size-s);
}

th,
td {
  min-width: 40px;
  max-width: 96px;
  height: 27px;
  padding: 0 6px;
  border-bottom: 1px solid var(--line);
  font-weight: 400;
  text-align: right;
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

thead th {
  position: sticky;
  z-index: 2;
  top: 0;
  background: var(--surface);
  color: var(--text-2);
}

thead th.key {
  color: var(--text);
  font-weight: 600;
}

/* Takes the spare width, so that columns do not shift when a key is added. */
.rest {
  width: 100%;
  min-width: 0;
  padding: 0;
}

.key {
  min-width: 56px;
}

.key.first {
  border-left: 1px solid var(--line-strong);
}

th[scope='row'],
.corner {
  position: sticky;
  z-index: 1;
  left: 0;
  min-width: 92px;
  padding: 0 var(--space-1) 0 var(--space-3);
  background: var(--surface);
  text-align: left;
}

thead .corner {
  z-index: 3;
}

.fact {
  font-size: var(--size-s);
}

.server {
  display: flex;
  align-items: center;
  gap: 6px;
  width: 100%;
  height: 22px;
  padding: 0 2px;
  border: 0;
  border-radius: var(--radius-1);
  background: transparent;
}

.server:hover,
.server[aria-pressed='true'] {
  background: var(--sunken);
}

.server .icon {
  width: 13px;
  height: 13px;
  color: var(--accent);
}

.state {
  color: var(--text-2);
  font-size: var(--size-s);
}

.late .state {
  color: var(--warn);
  font-weight: 600;
}

.different {
  box-shadow: inset 2px 0 0 var(--line-strong);
}

/* Highlights a differing value on a server that should have caught up by now. */
.late .different {
  background: var(--warn-soft);
  box-shadow: inset 2px 0 0 var(--warn);
  color: var(--warn);
  font-weight: 600;
}

.unseen {
  color: var(--text-3);
}

.down td {
  background: var(--surface-2);
  color: var(--text-3);
  font-style: italic;
}

.down .state {
  color: var(--text-2);
  font-weight: 400;
}

.down .different {
  box-shadow: inset 2px 0 0 var(--line-strong);
}

.nothing {
  position: sticky;
  left: 0;
  padding: var(--space-3);
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
