/** Runs with ordered connections, and a check that each connection delivers in order without gaps, or breaks. */
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';

/** Raft over ordered connections. Any protocol with much traffic would do; Raft simply ignores broken connections. */
export const orderedProtocol: AnyProtocol = { ...protocolNamed('raft'), channels: 'ordered' };

export function connectedRun(seed: number): { readonly header: RunHeader; readonly until: number } {
  const { header, liveness, until } = sampleFuzzRun({ protocol: 'raft', mutant: null }, seed);
  const network = completeNetwork({ disconnect: { share: seed % 3 === 0 ? 0.02 : 0 } }, header.network);
  return { header: { ...header, network }, until: Math.min(until, (liveness?.at ?? until) + 1_000_000) };
}

export function orderingViolations(events: Iterable<RunEvent>, opens = (_kind: number) => false): string[] {
  const found: string[] = [];
  /** For each direction, the packets sent since the sender learned that the connection last broke. */
  const sent = new Map<string, number[]>();
  const lines = new Map<number, { readonly line: number[]; readonly from: NodeId; readonly to: NodeId }>();
  const last = new Map<string, number>();
  for (const event of events) {
    if (event.type === 'send' && event.node !== event.to && !isClient(event.node) && !isClient(event.to)) {
      const key = `${event.node} ${event.to}`;
      const line = opens(event.kind) ? [] : (sent.get(key) ?? []);
      sent.set(key, line);
      line.push(event.packet);
      lines.set(event.packet, { line, from: event.node, to: event.to });
    } else if (event.type === 'broken') sent.delete(`${event.node} ${event.peer}`);
    else if (event.type === 'start')
      for (const key of [...sent.keys()]) if (key.startsWith(`${event.node} `)) sent.delete(key);
    if (event.type === 'duplicate' && lines.has(event.of)) found.push(`packet ${event.of} was duplicated`);
    if (event.type !== 'deliver') continue;
    const way = lines.get(event.packet);
    if (way === undefined) continue;
    const { line, from, to } = way;
    const next = line.shift();
    if (next !== event.packet) found.push(`n${to} got packet ${event.packet} of n${from} before packet ${next}`);
    const key = `${from} ${to}`;
    if ((last.get(key) ?? 0) > event.packet)
      found.push(`n${to} got packet ${event.packet} of n${from} after packet ${last.get(key)}`);
    last.set(key, event.packet);
  }
  return found;
}
