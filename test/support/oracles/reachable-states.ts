/** Lists the reachable disks of small clusters by brute force. It shares no code with the searches that it tests. */

/** Returns every state that some sequence of steps reaches. */
function closure<State>(starts: readonly State[], steps: (state: State) => Iterable<State>): State[] {
  const seen = new Map(starts.map((state) => [JSON.stringify(state), state]));
  for (const state of seen.values())
    for (const next of steps(state)) {
      const key = JSON.stringify(next);
      if (!seen.has(key)) seen.set(key, next);
    }
  return [...seen.values()];
}

export const range = (count: number, first = 0): number[] => Array.from({ length: count }, (_, at) => first + at);

/** Every list that has one of each place's choices. */
export function product<Item>(choices: readonly (readonly Item[])[]): Item[][] {
  return choices.reduce<Item[][]>((rows, own) => rows.flatMap((row) => own.map((item) => [...row, item])), [[]]);
}

/** Every list of `count` items, in one order only. */
export function multisets<Item>(items: readonly Item[], count: number): Item[][] {
  if (count === 0) return [[]];
  return items.flatMap((item, at) => multisets(items.slice(at), count - 1).map((rest) => [item, ...rest]));
}

/** A Raft log is written as the digits of its terms. */
export function raftLogs(terms: number, entries: number): string[] {
  return range(entries + 1).flatMap((length) => multisets(range(terms, 1), length).map((log) => log.join('')));
}

const recency = (log: string): number => Number(log.at(-1) ?? 0) * 100 + log.length;
const prefixesOf = (log: string): string[] => range(log.length, 1).map((length) => log.slice(0, length));

/** A server's term, the place of the server that it voted for or -1, and its log. */
export type RaftDisk = readonly [term: number, vote: number, log: string];

/** What was sent in a term: each candidate's log, the votes, and the leader's place and log. */
type RaftTerm = readonly [stood: readonly (string | null)[], votes: readonly number[], leader: number, sent: string];

/** Runs figure 2 of the Raft paper step by step, in every order. Any message can arrive at any later time, or never. */
export function raftDisks(count: number, terms: number, entries: number): Set<string> {
  type State = readonly [disks: readonly RaftDisk[], terms: readonly RaftTerm[]];
  const silent: RaftTerm = [Array(count).fill(null), Array(count).fill(-1), -1, ''];
  function* steps([disks, sent]: State): Generator<State> {
    for (const [at, [term, vote, log]] of disks.entries()) {
      const to = (disk: RaftDisk, now = sent[disk[0]]!): State => {
        const next = disks.with(at, disk);
        // Nobody reads the messages of a term that all have left, nor the votes once they have elected a leader.
        const kept: RaftTerm = now[2] < 0 ? now : [now[0], silent[1], now[2], now[3]];
        return [next, sent.with(disk[0], kept).map((one, of) => (next.some(([own]) => own <= of) ? one : silent))];
      };
      if (term < terms) {
        const [stood, votes, ...rest] = sent[term + 1]!;
        yield to([term + 1, at, log], [stood.with(at, log), votes.with(at, at), ...rest]);
      }
      for (const later of range(terms - term, term + 1))
        if (sent[later]![0].some((one) => one !== null)) yield to([later, -1, log]);
      const [stood, votes, leader, led] = sent[term]!;
      for (const [candidate, theirs] of stood.entries())
        if (vote < 0 && theirs !== null && recency(theirs) >= recency(log))
          yield to([term, candidate, log], [stood, votes.with(at, candidate), leader, led]);
      if (votes.filter((one) => one === at).length * 2 > count) yield to([term, vote, log], [stood, votes, at, log]);
      if (leader === at && led.length < entries) yield to([term, vote, log], [stood, votes, at, led + term]);
      // The leader saves its entries as late as any follower.
      for (const prefix of prefixesOf(led)) if (!log.startsWith(prefix)) yield to([term, vote, prefix]);
    }
  }
  const start: State = [Array(count).fill([0, -1, '']), Array(terms + 1).fill(silent)];
  return new Set(closure([start], steps).map(([disks]) => JSON.stringify(disks)));
}

/**
 * Returns, by term, the sorted logs that the servers can have once all are in that term. It plays one term after the
 * other, which is far cheaper than `raftDisks`.
 */
export function raftLogsByTerm(count: number, terms: number, entries: number): Set<string>[] {
  const byTerm = [new Set([Array(count).fill('').join()])];
  for (const term of range(terms, 1)) {
    const found = new Set(byTerm.at(-1));
    for (const logs of [...found].map((text) => text.split(','))) {
      for (const base of logs) {
        if (logs.filter((log) => recency(log) <= recency(base)).length * 2 <= count) continue;
        const sent = prefixesOf(base.padEnd(entries, String(term)));
        const choices = logs.map((log) => [log, ...sent.filter((prefix) => !log.startsWith(prefix))]);
        for (const next of product(choices)) found.add(next.sort().join());
      }
    }
    byTerm.push(found);
  }
  return byTerm;
}

/** An acceptor's promise, then its vote in each slot as a ballot and a value: `3 1A 0-`. Ballot 0 is none. */
export type PaxosDisk = string;

export interface PaxosScope {
  readonly count: number;
  /** The size of a phase-1 quorum. */
  readonly quorum: number;
  readonly ballots: number;
  readonly slots: number;
  readonly values: string;
  /** Whether the messages of a ballot can still arrive after a higher ballot has begun. */
  readonly overlaps: boolean;
}

/** Runs Paxos for some slots step by step, in every order. Returns the acceptors' disks, sorted. */
export function paxosDisks({ count, quorum, ballots, slots, values, overlaps }: PaxosScope): Set<string> {
  /** `heard` lists the ballots whose leader has this acceptor's promise. */
  type Acceptor = readonly [promised: number, votes: readonly string[], heard: string];
  /** By slot, the highest reported vote, or the proposal once its ballot is the leader's own. */
  type Leader = readonly string[];
  type State = readonly [acceptors: readonly Acceptor[], leaders: readonly Leader[]];
  const none: readonly string[] = Array(slots).fill('0-');
  const sorted = (acceptors: readonly Acceptor[]) => acceptors.toSorted((a, b) => (String(a) < String(b) ? -1 : 1));
  function* steps([acceptors, leaders]: State, active: readonly number[]): Generator<State> {
    for (const ballot of active) {
      const known = leaders[ballot]!;
      const isProposed = (slot: number): boolean => known[slot]![0] === String(ballot);
      if (acceptors.filter(([, , heard]) => heard.includes(String(ballot))).length >= quorum)
        for (const slot of range(slots).filter((one) => !isProposed(one)))
          for (const value of known[slot] === '0-' ? values : known[slot]![1]!)
            yield [acceptors, leaders.with(ballot, known.with(slot, ballot + value))];
      for (const [at, [promised, votes, heard]] of acceptors.entries()) {
        if (promised > ballot) continue;
        const to = (one: Acceptor, now = known): State => [sorted(acceptors.with(at, one)), leaders.with(ballot, now)];
        yield to([ballot, votes, heard]);
        const highest = known.map((vote, slot) => (votes[slot]! > vote ? votes[slot]! : vote));
        if (!heard.includes(String(ballot))) yield to([ballot, votes, heard + ballot], highest);
        for (const slot of range(slots).filter(isProposed)) yield to([ballot, votes.with(slot, known[slot]!), heard]);
      }
    }
  }
  const idle: readonly Leader[] = Array(ballots + 1).fill(none);
  let states: State[] = [[Array(count).fill([0, none, '']), idle]];
  for (const active of overlaps ? [range(ballots, 1)] : range(ballots, 1).map((ballot) => [ballot])) {
    const ended = closure(states, (state) => steps(state, active)).map(([acceptors]): State => [
      sorted(acceptors.map(([promised, votes]) => [promised, votes, ''])),
      idle,
    ]);
    states = closure(ended, () => []);
  }
  return new Set(
    states.map(([acceptors]) =>
      acceptors
        .map(([promised, votes]) => [promised, ...votes].join(' '))
        .sort()
        .join(),
    ),
  );
}

/** Every disk whose promise covers its votes. */
export function possiblePaxosDisks({ ballots, slots, values }: PaxosScope): PaxosDisk[] {
  return range(ballots + 1).flatMap((promised) => {
    const votes = ['0-', ...range(promised, 1).flatMap((ballot) => values.split('').map((value) => ballot + value))];
    return product(range(slots).map(() => votes)).map((cast) => [promised, ...cast].join(' '));
  });
}
