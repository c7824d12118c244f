<script setup lang="ts">
/** Each server's database as a table row, highlighting differences from the most advanced server. */
import { computed, shallowRef, watch } from 'vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { plural } from '#util/plural.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { tablesOf, type ReplicaStatus, type DatabaseTables } from './tables.ts';

const run = useRun();
const selection = useSelection();

const NO_TABLES: DatabaseTables = { servers: [], counters: [], keys: [], hidden: 0 };
const tables = shallowRef<DatabaseTables>(NO_TABLES);
/** JSON of the previous tables. Most frames change nothing, so comparing avoids a re-render. */
let previousJson = '';
watch(
  [() => run.worldVersion, () => run.withholds],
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
/** The next ID and the data come first, so that they are in sight in a narrow panel. */
const columns = computed(() => tables.value.counters.toSpliced(1, 0, ...tables.value.keys));
const agreement = computed(() => {
  const { servers, counters } = tables.value;
  const running = servers.flatMap(({ node, up }, i) => (up ? [{ node, ...counters[0]!.cells[i]! }] : []));
  const next = running.find(({ state }) => state === 'same')?.text;
  if (next === undefined) return '';
  const others = running.filter(({ state }) => state !== 'same').map(({ node }) => node);
  if (others.length > 0) return `The next transaction ID is ${next}, except on ${nodeList(others)}.`;
  return `All ${running.length < servers.length ? 'running servers ' : ''}agree that the next transaction ID is ${next}.`;
});
const keysNote = computed(() => {
  const { keys, hidden } = tables.value;
  if (keys.length === 0) return 'No key has a value yet. Put one, or commit a transaction.';
  const generated = keys.flatMap(({ cells }) => cells.map(({ text }) => /^(c\d+)-(\d+)$/.exec(text))).find(Boolean);
  const [value, client, number] = generated ?? [];
  return [
    value ? `Clients make up keys and values: ${value} is write number ${number} of client ${client}.` : '',
    hidden > 0 ? `Not shown: ${plural(hidden, 'key')} written earlier.` : '',
  ].join(' ');
});
/** The cell whose tooltip is spelled out below the table, since a finger cannot hover. */
const picked = shallowRef<{ label: string; row: number } | null>(null);
const pickedCell = computed(
  () => columns.value.find(({ label }) => label === picked.value?.label)?.cells[picked.value!.row],
);

function stateText({ up, seen, lag, memberStatus, leads, deposed }: ReplicaStatus): string {
  if (!seen) return 'not started';
  if (!up) return 'down, as on its disk';
  const parts = [
    leads && 'leads',
    deposed && 'deposed leader',
    memberStatus !== 'member' && memberStatus,
    lag > 0 && `${plural(lag, 'entry')} behind`,
  ];
  return parts.filter(Boolean).join(', ') || 'up to date';
}
</script>

<template>
  <div class="flex-column small-text">
    <section class="scroll inset-focus" tabindex="0" aria-label="Servers’ copies">
      <p>Each row is one server’s copy of the data. <b class="fact semibold">{{ agreement }}</b></p>
      <table>
        <thead>
          <tr>
            <th scope="col">Server</th>
            <th v-for="{ label } in columns" :key="label" scope="col">{{ label }}</th>
            <th scope="col">Log&nbsp;entries applied</th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="(server, row) in tables.servers"
            :key="server.node"
            :class="{ down: !server.up, late: server.up && server.seen && server.late }"
          >
            <th scope="row">
              <button
                type="button"
                class="bare-button hover-tint"
                :aria-pressed="selection.node === server.node"
                @click="selection.selectNode(server.node)"
              >
                <b>{{ nameOf(server.node) }}</b>
                <span class="state">{{ stateText(server) }}</span>
              </button>
            </th>
            <td
              v-for="{ label, cells } in columns"
              :key="label"
              :class="cells[row]!.state"
              :title="cells[row]!.title"
              @click="picked = cells[row] === pickedCell ? null : { label, row }"
            >
              {{ cells[row]!.text }}
            </td>
            <td :class="{ different: server.seen && server.lag > 0 }">{{ server.seen ? server.applied : '' }}</td>
          </tr>
        </tbody>
      </table>
      <p class="muted-text">{{ keysNote }}</p>
    </section>
    <p v-if="pickedCell" class="detail wrap-anywhere" role="status">{{ pickedCell.title }}</p>
  </div>
</template>

<style scoped>
.scroll {
  flex: 1;
  contain: strict;
  overflow: auto;
}

p {
  position: sticky;
  left: 0;
  padding: 1px var(--space-3);
}

table {
  width: min-content;
  border-spacing: 0;
}

th,
td {
  padding: 0 6px;
  border-bottom: 1px solid var(--line);
  background: var(--surface);
  font-weight: 400;
  text-align: left;
}

thead {
  position: sticky;
  z-index: 1;
  top: 0;
  color: var(--text-2);
  line-height: 15px;
  vertical-align: bottom;
}

tbody {
  white-space: nowrap;
}

th:first-child {
  position: sticky;
  left: 0;
  padding-left: var(--space-3);
}

/* Wide enough for the usual states, so that the columns do not shift as a server falls behind. */
button {
  display: flex;
  align-items: center;
  gap: 6px;
  min-width: 120px;
  height: 24px;
  padding: 0;
  font: inherit;
}

.detail,
.different,
[aria-pressed='true'] {
  background: var(--sunken);
}

.state,
.unseen,
.down td {
  color: var(--text-2);
}

.down td {
  font-style: italic;
}

/* A server that should have caught up by now. */
.late :is(.state, .different) {
  background: var(--warn-soft);
  color: var(--warn);
  font-weight: 600;
}
</style>
