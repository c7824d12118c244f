/** Decides which line each step of one node belongs to. */
import type { LogRow } from '#view/text/log.ts';
import type { Recall } from '#protocols/kit/face/narrator.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { LineKind, LogLine } from './line.ts';
import type { FullNarrator } from './narrators.ts';
import { readLoggedStep, type ReadStep } from './read-step.ts';

/** A longer stretch of gossip, or a longer count, gets another line, so that each can be unfolded. */
const GOSSIP_EVENTS_MAX = 200;
const COUNTED_MAX = 64;
/** How many topics and saves are remembered. A reply to an older topic gets a line of its own. */
const REMEMBERED_MAX = 256;
/** Requests by which an act or a step By hand reaches the nodes. It has a line of its own. */
export const RELAYED: readonly string[] = ['configure', 'resume', 'prompt'];

export const UNKNOWN: Recall = { role: '' };

type AddLine = (kind: LineKind, rows: LogRow[], before?: Recall, after?: Recall) => LogLine;

export class NodeLines {
  /** The line that has the node's latest step. */
  latest: LogLine | null = null;
  readonly #protocol: AnyProtocol;
  readonly #narrator: FullNarrator;
  readonly #node: NodeId;
  readonly #add: AddLine;
  #known = UNKNOWN;
  #gossip: LogLine | null = null;
  /** The line of each topic: none before the first reply, then a count, and then the step that settled it. */
  readonly #topics = new Map<string, LogLine | null>();
  /** The line that ended all topics with a beginning. */
  readonly #ended = new Map<string, LogLine>();
  /** The lines of the latest saves, and of those that a shared sync has yet to complete, oldest first. */
  readonly #saves: LogLine[] = [];
  #syncing: LogLine[] = [];
  /** The peers whose connection broke, and from which nothing has arrived since. */
  readonly #silent = new Set<NodeId>();

  constructor(protocol: AnyProtocol, narrator: FullNarrator, node: NodeId, add: AddLine) {
    this.#protocol = protocol;
    this.#narrator = narrator;
    this.#node = node;
    this.#add = add;
  }

  /** @param rows a step's input and its effects */
  take(rows: LogRow[]): LogLine {
    const { event } = rows[0]!;
    if (event.type === 'start') this.forget();
    const step = readLoggedStep(this.#protocol, this.#node, rows);
    const line =
      event.type === 'synced' || event.type === 'syncing' ? this.#synced(rows, step) : this.#place(rows, step);
    for (const row of rows) if (row.event.type === 'save') this.#saves.push(line);
    if (this.#saves.length > 2 * REMEMBERED_MAX) this.#saves.splice(0, REMEMBERED_MAX);
    return (this.latest = line);
  }

  /** Drops what a crash or a gap in the events has made useless. */
  forget(): void {
    this.#topics.clear();
    this.#ended.clear();
    this.#silent.clear();
    this.#saves.length = 0;
    this.#syncing = [];
    this.#known = UNKNOWN;
    this.#gossip = null;
  }

  /** Adds events that tell nothing to the node's current gossip. */
  fold(rows: LogRow[]): LogLine {
    const open = this.#gossip;
    if (open === null || open.isSealed || open.rows.length >= GOSSIP_EVENTS_MAX)
      return (this.#gossip = this.#add('gossip', rows, this.#known, this.#known));
    open.rows.push(...rows);
    return open;
  }

  #place(rows: LogRow[], step: ReadStep): LogLine {
    const narrator = this.#narrator;
    const before = this.#known;
    const after = (this.#known = narrator.recall(step, before));
    const { input } = step;
    // TCP keeps trying to connect, and each failure is another break.
    const isBrokenAgain = input.type === 'broken' && this.#silent.has(input.peer);
    if (input.type === 'broken') this.#silent.add(input.peer);
    else if (input.type === 'message') this.#silent.delete(input.from);
    if (input.type === 'request' && RELAYED.includes(input.request.type) && !this.#acts({ ...step, replies: [] }))
      return this.fold(rows);
    const acts =
      this.#acts(step) || (narrator.slotOf === undefined && before.role !== '' && after.role !== before.role);
    if (!acts) {
      if (input.type === 'timer' || input.type === 'other' || isBrokenAgain) return this.fold(rows);
      if (input.type === 'message' && narrator.isGossip(input.message, input)) return this.fold(rows);
      const topic = input.type === 'message' ? (narrator.topicOf?.(input.message, before) ?? null) : null;
      if (topic !== null) return this.#count(topic, rows, before);
    }
    return this.#tell(rows, step, before, after);
  }

  #acts({ saved, effects, replies, sent, input }: ReadStep): boolean {
    return (
      saved.length > 0 ||
      replies.length > 0 ||
      effects.some(({ type }) => type !== 'cancelTimer') ||
      sent.some(({ message }) => !this.#narrator.isGossip(message, input))
    );
  }

  #count(topic: string, rows: LogRow[], before: Recall): LogLine {
    const earlier = current(this.#topics.has(topic) ? this.#topics.get(topic) : this.#enderOf(topic));
    if (earlier?.kind === 'step') {
      earlier.later.push(...rows);
      return earlier;
    }
    // A count stands at its latest reply, so that it never tells what the node did not know yet.
    const line = this.#begin('count', rows, before, this.#known);
    if (earlier !== null && earlier.rows.length < COUNTED_MAX) merge(earlier, line);
    remember(this.#topics, topic, line);
    return line;
  }

  #enderOf(topic: string): LogLine | undefined {
    for (let end = topic.indexOf(' ') + 1; end > 0; end = topic.indexOf(' ', end) + 1) {
      const line = this.#ended.get(topic.slice(0, end));
      if (line !== undefined) return line;
    }
    return undefined;
  }

  #tell(rows: LogRow[], step: ReadStep, before: Recall, after: Recall, waited?: LogLine): LogLine {
    const [narrator, topics] = [this.#narrator, this.#topics];
    const line = this.#begin('step', rows, before, after);
    if (waited !== undefined) merge(waited, line);
    const countOf = (topic: string) => (current(topics.get(topic))?.kind === 'count' ? topics.get(topic)! : null);
    const opened = (beginning: string) => [...topics.keys()].filter((topic) => topic.startsWith(beginning));
    const settled = (narrator.settles?.(step) ?? []).flatMap((one) =>
      one.endsWith(' ') ? opened(one).filter(countOf) : one,
    );
    // Each count is put before the others.
    for (const topic of settled.toReversed()) {
      if (countOf(topic) !== null) merge(countOf(topic)!, line);
      remember(topics, topic, line);
    }
    for (const beginning of narrator.ends?.(step) ?? []) {
      for (const topic of opened(beginning)) {
        if (countOf(topic) !== null) merge(countOf(topic)!, line, false);
        topics.delete(topic);
      }
      remember(this.#ended, beginning, line);
    }
    for (const { message } of step.sent) {
      const topic = narrator.opens?.(message) ?? null;
      if (topic !== null && countOf(topic) === null) remember(topics, topic, null);
    }
    return line;
  }

  /** The effects that waited for a slow disk belong to the step that saved. */
  #synced(rows: LogRow[], step: ReadStep): LogLine {
    const { event } = rows[0]!;
    if (event.type === 'syncing') this.#syncing = this.#saves.slice(-event.saves);
    const saver = current(event.type === 'syncing' ? this.#syncing[0] : (this.#syncing.shift() ?? this.#saves.at(-1)));
    if (saver?.kind !== 'step') return this.#place(rows, step);
    if (!this.#acts(step)) {
      saver.later.push(...rows);
      return saver;
    }
    // A leader sends its entries before its own disk has them, so what follows the sync is another step.
    if (saver.rows.some((row) => row.event.type === 'send')) return this.#place(rows, step);
    const whole = readLoggedStep(this.#protocol, this.#node, [...saver.rows, ...rows]);
    const after = this.#narrator.recall(whole, saver.before);
    if (saver === this.latest) this.#known = after;
    return this.#tell(rows, whole, saver.before, after, saver);
  }

  #begin(kind: LineKind, rows: LogRow[], before: Recall, after: Recall): LogLine {
    this.#gossip = null;
    return this.#add(kind, rows, before, after);
  }
}

/** Returns the line that has taken this one's place; `null` if it can take no more events. */
export function current(line: LogLine | null | undefined): LogLine | null {
  let found = line ?? null;
  while (found?.mergedInto) found = found.mergedInto;
  return found?.isSealed === false ? found : null;
}

function remember<Value>(map: Map<string, Value>, key: string, value: Value): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > REMEMBERED_MAX) map.delete(map.keys().next().value!);
}

function merge(earlier: LogLine, line: LogLine, isTold = true): void {
  (isTold ? line.rows : line.later).unshift(...earlier.rows);
  line.later.push(...earlier.later);
  earlier.mergedInto = line;
}
