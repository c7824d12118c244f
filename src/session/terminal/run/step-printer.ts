import type { LogRow } from '#view/text/log.ts';
import { afterEvent, placeText } from '#cluster/world/place.ts';
import type { World } from '#cluster/world/world.ts';
import { idOf, isClient, nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import { columnsOf } from '#util/graphemes.ts';
import { LineWriter, type LineContext } from '#view/model/node-log/line-text.ts';
import { eventsOf, standsAt, type LogLine } from '#view/model/node-log/line.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { withNames } from '#util/names.ts';
import { printableLine } from '#util/printable.ts';
import { slotWord } from '#view/model/words.ts';
import { momentText } from '#util/format.ts';
import { padEnd, wrap } from './wrap.ts';

/** Later events can join a line, so it is printed only after this long, virtual µs. A watched run waits less. */
const LAG_US = 60_000_000;
const WATCHED_LAG_US = 2_000_000;
const TIME_COLUMNS = 9;
const ROLE_COLUMNS_MIN = 9;

interface PrinterOptions {
  readonly json: boolean;
  readonly isWatched?: boolean;
  /** In a pipe, a step stays on one line, so that it can be searched. */
  readonly isTerminal?: boolean;
}

/** Prints the lines of all nodes' logs, as *Events* shows them. */
export class StepPrinter {
  readonly #world: World;
  readonly #protocol: AnyProtocol;
  readonly #periods: () => LineContext['periods'];
  readonly #lines: LogLines;
  readonly #writer: LineWriter;
  readonly #options: PrinterOptions;
  /** Every server that the run has had. */
  readonly #servers: Set<NodeId>;
  readonly #roleColumns: number;

  constructor(world: World, protocol: AnyProtocol, periods: () => LineContext['periods'], options: PrinterOptions) {
    this.#world = world;
    this.#protocol = protocol;
    this.#periods = periods;
    this.#lines = new LogLines(protocol);
    this.#writer = new LineWriter(protocol);
    this.#options = options;
    this.#servers = new Set(world.founders);
    this.#roleColumns = Math.max(ROLE_COLUMNS_MIN, ...Object.keys(faceOf(protocol).roles).map(({ length }) => length));
  }

  take(row: LogRow): void {
    this.#lines.take(row);
    if (row.event.type === 'start' && !isClient(row.event.node)) this.#servers.add(row.event.node);
  }

  /** Returns the text of the lines that are old enough, or at the end of all that are left. */
  flush(isEnd = false): string {
    const { at, nodes, names } = this.#world;
    const { json, isWatched } = this.#options;
    if (isEnd) this.#lines.endStep();
    const young = this.#lines.lines.find((line) => !isEnd && line.at > at - (isWatched ? WATCHED_LAG_US : LAG_US));
    const due = this.#lines
      .dropBefore(young?.seq ?? Infinity)
      .filter((line) => (json || line.kind !== 'gossip') && standsAt(line, Infinity));
    const periods = due.some(({ kind }) => kind === 'act') ? this.#periods() : [];
    const context = { servers: [...this.#servers], periods };
    const nameColumns = Math.max(...[...nodes.keys()].map((node) => columnsOf(nameOf(node))));
    const texts = json
      ? withNames(names, () => due.map((line) => this.#json(line, context)))
      : due.flatMap((line) => this.#print(line, context, nameColumns));
    return texts.map((text) => `${text}\n`).join('');
  }

  #json(line: LogLine, context: LineContext): string {
    const { role, slot, text, remark } = this.#writer.text(line, context);
    const { kind, seq, at, node } = line;
    const events = eventsOf(line).map(({ event }) => event.seq);
    const whose = { node: node === null ? null : idOf(node), role, slot: slot === 0 ? null : slot };
    return JSON.stringify({ type: 'line', kind, seq, at, ...whose, text, remark, events });
  }

  #print(line: LogLine, context: LineContext, nameColumns: number): string[] {
    const { role, slot, text, remark } = this.#writer.text(line, context);
    const time = placeText(this.#world, afterEvent(line), (us) => momentText(us, 3)).padEnd(TIME_COLUMNS);
    const head =
      line.kind === 'act' || line.kind === 'violation'
        ? `${time} -- `
        : `${time} ${padEnd(nameOf(line.node!), nameColumns)}  ${role.padEnd(this.#roleColumns)}  `;
    const where = slot === 0 ? '' : ` (${slotWord(this.#protocol)} ${slot})`;
    const whole = printableLine(`${head}${text}${where}${remark && `. ${remark}`}`);
    return this.#options.isTerminal ? wrap(whole, columnsOf(head)) : [whole];
  }
}
