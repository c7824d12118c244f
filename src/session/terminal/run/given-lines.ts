/** Tells whether a run's given state is reachable, and how. */
import { givenReach } from '#cluster/setup/given.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { kitNamed } from '#protocols/kits.ts';
import { listEntry } from './trace-table.ts';

export interface GivenVerdict {
  readonly verdict: ReturnType<typeof givenReach>['type'];
  readonly why: string | null;
  /** A released field, so it keeps its sentences beside `trace`. */
  readonly history: readonly string[];
  readonly trace?: readonly string[];
}

export function givenVerdict(header: RunHeader): GivenVerdict {
  const found = givenReach(header, false);
  if (found.type !== 'reachable') return { verdict: found.type, why: found.why, history: [] };
  const played = kitNamed(header.protocol).hand?.phases && givenReach(header);
  const trace = played?.type === 'reachable' && { trace: played.history().steps };
  return { verdict: found.type, why: found.caveat?.() ?? null, history: found.history().steps, ...trace };
}

export function givenLines(header: RunHeader): string[] {
  const { verdict, why, history, trace } = givenVerdict(header);
  const way = trace === undefined ? 'this history leads to it' : 'from empty disks, this trace leads to it';
  const detail = why ?? (history.length === 0 ? 'every cluster starts like this' : way);
  const hasCaveat = verdict === 'reachable' && why !== null;
  return [
    `  given    ${verdict}${hasCaveat ? `, but ${detail}; ${way}` : `: ${detail}`}`,
    ...(trace?.map(listEntry) ?? history).map((step) => `           ${step}`),
  ];
}
