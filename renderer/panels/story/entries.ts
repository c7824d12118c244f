import type { Incident } from '#cluster/checks/incident/incident.ts';
import type { Claim } from '#protocols/kit/face/claim.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { namesOf } from '#view/model/why/reason.ts';
import { shownText } from '#view/model/withheld.ts';
import type { RunPlace } from '#cluster/setup/run.ts';

/** One moment of the story. A later event gets an entry of its own, so that the story is always in order of time. */
export interface StoryEntry {
  /** The number of the described event. `at` is its virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  /** The first and the last event, if the entry stands for several. */
  readonly span?: readonly [from: RunPlace, until: RunPlace];
  readonly title: string;
  /** More about the event or, for an open request, how far it has got. */
  readonly detail?: string | undefined;
  /** Whether `detail` says what is or is not chosen. */
  readonly isVerdict?: boolean;
  readonly claims?: readonly Claim[] | undefined;
  /** A request of the user that only a repetition can get chosen: the `seq` of its event, and its value. */
  readonly again?: { readonly seq: number; readonly value: string } | undefined;
  /** A node of the island, if the entry is about attempts: ranks or campaigns, begun or given up. */
  readonly attemptOf?: NodeId;
  /** `null` for a cluster-wide entry. */
  readonly node: NodeId | null;
  readonly tone: 'node' | 'own' | 'fault' | 'chosen' | 'aborted' | 'broken' | 'evidence';
}

/** Merges neighbours that say the same of different nodes of one island: `n1 and n2 follow n3`. */
export function mergeAlike(entries: readonly StoryEntry[], islandOf: (entry: StoryEntry) => string): StoryEntry[] {
  const runs: { first: StoryEntry; predicate: string | null; nodes: NodeId[]; until: RunPlace }[] = [];
  for (const entry of entries) {
    const { node, title, detail } = entry;
    const predicate = node !== null && title.startsWith(`${nameOf(node)} `) ? title.replace(/^\S+ /, '') : null;
    const last = runs.at(-1);
    if (
      predicate !== null &&
      last?.predicate === predicate &&
      last.first.detail === detail &&
      entry.claims === undefined &&
      islandOf(last.first) === islandOf(entry) &&
      !last.nodes.includes(node!)
    ) {
      last.nodes.push(node!);
      last.until = entry;
    } else runs.push({ first: entry, predicate, nodes: [node!], until: entry });
  }
  return runs.map(({ first: entry, predicate, nodes, until }) => {
    if (nodes.length === 1) return entry;
    const first: StoryEntry = { ...entry, span: [entry, until] };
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
      detail: entry.isVerdict ? undefined : entry.detail && shownText(` ${entry.detail}`, true).trim(),
      again: undefined,
    }));
}
