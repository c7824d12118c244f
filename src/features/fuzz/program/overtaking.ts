/** Finds out whether a finding needs one message to overtake another, by playing its faults again in order. */
import { secondsText } from '#cluster/checks/incident/incident.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { programOf } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { decode } from '#protocols/program/messages.ts';
import { Reader } from '#util/codec.ts';
import { scripted } from '../shrink/program.ts';
import type { ExecutedRun } from '../execute.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../run.ts';

/** Any change of order shifts the timing, which alone can hide a bug. So the faults get several tries. */
const TCP_SEEDS = 3;

type Sent = Extract<RunEvent, { type: 'send' }>;

interface Overtaking {
  readonly at: number;
  readonly earlier: Sent;
  readonly later: Sent;
}

/** Returns each pair of messages between two servers of which the later arrived first, and the earlier was not lost. */
export function overtakingsIn({ events, end }: Pick<ExecutedRun, 'events' | 'end'>): Overtaking[] {
  const inFlight = new Map<number, Sent>();
  const lost = new Set<number>();
  const found: Overtaking[] = [];
  for (const event of events()) {
    if (event.seq >= end.seq) break;
    if (event.type === 'send' && !isClient(event.node) && !isClient(event.to)) inFlight.set(event.packet, event);
    if (event.type !== 'lost' && event.type !== 'deliver') continue;
    const later = inFlight.get(event.packet);
    inFlight.delete(event.packet);
    if (event.type === 'lost') lost.add(event.packet);
    else if (later !== undefined)
      for (const earlier of inFlight.values())
        if (earlier.node === later.node && earlier.to === later.to && earlier.seq < later.seq)
          found.push({ at: event.at, earlier, later });
  }
  return found.filter(({ earlier }) => !lost.has(earlier.packet));
}

/**
 * Returns the lines that end the finding's explanation; none unless its failure disappears with the overtaking.
 * @param original the run before it was shrunk. Its driver can aim the faults anew
 */
export function* overtakingLines(
  found: FailingRun,
  execute: (fuzzed: FuzzRun) => Generator<void, ExecutedRun>,
  original = found.fuzzed,
): Generator<void, string[]> {
  const events = [...found.executed.events()].filter(({ seq }) => seq < found.executed.end.seq);
  const arrived = new Set(events.flatMap((event) => (event.type === 'deliver' ? event.packet : [])));
  // TCP also discards copies, so the reruns could not tell which of the two the failure needs.
  if (events.some((event) => event.type === 'duplicate' && arrived.has(event.packet))) return [];
  const all = overtakingsIn(found.executed);
  // The course's network reorders, so a lab must cope with that.
  if (all.length === 0 || goLabOf(programOf(original.header)!.command)) return [];
  const { fuzzed } = scripted(found);
  const overTcp = [fuzzed, ...(original.aim ? [original] : [])].flatMap((run) =>
    Array.from({ length: TCP_SEEDS }, (_, i): FuzzRun => ({
      ...run,
      header: { ...run.header, transport: 'tcp', seed: (run.header.seed + i) >>> 0 },
    })),
  );
  for (const run of [{ ...fuzzed, keepsOrder: true }, ...overTcp])
    if ((yield* execute(run)).violation?.check === found.violation.check) return [];
  // Which overtaking matters is unknown. One at another server would too often be a false lead.
  const failed = events[found.violation.events.at(-1) ?? -1];
  const near = all.filter(({ later }) => failed && 'node' in failed && later.to === failed.node);
  const input = events.slice(0, failed && failed.seq + 1).findLast((event) => event.type === 'deliver');
  const last =
    near.findLast(({ earlier }) => earlier.packet === input?.packet) ??
    near.at(-1) ??
    (all.length === 1 ? all[0] : undefined);
  return [
    `This run needs a message to overtake another. The failure disappears with each link kept in order, and in ${overTcp.length} runs over TCP.`,
    ...(last ? [overtakingText(last, arrived.has(last.earlier.packet))] : []),
    'If the program runs only over TCP, test it with --transport tcp.',
  ];
}

function overtakingText({ at, earlier, later }: Overtaking, hasArrived: boolean): string {
  const typeOf = ({ kind, body }: Sent): string => decode(kind, new Reader(body)).type;
  const [from, to] = [nameOf(later.node), nameOf(later.to)];
  const slow = `its earlier ${typeOf(earlier)}, sent at ${secondsText(earlier.at)}`;
  const order = hasArrived ? `before ${slow}` : `while ${slow}, was still on its way`;
  return `One overtaking: at ${secondsText(at)}, ${from}’s ${typeOf(later)} reached ${to} ${order}.`;
}
