<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue';
import UiDialog from '../../components/UiDialog.vue';
import { CONTENTS, renderPage } from './pages.ts';
import { hostHas } from '../../lib/host.ts';
import { scrollToShow } from '../../lib/embedded.ts';

const props = defineProps<{ first?: string | undefined }>();
const emit = defineEmits<{ close: [] }>();

const article = useTemplateRef<HTMLElement>('article');
const visited = ref([props.first ?? CONTENTS]);
const place = computed(() => visited.value.at(-1)!.split('#'));
const html = computed(() => renderPage(place.value[0]!));

const description = hostHas('threads')
  ? undefined
  : 'It describes the desktop app, with its threads and disks. The guide “Live pages” lists what this page lacks.';

function follow(event: MouseEvent): void {
  const href = (event.target as Element).closest('a')?.getAttribute('href');
  event.preventDefault();
  if (href) visited.value.push(href.slice(1));
}

watch(
  place,
  ([, anchor]) => {
    article.value?.focus();
    scrollToShow(article.value?.querySelector(anchor === undefined ? '*' : `[data-anchor="${anchor}"]`), 'start');
  },
  { flush: 'post' },
);
</script>

<template>
  <UiDialog title="Manual" :description="description" width="820px" @close="emit('close')">
    <!-- The markup comes from the bundled manual alone. -->
    <article ref="article" class="manual selectable" tabindex="0" @click="follow" v-html="html" />
    <template #buttons>
      <button type="button" class="button" :disabled="visited.length === 1" @click="visited.pop()">Back</button>
      <button type="button" class="button" @click="visited.push(CONTENTS)">Contents</button>
      <button type="button" class="button" @click="emit('close')">Close</button>
    </template>
  </UiDialog>
</template>

<style>
.manual {
  height: max(200px, 100vh - 190px);
  outline: none;
  font-size: var(--size-frame);
  line-height: 1.55;
  overflow: auto;

  > * {
    margin: 0 0 var(--space-3);
  }

  h3 {
    font-size: var(--size-xl);
    font-weight: 650;
  }

  :is(h4, h5, h6) {
    margin-top: var(--space-5);
    font-size: var(--size-l);
  }

  :is(ul, ol) {
    padding-left: var(--space-5);
    list-style: revert;
  }

  a {
    color: inherit;
  }

  code {
    font: 0.92em var(--font-mono);
  }

  pre {
    padding: var(--space-2) var(--space-3);
    background: var(--sunken);
    white-space: pre-wrap;
  }

  :is(th, td) {
    padding: var(--space-1) var(--space-2);
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
}
</style>
