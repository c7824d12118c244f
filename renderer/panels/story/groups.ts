import type { Incident, NodeId } from '../../../src/contract/index.ts';
import { shownText } from '../../../src/view/model/withheld.ts';

export interface StoryLine {
  /** The number of the described event. `at` is its virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  readonly text: string;
  /** Set for a decision, because one event can decide several slots. */
  readonly slot?: number;
}

export interface StoryGroup {
  /** The number of the group's first event. `at` is its virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  readonly title: string;
  /** `null` for a cluster-wide group. */
  readonly node: NodeId | null;
  readonly tone: 'node' | 'fault' | 'chosen' | 'broken';
  readonly lines: readonly StoryLine[];
  /** The index of the line before which lines were omitted. */
  readonly gap?: number;
  /** For a membership change, the first slot to which it applies. */
  readonly from?: number;
}

export interface OpenGroup extends StoryGroup {
  title: string;
  /** The violation that the group reports. */
  violation?: { readonly check: string; readonly slot: number };
  gap?: number;
  from?: number;
  readonly lines: StoryLine[];
}

/** A group keeps at most this many lines: the first and the latest ones. */
const LINES_MAX = 8;

export function addLine(group: OpenGroup, line: StoryLine): void {
  if (group.lines.push(line) <= LINES_MAX) return;
  group.gap = 1;
  group.lines.splice(group.gap, 1);
}

/** Whether the title describes an event that has no line, and so must be clickable itself. */
export function hasClickableTitle({ seq, tone, lines }: StoryGroup): boolean {
  return tone !== 'chosen' && lines[0]?.seq !== seq;
}

/** The minimum heights of a group without lines, and of one line, px. */
const GROUP_HEIGHT = 41;
const LINE_HEIGHT = 23;

/** Returns enough of the latest groups to fill `height` px. */
export function latestGroupsToFill<Group extends StoryGroup>(
  groups: readonly Group[],
  height: number,
): readonly Group[] {
  let first = groups.length;
  for (let left = height; left > 0 && first > 0;) left -= GROUP_HEIGHT + LINE_HEIGHT * groups[--first]!.lines.length;
  return groups.slice(first);
}

/** Inserts a program's incident, with the events that led to it, after the groups that precede its last step. */
export function withIncident(groups: readonly StoryGroup[], incident: Incident | null): readonly StoryGroup[] {
  if (incident === null) return groups;
  const { seq, at, headline: title, steps: lines } = incident;
  const index = groups.findLastIndex((group) => group.seq <= lines.at(-1)!.seq) + 1;
  return groups.toSpliced(index, 0, { seq, at, title, node: null, tone: 'broken', lines });
}

/** Leaves out the decisions and violations, and the remarks on what is unsafe or stale. */
export function withoutVerdicts(groups: readonly StoryGroup[]): readonly StoryGroup[] {
  const plain = (text: string): string => shownText(text, true);
  return groups
    .filter(({ tone }) => tone !== 'chosen' && tone !== 'broken')
    .map((group) => ({
      ...group,
      title: plain(group.title),
      lines: group.lines.map((line) => ({ ...line, text: plain(line.text) })),
    }));
}
