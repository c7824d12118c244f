/**
 * The elections of the AbstractRaft specification (action BecomeLeader), whose state count is published: a server leads
 * the next term with a majority that has not seen that term.
 */
import type { Specification, PackedState } from '#protocols/kit/spec/specification.ts';

/**
 * Returns the specification, whose state holds each server's term and whether it leads.
 * @param terms elections stop once a term reaches this number
 */
export function electionsSpec(servers: number, terms: number): Specification {
  const all = Array.from({ length: servers }, (_, server) => server);
  const majorities = Array.from({ length: 2 ** servers }, (_, set) =>
    all.filter((server) => (set & (1 << server)) !== 0),
  ).filter(({ length }) => length * 2 > servers);
  return {
    name: 'elections',
    words: 2 * servers,
    initial: () => new Int32Array(2 * servers),
    successors(state: PackedState, sink) {
      if (all.some((server) => state[server]! >= terms)) return;
      for (const leader of all) {
        for (const quorum of majorities) {
          const term = state[leader]! + 1;
          if (!quorum.includes(leader) || quorum.some((server) => state[server]! >= term)) continue;
          sink.next.set(state);
          for (const server of quorum) {
            sink.next[server] = term;
            sink.next[servers + server] = server === leader ? 1 : 0;
          }
          sink.step(leader, 1);
        }
      }
    },
    describe: (leader) => `BecomeLeader(s${leader + 1})`,
    inspect: (state) => ({ state: [...state] }),
    invariants: [],
    steps: [],
  };
}
