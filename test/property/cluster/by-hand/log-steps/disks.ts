/** Reads the real disks of an inline cluster, and the messages of a step, without the world's fold. */
import { Reader } from '#util/codec.ts';

export function disksOf(cluster) {
  const { servers, protocol } = cluster.scheduler;
  return new Map(
    servers.map((node) => {
      const records = cluster.stored(node);
      const valueOf = (key: string) => records.find((record) => record.key === key)?.value;
      const entries = records.flatMap(({ key, value }) => {
        const slot = Number(/^log\.(\d+)$/.exec(key)?.[1]);
        const round = value.term ?? value.epoch ?? value.ballot?.[0];
        return slot > 0
          ? [
              [
                slot,
                {
                  slot,
                  round,
                  counter: value.counter,
                  proposer: value.ballot?.[1],
                  by: value.by ?? round,
                  value: protocol.votes.valueOf(value.command),
                },
              ],
            ]
          : [];
      });
      const memory = cluster.runnerOf(node)?.state ?? null;
      const disk = {
        entries: new Map(entries.sort(([a], [b]) => a - b)),
        round: valueOf('term')?.term ?? valueOf('accepted')?.epoch ?? valueOf('ballot')?.[0] ?? 0,
        vote: valueOf('term')?.vote?.[0] ?? null,
        snapshot: valueOf('snapshot')?.upTo ?? 0,
        memory,
        commit: memory?.commit ?? memory?.applied ?? 0,
        leads: memory?.mode === 'leader' || (memory?.mode === 'leading' && memory.phase === 'broadcast'),
      };
      return [node, disk];
    }),
  );
}

export function sentIn(protocol, events) {
  return events.flatMap(({ type, node, to, kind, body }) =>
    type === 'send' ? { sender: node, receiver: to, message: protocol.decode(kind, new Reader(body)) } : [],
  );
}
