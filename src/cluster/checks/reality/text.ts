import { FIGURES, figureText } from './table.ts';
import type { Reality } from './verdict.ts';
import { plural } from '#util/plural.ts';
import { capital } from '#util/format.ts';

const NAMED_MAX = 5;

export const STATUS_TEXTS = { measured: 'measured', unmeasured: 'not measured', differs: 'known difference' } as const;

/** Returns the verdict in two or three words. */
export function statusText({ status, cases: [first] }: Reality): string {
  return first === undefined ? STATUS_TEXTS[status] : `${FIGURES[first.figure].label} measured`;
}

/** Returns the verdict as clauses in lower case, the gravest first. */
export function realityLines({ system, unmeasured, differences, unimitated, cases, interpolated }: Reality): string[] {
  const lines = differences.map(
    (text) => `known difference: ${text}${unimitated?.includes(text) ? '; no figures are given from then on' : ''}`,
  );
  if (unmeasured.length > 0) {
    const more = unmeasured.length > NAMED_MAX ? [`and ${unmeasured.length - NAMED_MAX} more`] : [];
    lines.push(`not compared with a real ${system}: ${[...unmeasured.slice(0, NAMED_MAX), ...more].join('; ')}`);
  }
  if (cases.length === 0) return lines;
  const between = interpolated ? ', with shorter and longer faults than this one' : '';
  const versions = [...new Set(cases.map(({ version }) => version))].join(' and ');
  const figures = [...new Set(cases.map(({ figure }) => figure))].map((figure) => {
    const own = cases.filter((one) => one.figure === figure).sort((a, b) => errorOf(a) - errorOf(b));
    const range = [...new Set([own[0]!, own.at(-1)!].map(errorText))].join(' to ');
    return `${FIGURES[figure].label} (error ${range} in ${plural(own.length, 'case')})`;
  });
  return [`compared with a real ${system} ${versions}: only ${figures.join(' and ')}${between}`];
}

export function realitySentences(reality: Reality): string[] {
  return realityLines(reality).map((line) => `${capital(line)}.`);
}

/** Returns the sentences about one of several clusters. */
export function realityNotes(title: string, reality: Reality | undefined): string[] {
  if (reality === undefined) return [];
  return title === reality.system
    ? realitySentences(reality)
    : realityLines(reality).map((line) => `${title}: ${line}.`);
}

type Figures = Reality['cases'][number];

const errorOf = ({ real, predicted }: Figures): number => (real === predicted ? 0 : predicted / real - 1);

function errorText(one: Figures): string {
  if (one.real === 0 && one.predicted !== 0) return `+${figureText(one.predicted)}`;
  const percent = Math.round(100 * errorOf(one));
  return `${percent > 0 ? '+' : percent < 0 ? '−' : ''}${Math.abs(percent)} %`;
}
