/** Highlights the elements that a lesson step refers to, by setting `data-pointed`. */
import { onUnmounted, watch } from 'vue';
import { actorNamed } from '#protocols/kit/protocol.ts';

const selectors: Readonly<Record<string, string>> = {
  headline: '#stage .headline .now',
  islands: '#stage .caption[data-island]',
  legend: '#stage .legend',
  logs: '#lower-view > .rows, .compact #view-rows',
  timeline: '.window > .time',
};

/** Islands and panels can appear during a step, so the targets are looked up periodically. */
const REFRESH_MS = 300;

export function useLessonHighlight(targets: () => readonly string[]): void {
  let pointed: Element[] = [];

  function point(names: readonly string[]): void {
    const next = names.flatMap((name) => [...document.querySelectorAll(selectorOf(name))]);
    for (const element of [...pointed, ...next]) element.toggleAttribute('data-pointed', next.includes(element));
    pointed = next;
  }

  watch(targets, point, { immediate: true, flush: 'post' });
  const timer = setInterval(() => point(targets()), REFRESH_MS);
  onUnmounted(() => {
    clearInterval(timer);
    point([]);
  });
}

function selectorOf(name: string): string {
  const node = actorNamed(name);
  return node == null ? (selectors[name] ?? `[data-point="${name}"]`) : `#stage .node[data-node="${node}"] .disc`;
}
