/** Compares two branches by executing both from their last common checkpoint to the end of the shorter one. */
import { readEvents, type LogMark } from '../events/event-log.ts';
import type { RunEvent } from '../events/events.ts';
import type { RunHeader } from '../setup/run.ts';
import { differencesOf } from '../world/world-differences.ts';
import { applyEvent, createWorld, forkWorld, type World } from '../world/world.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';
import { InlineCluster } from '../inline/inline.ts';
import { replayTo } from '../inline/replay.ts';
import { stepAt } from '../world/place.ts';
import type { BranchRun, RawComparison, EventWithPacket } from './messages.ts';
import type { PastCheckpoint } from './checkpoint-index.ts';
import { eventWithPacket } from './stretch.ts';

const SLOTS_MAX = 200;
/** The event log's size: enough for the events between two reads. */
const KEEP_BYTES = 8 * 1024 * 1024;
const REPORT_EVENTS = 2000;

export class BranchError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'BranchError';
  }
}

class BranchReplay {
  readonly branch: BranchRun;
  readonly protocol: AnyProtocol;
  readonly world: World;
  private readonly cluster: InlineCluster;
  private readonly steps: Generator<void, string | null>;
  private mark: LogMark;
  private events: Iterator<RunEvent, void> = [].values();
  private readonly until: number;
  private over = false;

  /** @param until the time at which to stop, µs */
  constructor(branch: BranchRun, protocol: AnyProtocol, start: PastCheckpoint | null, until: number) {
    const options = { protocol, keepBytes: KEEP_BYTES };
    this.branch = branch;
    this.until = until;
    this.protocol = protocol;
    this.cluster =
      start === null
        ? new InlineCluster(branch.run.header, options)
        : InlineCluster.resume(branch.run, start.cluster, options);
    this.world = start === null ? createWorld(branch.run.header) : forkWorld(start.world);
    this.mark = this.cluster.scheduler.log.mark();
    this.steps = replayTo(this.cluster, branch.run.journal, branch.end);
  }

  /** The next event; `null` at the end. @throws BranchError */
  next(): RunEvent | null {
    while (!this.over) {
      const event = this.events.next();
      if (event.done !== true) {
        if (event.value.at <= this.until) return event.value;
        this.over = true;
        break;
      }
      if (this.world.seq >= this.branch.end.seq) return null;
      const { done, value: divergence } = this.steps.next();
      if (done === true && divergence !== null) throw new BranchError(divergence);
      const { log } = this.cluster.scheduler;
      this.events = readEvents(log.since(this.mark)!);
      this.mark = log.mark();
    }
    return null;
  }
}

/**
 * Yields progress, 0 to 1.
 * @param start a checkpoint that both branches share; `null` to start at the beginning
 * @throws BranchError if a branch does not replay
 */
export function* compareRuns(
  a: BranchRun,
  b: BranchRun,
  protocolOf: (header: RunHeader) => AnyProtocol,
  start: PastCheckpoint | null,
): Generator<number, RawComparison> {
  const at = Math.min(a.end.at, b.end.at);
  const lanes = [a, b].map((one) => new BranchReplay(one, protocolOf(one.run.header), start, at));
  const [laneA, laneB] = lanes as [BranchReplay, BranchReplay];
  const from = start?.seq ?? 0;
  const all = Math.max(1, a.end.seq + b.end.seq - 2 * from);
  const share = (): number => Math.min(1, (laneA.world.seq + laneB.world.seq - 2 * from) / all);

  let [nextA, nextB] = [laneA.next(), laneB.next()];
  while (nextA !== null && nextB !== null && sameEvent(nextA, nextB)) {
    applyEvent(laneA.world, nextA);
    applyEvent(laneB.world, nextB);
    if (laneA.world.seq % REPORT_EVENTS === 0) yield share();
    [nextA, nextB] = [laneA.next(), laneB.next()];
  }
  const common = laneA.world.seq;
  const first = { a: eventWithPacketOrNull(laneA, nextA), b: eventWithPacketOrNull(laneB, nextB) };
  for (const [lane, next] of [
    [laneA, nextA],
    [laneB, nextB],
  ] as const) {
    for (let event = next; event !== null; event = lane.next()) {
      applyEvent(lane.world, event);
      if (lane.world.seq % REPORT_EVENTS === 0) yield share();
    }
  }
  const differences = differencesOf(laneA.world, laneB.world);
  const [stepA, stepB] = [stepAt(laneA.world, laneA.world.seq), stepAt(laneB.world, laneB.world.seq)];
  return {
    a: a.id,
    b: b.id,
    at,
    ...(stepA !== null && stepB !== null && { steps: { a: stepA, b: stepB } }),
    common,
    first,
    differences,
    chosen: chosenIn(laneA, laneB),
    messages: messagesOf(laneA, laneB),
  };
}

function eventWithPacketOrNull(lane: BranchReplay, event: RunEvent | null): EventWithPacket | null {
  return event === null ? null : eventWithPacket(lane.world, event);
}

function sameEvent(a: RunEvent, b: RunEvent): boolean {
  if (a.type !== b.type || a.at !== b.at) return false;
  if (a.type !== 'send' || b.type !== 'send') return JSON.stringify(a) === JSON.stringify(b);
  if (a.packet !== b.packet || a.node !== b.node || a.to !== b.to || a.due !== b.due || a.kind !== b.kind) return false;
  return a.body.length === b.body.length && a.body.every((byte, i) => byte === b.body[i]);
}

function chosenIn(a: BranchReplay, b: BranchReplay): RawComparison['chosen'] {
  const slots = [...new Set([...a.world.chosen.keys(), ...b.world.chosen.keys()])].sort((x, y) => x - y);
  const valueIn = (lane: BranchReplay, slot: number): string | null => lane.world.chosen.get(slot)?.value ?? null;
  return slots.slice(-SLOTS_MAX).map((slot) => ({ slot, a: valueIn(a, slot), b: valueIn(b, slot) }));
}

function messagesOf(a: BranchReplay, b: BranchReplay): RawComparison['messages'] {
  const names = [...new Set([...a.protocol.messages, ...b.protocol.messages].map(({ name }) => name))];
  const sent = ({ protocol, world }: BranchReplay, name: string): number => {
    return world.counters.byKind[protocol.messages.findIndex((kind) => kind.name === name)] ?? 0;
  };
  return names.map((name) => ({ name, a: sent(a, name), b: sent(b, name) }));
}
