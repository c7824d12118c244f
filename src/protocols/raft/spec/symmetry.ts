import { read, times, write } from '#protocols/kit/spec/layout.ts';
import type { StatePermutation } from '#protocols/kit/spec/specification.ts';
import type { LogFields } from '../../log-family/spec/logs.ts';
import type { RaftLayout, RaftScope } from './layout.ts';

/** Returns every permutation except the identity; none unless the quorums of each phase have equal size. */
export function renamingsOf(
  { servers, values, terms, quorums }: RaftScope,
  layout: RaftLayout,
): readonly StatePermutation[] {
  const isFair = [quorums.phase1, quorums.phase2].every(
    (sets) => new Set(sets.map((set) => set.toString(2).replaceAll('0', '').length)).size === 1,
  );
  if (!isFair) return [];
  const { term, log, vote, candidate, leader, sent, acknowledged, twice } = layout;
  const all = orders(servers).flatMap((server) => orders(values).map((value) => ({ server, value })));
  return all.slice(1).map(({ server, value }): StatePermutation => (from, to) => {
    const entry = (number: number): number =>
      number === 0 ? 0 : number - ((number - 1) % values) + value[(number - 1) % values]!;
    const who = (number: number): number => (number === 0 ? 0 : server[number - 1]! + 1);
    const copyLog = (one: LogFields, into: LogFields): void =>
      one.forEach((field, index) => write(to, into[index]!, entry(read(from, field))));
    to.fill(0);
    write(to, twice, read(from, twice));
    for (let one = 0; one < servers; one++) {
      const other = server[one]!;
      write(to, term[other]!, read(from, term[one]!));
      copyLog(log[one]!, log[other]!);
      for (let at = 0; at < terms; at++) {
        write(to, vote[at]![other]!, who(read(from, vote[at]![one]!)));
        write(to, candidate[at]![other]!, read(from, candidate[at]![one]!));
        write(to, acknowledged[at]![other]!, read(from, acknowledged[at]![one]!));
      }
    }
    for (let at = 0; at < terms; at++) {
      write(to, leader[at]!, who(read(from, leader[at]!)));
      copyLog(sent[at]!, sent[at]!);
    }
  });
}

/** Returns all permutations of the numbers below `count`, the identity first. */
function orders(count: number): readonly (readonly number[])[] {
  if (count === 0) return [[]];
  return orders(count - 1).flatMap((rest) =>
    times(count, (at) => [...rest.slice(0, count - 1 - at), count - 1, ...rest.slice(count - 1 - at)]),
  );
}
