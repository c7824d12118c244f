import { computed } from 'vue';
import { capital } from '#util/format.ts';
import type { PaletteEntry } from '#renderer/dialogs/palette-entry.ts';
import { useCatalogue } from './use-catalogue.ts';

/** The catalogue, as *Find* lists it. */
export function useFindEntries() {
  const catalogue = useCatalogue();
  return computed(() =>
    (catalogue.value ?? []).map(({ name, kind, group, title, about, open }): PaletteEntry => ({
      id: `${kind} ${name}`,
      title,
      // “Story” is also a panel, which a search for that word should find.
      kind: kind === 'story' ? 'Scenario' : capital(kind),
      ...((kind === 'lesson' || kind === 'challenge') && { name: name.replaceAll('-', ' ') }),
      about: `${group} ${name} ${about}`,
      perform: open,
    })),
  );
}
