// @module-tag slow
/** With one entry in a message, real Raft servers repair logs in part all the time. *No* must still hold. */
import { expect, it, vi } from 'vitest';
import { raftExact } from '#protocols/raft/exact/exact.ts';
import { termAt } from '#protocols/raft/machine/log.ts';
import { stepServer } from '#protocols/raft/machine/server.ts';
import type { Out, ServerState } from '#protocols/raft/machine/state.ts';
import { CONTACT, ELECTION } from '#protocols/raft/machine/timers.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { areMatching, leadersOf, type Logs } from '#test/support/oracles/paper-futures.ts';
import { raftStarter } from '#test/support/protocols/raft-scene.ts';
import { raftLogs } from '#test/support/oracles/reachable-states.ts';

vi.mock('#protocols/raft/machine/messages.ts', async (original) => ({
  ...(await original<object>()),
  ENTRIES_MAX: 1,
}));

/** n6 can win only after n1 has repaired a log in part, and then n5 another. */
const TWO_REPAIRS = ['135', '16', '16', '16', '114', '2', ''];
const start = raftStarter(TWO_REPAIRS.length);

/** Lets a server stand. If it wins, each follower takes at most one entry, and most take none. */
function campaign(servers: readonly ServerState[], candidate: ServerState, random: Random): void {
  const open = new Set(servers.filter(() => nextInteger(random, 0, 3) === 0));
  for (const server of servers) stepServer(server, { type: 'timer', name: CONTACT }, []);
  const inputs: [ServerState, Parameters<typeof stepServer>[1]][] = [[candidate, { type: 'timer', name: ELECTION }]];
  for (const [server, input] of inputs) {
    const out: Out = [];
    stepServer(server, input, out);
    for (const { to, message } of out.filter((effect) => effect.type === 'send')) {
      const receiver = servers[to - 1]!;
      if (message.type === 'append-entries' && !open.has(receiver)) continue;
      if (
        message.type === 'append-entries' &&
        termAt(receiver, message.prevIndex) === message.prevTerm &&
        termAt(receiver, message.prevIndex + 1) !== message.entries[0]?.term
      )
        open.delete(receiver);
      inputs.push([receiver, { type: 'message', from: server.node, message }]);
    }
  }
}

/** The terms of the first entries of all leaders in random runs. */
function firstEntries(logs: Logs, runs: number, random: Random): Set<number | null> {
  const terms = new Set<number | null>();
  for (let run = 0; run < runs; run++) {
    const servers = start(logs);
    for (let turn = 0; turn < 4; turn++) {
      // The server with the median log is the weakest that can win, and the likeliest to lack an entry.
      const sorted = servers.toSorted((a, b) => termAt(a, a.last)! - termAt(b, b.last)! || a.last - b.last);
      const candidate = nextInteger(random, 0, 4) === 0 ? nextItem(random, servers) : sorted[servers.length >> 1]!;
      campaign(servers, candidate, random);
      if (candidate.mode === 'leader') terms.add(termAt(candidate, 1));
    }
  }
  return terms;
}

it('an entry that two partial repairs in a row replace is left to the search', () => {
  expect(leadersOf(TWO_REPAIRS).every((log) => log.startsWith('1'))).toBe(true);
  expect(firstEntries(TWO_REPAIRS, 200, createRandom(1))).toContain(2);
  expect(raftExact.analyse({ servers: start(TWO_REPAIRS), packets: [] }, 1)).toHaveProperty('outside');
});

it('no run elects a leader without an entry that was called final', () => {
  const random = createRandom(2);
  const all = raftLogs(6, 3);
  for (let left = breadth(8, 100); left > 0;) {
    const logs = TWO_REPAIRS.map((log) => (nextInteger(random, 0, 2) === 0 ? nextItem(random, all) : log));
    if (!areMatching(logs)) continue;
    const analysis = raftExact.analyse({ servers: start(logs), packets: [] }, 1);
    const claimed = new Set('outside' in analysis ? [] : analysis.outcomes.map(({ entry }) => entry?.round));
    if (claimed.size !== 1 || claimed.has(undefined)) continue;
    expect(firstEntries(logs, breadth(20, 100), random), String(logs)).toEqual(claimed);
    left--;
  }
});
