/** Merges the same activity of several nodes into one line, and folds a node's tries into its latest. */
import type { World } from '#cluster/world/world.ts';
import type { Activity, Word } from '#protocols/kit/face/activity.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { latencyText } from '#util/format.ts';
import type { BriefLine, Telling } from './brief-line.ts';
import type { LogLine } from './line.ts';

export interface ToldActivity extends Activity {
  /** Equal for activities that may share a line. */
  readonly key: string;
  /** Adds to the activity's words, or replaces them. */
  readonly revise?: (world: World) => Partial<Telling>;
}

interface OpenLine extends BriefLine {
  readonly position: number;
  isFolded: boolean;
}

interface Try {
  readonly lines: OpenLine[];
  /** Its number among the node's tries in the slot; 0 if the first is not at hand. */
  readonly ordinal: number;
  /** The tries in a row that have got nowhere, and how many of them its line stands for. */
  readonly streak: number;
  readonly count: number;
  /** Whether earlier tries of the streak may be older than the lines at hand. */
  readonly isPartial: boolean;
  isRefused: boolean;
  /** It has got somewhere, or an act has followed it. */
  isKept: boolean;
}

/** A late step gets a line of its own once this many have followed that of the others, which may be out of sight. */
const JOINS_WITHIN = 16;
/** A shared line has the time of its first step. If the last comes later than this, it says so. */
const SPREAD_US = 1_000_000;
const DUEL_TRIES_KEPT = 3;
const FOLDED_STEPS_MAX = 8;

const placeOf = ({ slot = 0 }: Activity, node: NodeId): string => `${slot} ${node}`;

function ordinalText(number: number): string {
  const isTeen = Math.floor(number / 10) % 10 === 1;
  return `${number}${(!isTeen && ['', 'st', 'nd', 'rd'][number % 10]) || 'th'}`;
}

export class MergedActivities {
  readonly #lines: OpenLine[] = [];
  /** The latest line of each activity. */
  readonly #open = new Map<string, OpenLine>();
  /** By node and slot: the position of its latest line, and its latest try. */
  readonly #positions = new Map<string, number>();
  readonly #tries = new Map<string, Try>();

  /** In a node's own log, its latest answer to the tries of each other node, and how many it stands for. */
  readonly #answers = new Map<string, { readonly line: OpenLine; readonly count: number }>();
  readonly #isOwnLog: boolean;

  /** The nodes and slots whose tries are known to have ended; `null` once that holds for all. */
  #ended: Set<string> | null;

  /** @param isWhole whether the lines begin where the run or a period does */
  constructor(isOwnLog: boolean, isWhole = true) {
    this.#isOwnLog = isOwnLog;
    this.#ended = isWhole ? null : new Set();
  }

  get lines(): BriefLine[] {
    return this.#lines.filter(({ isFolded }) => !isFolded);
  }

  /** Keeps later steps out of the lines so far, so that an act stands between what came before it and after. */
  close(): void {
    this.#ended = null;
    this.#open.clear();
    this.#answers.clear();
    for (const one of this.#tries.values()) one.isKept = true;
  }

  take(step: LogLine, activity: ToldActivity, index: number): void {
    const node = step.node!;
    const place = placeOf(activity, node);
    if (activity.endsTries) {
      this.#tries.delete(place);
      this.#ended?.add(place);
    }
    if (activity.isMinor && !this.#isOwnLog) return;
    if (activity.tries !== undefined) return this.#begin(step, activity, index, place);
    if (this.#isOwnLog && (activity.tryOf ?? node) !== node) return this.#answer(step, activity, index);
    if (activity.tryOf === undefined && !activity.isMinor) this.#answers.clear();
    const same = this.#open.get(activity.key);
    // Joining a line above the node's latest would tell its steps out of order.
    const earliest = Math.max(this.#positions.get(place) ?? 0, this.#lines.length - JOINS_WITHIN);
    const joins = same !== undefined && !same.isFolded && same.position >= earliest;
    const line = joins ? same : this.#add(step, activity, index, []);
    if (!line.nodes.includes(node)) line.nodes.splice(line.nodes.findLastIndex((one) => one < node) + 1, 0, node);
    if (line.steps.at(-1) !== step) line.steps.push(step);
    line.end = step.end;
    this.#open.set(activity.key, line);
    this.#positions.set(place, line.position);
    const own = this.#tries.get(placeOf(activity, activity.tryOf ?? node));
    if (own === undefined) return;
    if (activity.tryOf === undefined) own.isKept ||= !activity.isMinor;
    else if (!joins) own.lines.push(line);
    own.isRefused ||= activity.isSetback === true;
  }

  #begin(step: LogLine, activity: ToldActivity, index: number, place: string): void {
    const before = activity.tries === 'first' ? undefined : this.#tries.get(place);
    const streak = before?.isKept === false ? before.streak + 1 : 1;
    const folded = streak > (before?.isRefused ? DUEL_TRIES_KEPT : 1) ? before : undefined;
    const ordinal = activity.tries === 'first' ? 1 : before?.ordinal ? before.ordinal + 1 : 0;
    const count = (folded?.count ?? 0) + 1;
    const isPartial = before ? streak > 1 && before.isPartial : ordinal === 0 && this.#ended?.has(place) === false;
    const times = `(${count}${isPartial ? ' or more' : ''} tries)`;
    const tries = ordinal > 1 ? [`, its ${ordinalText(ordinal)} try`] : count > 1 ? [times] : [];
    const line = this.#add(step, activity, index, tries);
    for (const earlier of folded?.lines ?? []) earlier.isFolded = true;
    line.nodes.push(step.node!);
    line.steps.push(...(folded?.lines[0]!.steps.slice(-FOLDED_STEPS_MAX) ?? []), step);
    this.#positions.set(place, line.position);
    this.#tries.set(place, { lines: [line], ordinal, streak, count, isPartial, isRefused: false, isKept: false });
  }

  /** A node's own log lacks the tries of the others, so its answers to them fold by themselves. */
  #answer(step: LogLine, activity: ToldActivity, index: number): void {
    const key = JSON.stringify([activity.slot, activity.tryOf, activity.words[0]]);
    const before = this.#answers.get(key);
    const count = (before?.count ?? 0) + 1;
    const line = this.#add(step, activity, index, before ? [`(${ordinalText(count)} in a row)`] : []);
    if (before) before.line.isFolded = true;
    line.nodes.push(step.node!);
    line.steps.push(...(before?.line.steps.slice(-FOLDED_STEPS_MAX) ?? []), step);
    this.#answers.set(key, { line, count });
    this.#positions.set(placeOf(activity, step.node!), line.position);
  }

  #add({ seq, at, end }: LogLine, activity: ToldActivity, index: number, tries: readonly Word[]): OpenLine {
    const { slot, rank, role, revise } = activity;
    const words = (tries.length > 0 && activity.retried) || activity.words;
    const line: OpenLine = {
      key: `${seq} ${index}`,
      seq,
      at,
      end,
      tone: 'step',
      slot,
      rank,
      nodes: [],
      steps: [],
      position: this.#lines.length,
      isFolded: false,
      tell(world) {
        const times = line.steps.length / line.nodes.length;
        const repeats =
          tries.length === 0 && times > 1 ? [Number.isInteger(times) ? `(${times} times)` : '(repeatedly)'] : [];
        const spread = line.steps.at(-1)!.at - at;
        const late =
          tries.length === 0 && times === 1 && spread > SPREAD_US ? [`(the last after ${latencyText(spread)})`] : [];
        return { words: [...words, ...tries, ...repeats, ...late], role, ...revise?.(world) };
      },
    };
    this.#lines.push(line);
    return line;
  }
}
