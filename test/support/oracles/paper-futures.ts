/** Finds the entries of all future Raft leaders by brute force over the paper's rules. It shares no code with the product. */

/** Each server's log, as the digits of its terms. */
export type Logs = readonly string[];

const recency = (log: string): number => Number(log.at(-1) ?? 0) * 100 + log.length;

export function leadersOf(logs: Logs): string[] {
  return [...new Set(logs)].filter(
    (log) => 2 * logs.filter((one) => recency(one) <= recency(log)).length > logs.length,
  );
}

/**
 * One step: a server wins an election, and then either appends an entry or sends one follower any prefix of its log.
 * A leader that does more is the same as one that is elected again.
 */
function* stepsFrom(logs: Logs, newTerms: readonly number[]): Generator<Logs> {
  const term = newTerms.find((one) => logs.every((log) => Number(log.at(-1) ?? 0) < one));
  for (const leader of leadersOf(logs)) {
    if (term !== undefined) yield logs.with(logs.indexOf(leader), leader + term);
    for (const follower of new Set(logs))
      for (let length = leader.length; !follower.startsWith(leader.slice(0, length)); length--)
        yield logs.with(logs.indexOf(follower), leader.slice(0, length));
  }
}

/**
 * Returns, for each start, the logs with which a server can ever be elected, and the number of states visited.
 * @param newTerms the terms in which leaders may append, ascending and above those of the starts
 */
export function futureLeaders(
  starts: readonly Logs[],
  newTerms: readonly number[],
): { leaders: string[][]; visited: number } {
  interface Node {
    readonly logs: Logs;
    readonly sources: Node[];
    leaders: bigint;
  }
  const bits = new Map<string, bigint>();
  const bitOf = (log: string): bigint => bits.get(log) ?? bits.set(log, 1n << BigInt(bits.size)).get(log)!;
  const nodes = new Map<string, Node>();
  function nodeOf(logs: Logs): Node {
    const key = logs.toSorted().join();
    if (!nodes.has(key))
      nodes.set(key, { logs, sources: [], leaders: leadersOf(logs).reduce((all, log) => all | bitOf(log), 0n) });
    return nodes.get(key)!;
  }
  const first = starts.map(nodeOf);
  for (const node of nodes.values()) for (const next of stepsFrom(node.logs, newTerms)) nodeOf(next).sources.push(node);
  const changed = new Set([...nodes.values()].reverse());
  for (const node of changed) {
    changed.delete(node);
    for (const source of node.sources) {
      if ((node.leaders & ~source.leaders) !== 0n) changed.add(source);
      source.leaders |= node.leaders;
    }
  }
  const leaders = first.map((node) => [...bits].flatMap(([log, bit]) => (node.leaders & bit ? [log] : [])));
  return { leaders, visited: nodes.size };
}

/** Whether the logs obey Log Matching, with one leader for each term. */
export function areMatching(logs: Logs): boolean {
  const before = (log: string, term: string): string => log.slice(0, log.indexOf(term));
  return logs.every((log) =>
    log.split('').every((term) => logs.every((one) => !one.includes(term) || before(one, term) === before(log, term))),
  );
}

/** Follows a counter-example as it is worded, and returns its last leader's log. Throws at an illegal step. */
export function followExample(start: Logs, example: string): string {
  const logs = [...start];
  const named = (text: string): number[] => [...text.matchAll(/n(\d)/g)].map(([, digit]) => Number(digit) - 1);
  let own = '';
  for (const sentence of example.split('. ').slice(0, -1)) {
    const [election, action = ''] = sentence.split(', and ');
    const voters = named(election!);
    own = logs[voters[0]!]!;
    if (2 * new Set(voters).size <= logs.length || voters.some((at) => recency(logs[at]!) > recency(own)))
      throw new Error(`no majority: ${sentence}`);
    if (action.startsWith('appends')) logs[voters[0]!] += String(1 + Math.max(...logs.join('').split('').map(Number)));
    const sent = own.slice(0, Number(/up to entry (\d+)/.exec(action)?.[1]));
    for (const at of named(action)) if (!logs[at]!.startsWith(sent)) logs[at] = sent;
  }
  return own;
}
