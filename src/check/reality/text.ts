import { FIGURES, figureText } from './table.ts';
import type { Reality } from './verdict.ts';

const NAMED_MAX = 5;

export const STATUS_TEXTS = { measured: 'measured', unmeasured: 'not measured', differs: 'known difference' } as const;

/** Returns the verdict as clauses in lower case, the gravest first. */
export function realityLines({ system, unmeasured, differences, cases }: Reality): string[] {
  const lines = differences.map((text) => `known difference: ${text}`);
  if (unmeasured.length > 0) {
    const more = unmeasured.length > NAMED_MAX ? [`and ${unmeasured.length - NAMED_MAX} more`] : [];
    lines.push(`not compared with a real ${system}: ${[...unmeasured.slice(0, NAMED_MAX), ...more].join('; ')}`);
  }
  if (cases.length === 0) return lines;
  const versions = [...new Set(cases.map(({ version }) => version))].join(' and ');
  const figures = [...new Set(cases.map(({ figure }) => figure))].map((figure) => {
    const own = cases.filter((one) => one.figure === figure).sort((a, b) => errorOf(b) - errorOf(a));
    const { label, unit } = FIGURES[figure];
    const which = own.length === 1 ? 'on the bench' : `in the worst of ${own.length} bench cases`;
    return `${label} (${which}, ${figureText(own[0]!.real)}${unit} real and ${figureText(own[0]!.predicted)}${unit} predicted)`;
  });
  return [`compared with a real ${system} ${versions}: only ${figures.join(' and ')}`];
}

export function realitySentences(reality: Reality): string[] {
  return realityLines(reality).map((line) => `${line[0]!.toUpperCase()}${line.slice(1)}.`);
}

/** Returns the sentences about one of several clusters. */
export function realityNotes(title: string, reality: Reality | undefined): string[] {
  if (reality === undefined) return [];
  return title === reality.system
    ? realitySentences(reality)
    : realityLines(reality).map((line) => `${title}: ${line}.`);
}

const errorOf = ({ real, predicted }: Reality['cases'][number]): number =>
  real === predicted ? 0 : Math.abs(predicted / real - 1);
