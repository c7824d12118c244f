/** Indexes a finding's run by step and by packet. The reported states are in no event, so it replays the run. */
import { isStep, type RunEvent } from '#cluster/events/events.ts';
import { replaySlices } from '#cluster/replay/replay.ts';
import type { Run } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ReportedState } from '#protocols/program/checks/facts.ts';
import { decode, type ProgramMessage } from '#protocols/program/messages.ts';
import type { ProgramServerState } from '#protocols/program/server-state.ts';
import { Reader } from '#util/codec.ts';
import { getPaged } from '#util/paged.ts';
import type { ExecutedRun } from '../../execute.ts';

export interface SentPacket extends ProgramMessage {
  readonly step: RecordedStep;
  readonly to: NodeId;
}

export interface RecordedStep {
  readonly event: RunEvent;
  readonly node: NodeId;
  readonly input: SentPacket | undefined;
  readonly sent: SentPacket[];
  readonly saves: Extract<RunEvent, { type: 'save' }>[];
  /** The server's reported state; before a restart, that of its previous process. */
  before?: ReportedState | undefined;
  after?: ReportedState | undefined;
  /** The term of the server's entry at the finding's index, in the steps that the violation names. */
  entryTerm?: number | undefined;
}

export class FindingRecording {
  readonly run: Run;
  readonly events: readonly RunEvent[];
  readonly steps: RecordedStep[] = [];
  /** The copies of a packet share one object. */
  readonly packets = new Map<number, SentPacket>();
  /** Whether a broadcast takes one line, and an unchanged state none. Ballots consist of little else. */
  readonly isCompact: boolean;

  constructor({ run, end, events, sort = 'store' }: ExecutedRun, slot: number, named: readonly number[]) {
    this.run = run;
    this.isCompact = sort !== 'store';
    this.events = [...events()].filter(({ seq }) => seq < end.seq);
    for (const event of this.events) this.take(event);
    const cluster = new InlineCluster(run.header, { unwatched: true });
    const wanted = new Set(slot > 0 ? named.map((seq) => this.stepAt(seq)) : []);
    const states = new Map<NodeId, ReportedState | undefined>();
    let next = 0;
    for (const slice of replaySlices(cluster.scheduler, run.journal, end)) {
      cluster.executeSlice(slice);
      for (; (this.steps[next]?.event.seq ?? Infinity) < cluster.scheduler.log.seq; next++) {
        const step = this.steps[next]!;
        // A program that decides values has no role or log to tell.
        if (sort === 'decides') continue;
        [step.before, step.after] = [states.get(step.node), cluster.reported!.servers.get(step.node)];
        states.set(step.node, step.after);
        const report =
          wanted.has(step) && (cluster.runnerOf(step.node)?.state as ProgramServerState | undefined)?.report;
        if (report) step.entryTerm = getPaged(report.log, slot)?.rank?.round;
      }
    }
  }

  /** The step that an event belongs to; for a crash, the server's last. */
  stepAt(seq: number): RecordedStep | undefined {
    const event = this.events[seq];
    return event && 'node' in event
      ? this.steps.findLast((step) => step.node === event.node && step.event.seq <= seq)
      : undefined;
  }

  private take(event: RunEvent): void {
    const { steps, packets } = this;
    const step = steps.at(-1)!;
    if (isStep(event.type) && 'node' in event) {
      const input = event.type === 'deliver' ? packets.get(event.packet) : undefined;
      steps.push({ event, node: event.node, input, sent: [], saves: [] });
    } else if (event.type === 'send') {
      const packet = { ...decode(event.kind, new Reader(event.body)), step, to: event.to };
      packets.set(event.packet, packet);
      step.sent.push(packet);
    } else if (event.type === 'duplicate') packets.set(event.packet, packets.get(event.of)!);
    else if (event.type === 'save') step.saves.push(event);
  }
}
