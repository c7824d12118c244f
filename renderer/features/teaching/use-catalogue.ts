/** Everything ready-made that a user can open. *Learn* and *Find* both list it. */
import { onMounted, shallowRef } from 'vue';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { useComparison } from '#renderer/features/experiments/store.ts';
import { useBridge } from '#renderer/run/bridge.ts';
import { useFiles } from '#renderer/stores/files.ts';
import { newPracticeSeed, useLesson } from './lesson.ts';
import { useRun } from '#renderer/stores/run.ts';

export type CatalogueKind = 'lesson' | 'challenge' | 'practice' | 'story' | 'comparison';

export interface CatalogueEntry {
  readonly name: string;
  readonly kind: CatalogueKind;
  /** The heading that it is listed under. */
  readonly group: string;
  readonly title: string;
  /** Further text for a search. */
  readonly about: string;
  /** The number of a lesson's steps. */
  readonly steps?: number | undefined;
  /** Resolves to whether the entry opened. */
  open(): Promise<boolean>;
}

/** The entries are `null` until they have loaded. */
export function useCatalogue() {
  const bridge = useBridge();
  const comparison = useComparison();
  const files = useFiles();
  const lesson = useLesson();
  const run = useRun();
  const entries = shallowRef<readonly CatalogueEntry[] | null>(null);

  onMounted(async () => {
    const [exercises, practised, stories, comparisons] = await Promise.all([
      run.withErrorToast('List the lessons', bridge.request('learn:list', undefined)),
      run.withErrorToast('List the practice sets', bridge.request('practice:list', undefined)),
      files.library(),
      comparison.stories(),
    ]);
    entries.value = [
      ...(exercises.ok ? exercises.value : []).map((one): CatalogueEntry => ({
        ...one,
        title: one.kind === 'lesson' ? `${capital(one.name.replace('-', ' '))}: ${one.title}` : one.title,
        about: `learn ${protocolNamed(one.protocol).title} ${one.description}`,
        open: () => lesson.open(one.name),
      })),
      ...(practised.ok ? practised.value : []).map((name): CatalogueEntry => ({
        name,
        kind: 'practice',
        group: 'Practice',
        title: `Practise ${protocolNamed(name).title}`,
        about: 'learn exam questions',
        open: () => lesson.practise(name, newPracticeSeed()),
      })),
      ...stories.map((one): CatalogueEntry => ({
        ...one,
        kind: 'story',
        group: `Stories: ${one.group}`,
        about: one.description,
        open: () => files.openFromLibrary(one),
      })),
      ...comparisons.map((one): CatalogueEntry => ({
        ...one,
        kind: 'comparison',
        group: one.isExperiment ? 'Experiments' : 'Comparisons',
        open: () => comparison.beginStory(one.name),
      })),
    ];
  });

  return entries;
}
