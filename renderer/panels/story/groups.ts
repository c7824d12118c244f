/** What the story is made of. */
import type { NodeId } from '../../../src/contract/index.ts';

export interface StoryLine {
  /** The event that it tells of, and its virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  readonly text: string;
  /** Of a decision: one event can decide several. */
  readonly slot?: number;
}

export interface StoryGroup {
  readonly seq: number;
  readonly title: string;
  /** Who it is about; `null`: the cluster. */
  readonly node: NodeId | null;
  readonly tone: 'node' | 'fault' | 'chosen' | 'broken';
  readonly lines: readonly StoryLine[];
  /** Of a decision: what stands for it among others. */
  readonly brief?: string;
  /** Of a change of members: the slot from which on it holds. */
  readonly from?: number;
}

/** One that goes on. */
export interface OpenGroup extends StoryGroup {
  /** When it began, µs. */
  readonly at: number;
  title: string;
  from?: number;
  readonly lines: StoryLine[];
}

/** Lines remembered of a group, the latest. */
const LINES_MAX = 8;

export function addLine({ lines }: OpenGroup, line: StoryLine): void {
  lines.push(line);
  if (lines.length > LINES_MAX) lines.shift();
}

/** The least heights of a group without its lines, and of a line, px. */
const GROUP_HEIGHT = 41;
const LINE_HEIGHT = 23;

/** The latest groups, as many as are sure to fill so many px. */
export function latestFilling<Group extends StoryGroup>(groups: readonly Group[], height: number): readonly Group[] {
  let first = groups.length;
  for (let left = height; left > 0 && first > 0; ) left -= GROUP_HEIGHT + LINE_HEIGHT * groups[--first]!.lines.length;
  return groups.slice(first);
}
