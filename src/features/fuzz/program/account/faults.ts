/** Tells the faults of a finding's run. */
import { secondsText, type IncidentStep } from '#cluster/checks/incident/incident.ts';
import { restartsIn, spanText, stepOfSpan } from '#cluster/checks/incident/trail.ts';
import { faultsOf, isFaultEvent } from '#cluster/checks/linearizability/faults.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { NetworkSettings } from '#cluster/network/settings.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { directionText } from '#cluster/events/fault-text.ts';
import { folded } from './folded.ts';
import type { FindingRecording } from './recording.ts';

export function faultSteps(recording: FindingRecording, isBrief?: boolean): IncidentStep[] {
  // A process that ended by itself is the failure, not a fault.
  const events = recording.events.filter(isFaultEvent).filter((one) => one.type !== 'crash' || one.error === '');
  const spans = faultsOf(events, Infinity).filter(({ from, to }) => from !== to);
  return [
    ...folded(
      [...spans.map((span) => stepOfSpan(span)), ...restartsIn(events), ...linkSteps(recording)],
      'fault',
      isBrief,
    ),
    ...folded(packetSteps(recording), 'message fault', isBrief),
  ];
}

function linkSteps({ events, run }: FindingRecording): IncidentStep[] {
  const changes = events.filter((event) => event.type === 'link' || event.type === 'network');
  const linkOf = (event: RunEvent): string => (event.type === 'link' ? directionText(event) : 'every link');
  const together = new Map<string, { seq: number; at: number; to: number | null; what: string; links: string[] }>();
  for (const event of changes) {
    const { seq, at, settings } = event;
    const to = changes.find((one) => one.seq > seq && linkOf(one) === linkOf(event))?.at ?? null;
    const what = settings ? harmOf(settings, run.header.network) : '';
    const key = `${at} ${to} ${what}`;
    if (what !== '' && to !== at)
      together.set(key, { seq, at, to, what, links: [...(together.get(key)?.links ?? []), linkOf(event)] });
  }
  return [...together.values()].map(({ seq, at, to, what, links }) => ({
    seq,
    at,
    text: spanText(at, to, `${what} on ${links.join(', ')}`),
  }));
}

function harmOf(settings: NetworkSettings, healthy: NetworkSettings): string {
  const changed = Object.entries(settings).filter(([name, values]) =>
    Object.entries(values).some(([key, value]) => String(value) !== String(healthy[name]?.[key])),
  );
  return changed
    .map(([name, { probability, max }]) =>
      name === 'latency'
        ? `latency of up to ${secondsText(Number(max))}`
        : `${Math.round(100 * Number(probability))} % ${name}`,
    )
    .join(' and ');
}

function packetSteps({ events, run, packets, isCompact, steps: taken }: FindingRecording): IncidentStep[] {
  const arrivals = new Map(
    events.flatMap((event) => (event.type === 'deliver' ? [[event.packet, event.at] as const] : [])),
  );
  const steps: IncidentStep[] = [];
  const alike = new Map<
    string,
    { seq: number; at: number; what: string; fate: string; times: string[]; receivers: Set<NodeId> }
  >();
  for (const { seq, at, command, refused } of run.journal) {
    if (refused) continue;
    if (command.type === 'fire')
      steps.push({
        seq,
        at,
        text: `${nameOf(command.node)}’s timer ${command.timer} fired early at ${secondsText(at)}.`,
      });
    if (command.type !== 'packet' || command.action === 'deliver' || !packets.has(command.packet)) continue;
    const message = packets.get(command.packet)!;
    const { type, step, to } = message;
    const arrival = arrivals.get(command.packet);
    const first = taken.find(({ input }) => input === message)?.event.at;
    const copy = first === arrival ? '' : `, but a copy arrived at ${secondsText(first!)}`;
    const held =
      arrival === undefined ? `held${copy || ', and did not arrive'}` : `held until ${secondsText(arrival)}${copy}`;
    const fate = command.action === 'drop' ? `dropped${copy}` : command.action === 'duplicate' ? 'duplicated' : held;
    const what = `${nameOf(step.node)}’s ${type}`;
    const key = `${what} ${isCompact ? step.event.seq : to} ${fate}`;
    const line = alike.get(key) ?? { seq, at, what, fate, times: [], receivers: new Set<NodeId>() };
    alike.set(key, line);
    if (!isCompact || line.times.length === 0) line.times.push(secondsText(step.event.at));
    line.receivers.add(to);
  }
  for (const { seq, at, what, fate, times, receivers } of alike.values())
    steps.push({
      seq,
      at,
      text: `${what} to ${[...receivers]
        .sort((a, b) => a - b)
        .map(nameOf)
        .join(', ')}, sent at ${times.join(', ')}, was ${fate}.`,
    });
  return steps;
}
