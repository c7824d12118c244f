/** Finds out whether a finding needs one message to overtake another, by playing its faults again in order. */
import { secondsText } from '#check/incident/incident.ts';
import type { RunEvent } from '#engine/cluster/events/events.ts';
import { isClient, nameOf } from '#kit/protocol.ts';
import { programOf } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { decode } from '#protocols/program/messages.ts';
import { Reader } from '#util/codec.ts';
import { scripted } from '../../shrink/program.ts';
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
  const last = overtakingsIn(found.executed).at(-1);
  // The course's network reorders, so a lab must cope with that.
  if (last === undefined || goLabOf(programOf(original.header)!.command)) return [];
  const { fuzzed } = scripted(found);
  const overTcp = [fuzzed, ...(original.aim ? [original] : [])].flatMap((run) =>
    Array.from({ length: TCP_SEEDS }, (_, i): FuzzRun => ({
      ...run,
      header: { ...run.header, transport: 'tcp', seed: (run.header.seed + i) >>> 0 },
    })),
  );
  for (const run of [{ ...fuzzed, keepsOrder: true }, ...overTcp])
    if ((yield* execute(run)).violation?.check === found.violation.check) return [];
  const { at, earlier, later } = last;
  const typeOf = ({ kind, body }: Sent): string => decode(kind, new Reader(body)).type;
  return [
    `This run needs a message to overtake another. The failure disappears with each link kept in order, and in ${overTcp.length} runs over TCP.`,
    `The last overtaking: at ${secondsText(at)}, ${nameOf(later.node)}’s ${typeOf(later)} reached ${nameOf(later.to)} before its earlier ${typeOf(earlier)}, sent at ${secondsText(earlier.at)}.`,
    'If the program runs only over TCP, test it with --transport tcp.',
  ];
}
