/** The text in the editor of steps, while the user has not played it. */
import { VOTERS_FIELD } from '#protocols/roles.ts';
import { alignLines, commonStart } from '#util/align.ts';

/** Whether a text is a whole scenario, as YAML or JSON. A trace may have colons too, as in `P2: learns`. */
export function isScenarioText(text: string): boolean {
  return /^[ \t{]*["']?(?:synod|protocol|nodes|names)["']?[ \t]*:/im.test(text);
}

const CLUSTER_LINE = new RegExp(`^\\s*(names|protocol|nodes|clients|config|${VOTERS_FIELD})\\s*:`);

/**
 * Splits plain steps from the lines that describe their cluster, such as `names: [A, B]`. Both parts keep their line
 * numbers. Returns `null` for steps alone, and for a whole scenario.
 */
export function splitCluster(text: string): { readonly cluster: string; readonly steps: string } | null {
  const rows = text.split('\n');
  if (!isScenarioText(text) || /(^|[{,])\s*["']?(synod|title|trace|commands)["']?\s*:/im.test(text)) return null;
  const cluster = rows.map((row) => (CLUSTER_LINE.test(row) ? row.trim() : '')).join('\n');
  const steps = rows.map((row) => (CLUSTER_LINE.test(row) ? '' : row)).join('\n');
  return isScenarioText(steps) ? null : { cluster, steps };
}

export function withPasted(draft: string, pasted: string): string {
  return `${draft}${draft === '' || draft.endsWith('\n') ? '' : '\n'}${pasted}\n`;
}

/**
 * Applies to a draft what has happened to the run's text meanwhile, by a click or an undo. Lines that the user has
 * typed or changed stay.
 */
export function rebasedDraft(draft: string, before: string, after: string): string {
  if (draft === before) return after;
  if (before === after) return draft;
  const rowsOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
  const [own, old, next] = [rowsOf(draft), rowsOf(before), rowsOf(after)];
  const start = commonStart(old, next);
  const end = commonStart(old.slice(start).reverse(), next.slice(start).reverse());
  const found = alignLines(old, own).slice(0, old.length - end);
  const outdated = new Set(found.filter((to, at) => at >= start && to !== null && own[to] === old[at]));
  const place = Math.max(-1, ...found.map((to) => to ?? -1)) + 1;
  const above = own.slice(0, place).filter((_, at) => !outdated.has(at));
  const rows = [...above, ...next.slice(start, next.length - end), ...own.slice(place)];
  return rows.join('\n') + (draft.endsWith('\n') ? '\n' : '');
}
