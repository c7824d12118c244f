import type { Incident } from '../../../src/check/incident/incident.ts';
import { shortList } from '../../../src/kit/face/phrases.ts';
import { nameOf, type NodeId } from '../../../src/kit/protocol.ts';
import { namesOf } from '../../../src/view/model/why/reason.ts';
import { shownText } from '../../../src/view/model/withheld.ts';

/** One moment of the story. A later event gets an entry of its own, so that the story is always in order of time. */
export interface StoryEntry {
  /** The number of the described event. `at` is its virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  readonly title: string;
  /** More about the event or, for an open request, how far it has got. */
  readonly detail?: string | undefined;
  /** `null` for a cluster-wide entry. */
  readonly node: NodeId | null;
  readonly tone: 'node' | 'own' | 'fault' | 'chosen' | 'aborted' | 'broken' | 'evidence';
}

/** Merges neighbours that say the same of different nodes: `n1 and n2 crashed`. */
export function mergeAlike(entries: readonly StoryEntry[]): StoryEntry[] {
  const runs: { first: StoryEntry; predicate: string | null; nodes: NodeId[] }[] = [];
  for (const entry of entries) {
    const { node, title, detail } = entry;
    const predicate = node !== null && title.startsWith(`${nameOf(node)} `) ? title.replace(/^\S+ /, '') : null;
    const last = runs.at(-1);
    if (
      predicate !== null &&
      last?.predicate === predicate &&
      last.first.detail === detail &&
      !last.nodes.includes(node!)
    )
      last.nodes.push(node!);
    else runs.push({ first: entry, predicate, nodes: [node!] });
  }
  return runs.map(({ first, predicate, nodes }) => {
    if (nodes.length === 1) return first;
    const { detail = '' } = first;
    if (!/^(\w+ed|asks|follows|looks|gets)\b/.test(predicate!) || /\bits?\b/i.test(`${predicate} ${detail}`))
      return { ...first, detail: `${detail} The same applies to ${namesOf(nodes.slice(1))}.`.trim() };
    const who = shortList(nodes.sort((a, b) => a - b));
    return { ...first, node: null, title: `${who} ${predicate!.replace(/^(\w+)s\b/, '$1')}` };
  });
}

/** Adds a program's incident, and the events that led to it. */
export function withIncident(entries: readonly StoryEntry[], incident: Incident | null): readonly StoryEntry[] {
  if (incident === null) return entries;
  const steps = incident.steps.map((step): StoryEntry => ({ ...step, title: step.text, node: null, tone: 'evidence' }));
  const verdict: StoryEntry = { ...incident, title: incident.headline, node: null, tone: 'broken' };
  return [...entries, ...steps, verdict].sort((a, b) => a.at - b.at || a.seq - b.seq);
}

/** Leaves out the decisions and violations, and the remarks on what is unsafe or stale. */
export function withoutVerdicts(entries: readonly StoryEntry[]): readonly StoryEntry[] {
  return entries
    .filter(({ tone }) => tone !== 'chosen' && tone !== 'aborted' && tone !== 'broken')
    .map((entry) => ({
      ...entry,
      title: shownText(entry.title, true),
      detail: entry.detail && shownText(` ${entry.detail}`, true).trim(),
    }));
}
