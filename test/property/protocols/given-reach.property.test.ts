/** The verdict on whether a given state can be reached agrees with brute force, in both directions. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { givenKitOf } from '#cluster/setup/given.ts';
import { BrokenRule, type GivenServer } from '#protocols/kit/given.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { LONG, sample } from '#test/support/breadth.ts';
import {
  multisets,
  paxosDisks,
  possiblePaxosDisks,
  product,
  raftDisks,
  raftLogs,
  raftLogsByTerm,
  range,
  type PaxosScope,
  type RaftDisk,
} from '#test/support/oracles/reachable-states.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

// Most states are refused, and their stack traces would take most of the time.
const { stackTraceLimit } = Error;
beforeAll(() => void (Error.stackTraceLimit = 0));
afterAll(() => void (Error.stackTraceLimit = stackTraceLimit));

/** Counts the verdicts, and fails on any that differs from the brute force. `undecided` always differs. */
function tally<Disk>(
  protocol: string,
  settings: object,
  states: readonly (readonly Disk[])[],
  serverOf: (disk: Disk) => GivenServer,
  isReal: (disks: readonly Disk[]) => boolean,
): { reachable: number; unreachable: number; refused: number } {
  const { read, reach } = givenKitOf(protocol);
  const nodes = range(states[0]!.length, 1);
  const config: unknown = protocolNamed(protocol).config(settings, nodes);
  const counts = { reachable: 0, unreachable: 0, refused: 0 };
  const verdictOn = (given: object) => {
    try {
      read(given, nodes, config);
    } catch (error) {
      if (error instanceof BrokenRule) return 'refused';
      throw error;
    }
    const found = reach(given, nodes, config);
    // This replays the history, and throws unless its steps are legal and end in the state.
    if (found.type === 'reachable') found.history();
    return found.type;
  };
  const wrong = states.flatMap((disks) => {
    const verdict = verdictOn(Object.fromEntries(disks.map((disk, at) => [`n${at + 1}`, serverOf(disk)])));
    if (verdict === 'undecided' || (verdict === 'reachable') !== isReal(disks)) return { disks, verdict };
    counts[verdict]++;
    return [];
  });
  expect(wrong.slice(0, 5)).toEqual([]);
  if (LONG) console.info(protocol, counts);
  return counts;
}

const termsOf = (log: string): number[] => log.split('').map(Number);

describe('Raft', () => {
  it(
    'of the 1,492 states of three servers, four terms and three entries that obey the rules, 53 are unreachable',
    SLOW,
    () => {
      // The brute force may use one entry more than the states show.
      const real = raftLogsByTerm(3, 4, 4);
      const states = multisets(raftLogs(4, 3), 3).map((logs) =>
        logs.map((log) => ({ log, term: Math.max(0, ...termsOf(logs.join(''))) })),
      );
      const counts = tally(
        'raft',
        {},
        states,
        ({ log, term }) => ({ term, log: termsOf(log) }),
        (disks) =>
          real[disks[0]!.term]!.has(
            disks
              .map(({ log }) => log)
              .sort()
              .join(),
          ),
      );
      expect(counts).toEqual({ reachable: 1439, unreachable: 53, refused: 6278 });
    },
  );

  const sizes = [
    [3, 4, 2],
    [3, 6, 3],
    [4, 5, 2],
    [5, 4, 2],
  ] as const;

  for (const [count, term, entries] of [[3, 4, 1], ...sample(sizes, 0)])
    it(
      `the verdict on the logs of ${count} servers in term ${term} with up to ${entries} entries is exact`,
      slowUnless(entries === 1),
      () => {
        const real = raftLogsByTerm(count, term, entries + 1)[term]!;
        const states = multisets(raftLogs(term, entries), count);
        const isReal = (logs: readonly string[]): boolean => real.has(logs.toSorted().join());
        const counts = tally('raft', {}, states, (log) => ({ term, log: termsOf(log) }), isReal);
        expect(counts.unreachable).toBeGreaterThan(0);
      },
    );

  it.each(
    LONG
      ? [
          [3, 2, 2],
          [3, 3, 1],
        ]
      : [[3, 2, 1]],
  )(
    'the verdict on terms, votes and logs of %i servers, %i terms and %i entries is exact',
    SLOW,
    (count, terms, entries) => {
      const real = raftDisks(count, terms, entries);
      const unvoted = range(terms + 1).flatMap((term) => raftLogs(term, entries).map((log) => ({ term, log })));
      const states = multisets(unvoted, count).flatMap((servers) =>
        product(servers.map(({ term, log }) => range(count + 1, -1).map((vote): RaftDisk => [term, vote, log]))),
      );
      const counts = tally(
        'raft',
        {},
        states,
        ([term, vote, log]) => ({ term, vote: vote < 0 ? 'none' : vote + 1, log: termsOf(log) }),
        (state) => real.has(JSON.stringify(state)),
      );
      expect(counts.unreachable).toBeGreaterThan(0);
    },
  );
});

describe('Paxos and Multi-Paxos', SLOW, () => {
  const three = { count: 3, quorum: 2, slots: 1, values: 'AB', overlaps: false };
  const quick: (readonly [PaxosScope, unreachable: number])[] = [
    [{ ...three, ballots: 4, values: 'ABC' }, 12],
    [{ ...three, ballots: 2, slots: 2 }, 36],
  ];
  const slow: typeof quick = [
    [{ ...three, ballots: 3, overlaps: true }, 0],
    [{ ...three, ballots: 5, values: 'ABC' }, 120],
    [{ ...three, ballots: 3, slots: 2 }, 836],
    [{ ...three, count: 4, quorum: 2, ballots: 4 }, 0],
    [{ ...three, count: 5, quorum: 3, ballots: 4 }, 0],
  ];

  it.each(LONG ? [...quick, ...slow] : quick)('the verdict within %j is exact', (scope, unreachable) => {
    const { count, quorum: phase1, slots } = scope;
    const real = paxosDisks(scope);
    // Ballot 3 of the brute force is the third that any server can use.
    const ballotOf = (text: string): string => {
      const at = Number(text) - 1;
      return at < 0 ? 'none' : `${Math.floor(at / count) + 1}.${(at % count) + 1}`;
    };
    const serverOf = (disk: string): GivenServer => {
      const [promised, ...cast] = disk.split(' ');
      const votes = cast.map((vote) => (vote === '0-' ? 'none' : { ballot: ballotOf(vote[0]!), value: vote[1]! }));
      return { promised: ballotOf(promised!), accepted: slots === 1 ? votes[0]! : votes };
    };
    const counts = tally(
      slots === 1 ? 'paxos' : 'multipaxos',
      { quorum: { type: 'counted', phase1, phase2: count + 1 - phase1 } },
      multisets(possiblePaxosDisks(scope), count),
      serverOf,
      (disks) => real.has(disks.toSorted().join()),
    );
    expect(counts).toMatchObject({ reachable: real.size, unreachable });
  });
});
