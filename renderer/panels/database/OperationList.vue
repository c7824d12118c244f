<script setup lang="ts">
/** Requests and their replies, newest first: the user's, or those of all clients. */
import { computed, ref } from 'vue';
import { valueMissedByRead } from '#protocols/log-service/stale-reads.ts';
import { useCauses } from '../../stores/causes.ts';
import { useRun } from '../../stores/run.ts';
import OperationRow from './OperationRow.vue';
import { isWaiting, operationsOf } from './operations.ts';
import { explainWait } from './waiting.ts';

const { mine } = defineProps<{ mine?: boolean }>();

const PAGE = 25;

const run = useRun();
const causes = useCauses();
const count = ref(PAGE);
const all = computed(() => (run.world === null ? [] : operationsOf(run.world)));
const listed = computed(() => all.value.filter((one) => one.mine || !mine));
</script>

<template>
  <section class="small-text" :aria-label="`${mine ? 'Your' : 'All'} requests, newest first`">
    <p v-if="listed.length === 0" class="muted-text">
      {{ mine ? 'Your requests' : 'The requests of all clients' }} and their replies appear here.
    </p>
    <ol :aria-live="mine ? 'polite' : 'off'">
      <OperationRow
        v-for="(asked, i) in listed.slice(0, count)"
        :key="asked.key"
        :class="{ latest: mine && i === 0 }"
        :asked="asked"
        :wait="isWaiting(asked) ? explainWait(run.world!, asked, causes.shown) : null"
        :missed="valueMissedByRead(asked, all)"
      />
    </ol>
    <button v-if="listed.length > count" type="button" class="button ghost" @click="count += PAGE">
      Show earlier requests
    </button>
  </section>
</template>
