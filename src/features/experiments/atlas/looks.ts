import { countOf, mainClass, type AtlasCell } from './atlas.ts';
import { outcomeClasses, type OutcomeClassName } from './classes.ts';

export const classInks: { readonly [name in OutcomeClassName]: { readonly fill: string; readonly text: string } } = {
  keeps: { fill: '--ok', text: '--on-node' },
  recovers: { fill: '--ok-soft', text: '--text' },
  unstable: { fill: '--warn-soft', text: '--text' },
  livelock: { fill: '--danger-soft', text: '--text' },
  deadlock: { fill: '--danger', text: '--on-node' },
  healing: { fill: '--sunken', text: '--text' },
  never: { fill: '--text', text: '--on-node' },
};

export const atlasSections = [
  { capable: 'another', title: 'The leader has lost the majority; another server reaches one' },
  { capable: 'nobody', title: 'No majority anywhere' },
  { capable: 'leader', title: 'The leader still reaches a majority' },
] as const;

/** Summarises a cell: the number of runs per outcome, and the median and maximum recovery time. */
export function outcomesText(cell: AtlasCell): string {
  const parts = outcomeClasses
    .filter(({ letter }) => countOf(cell.outcomes, letter) > 0)
    .map(({ letter, title }) => `${countOf(cell.outcomes, letter)} × ${title}`);
  const after = cell.after === null ? '' : `; recovered after ${cell.after} election timeouts, at most ${cell.slowest}`;
  return `${parts.join(', ')}${after}`;
}

export function rarerClasses(cell: AtlasCell) {
  const main = mainClass(cell);
  return outcomeClasses.filter((one) => one !== main && countOf(cell.outcomes, one.letter) > 0);
}
