import { GraduationCap, LibraryBig } from '@lucide/vue';
import type { FeatureAction } from '#renderer/lib/feature.ts';
import { hostHas } from '#renderer/lib/host.ts';

export const learnActions: readonly FeatureAction[] = [
  {
    id: 'learn',
    after: 'compare-protocols',
    group: 'Run',
    title: 'Learn…',
    meaning: 'Opens the catalogue of lessons, challenges, practice sets, stories and comparisons.',
    icon: GraduationCap,
    perform: ({ ui }) => ui.open({ name: 'learn' }),
  },
  {
    id: 'library',
    after: 'experiment',
    group: 'Run',
    title: 'Library…',
    meaning: 'Opens the list of ready-made scenarios. Each one teaches one idea.',
    icon: LibraryBig,
    ...(hostHas('browser-keys') && { chords: ['Mod+L'] }),
    perform: ({ ui }) => ui.open({ name: 'learn', first: 'story' }),
  },
];
