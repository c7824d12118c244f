import { describe, expect, it } from 'vitest';
import { readEvents } from '#cluster/events/event-log.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replay } from '#cluster/inline/replay.ts';
import { protocolNamed } from '#protocols/kits.ts';

const S = 1_000_000;
const retire = (node: number, how: object = {}) =>
  ({ type: 'retire', node, replace: false, cancel: false, ...how }) as const;

function cluster(options: object = {}): InlineCluster {
  const header = createHeader(protocolNamed('multipaxos'), {
    nodes: 5,
    clients: 1,
    seed: 7,
    config: { load: { sessions: 0 } },
    ...options,
  });
  return new InlineCluster(header);
}

function membershipLines({ scheduler: { log } }: InlineCluster): string[] {
  const events = log.since({ chunk: 0, offset: 0, seq: 0, at: 0 });
  return [...readEvents(events!)].flatMap((event) => {
    if (event.type === 'retiring') return [`n${event.node} ${event.on ? 'leaves' : 'stays'}: ${event.text}`];
    if (event.type === 'added' || event.type === 'removed') return [`n${event.node} ${event.type}`];
    return event.type === 'members' && event.node === 1 ? [`members ${event.members.join(' ')}`] : [];
  });
}

describe('a retiring server', () => {
  it('a retiring server is removed once the membership change takes effect', () => {
    const run = cluster();
    run.runUntil(10 * S);
    const leader = run.scheduler.roles.leader!;
    const node = leader === 5 ? 4 : 5;
    run.command(retire(node));
    run.runUntil(40 * S);
    const lines = membershipLines(run);
    expect(lines[0]).toBe(`n${node} leaves: waits for the answer of n${leader}`);
    expect(lines.at(-1)).toBe(`n${node} removed`);
    expect(run.scheduler.servers).toEqual([1, 2, 3, 4, 5].filter((one) => one !== node));
    expect(run.scheduler.roles.membership.members).not.toContain(node);
    expect(run.scheduler.retirements.next).toBe(Infinity);
  });

  it('a retiring server can be the leader itself', () => {
    const run = cluster();
    run.runUntil(10 * S);
    const leader = run.scheduler.roles.leader!;
    run.command(retire(leader));
    run.runUntil(60 * S);
    expect(run.scheduler.servers).not.toContain(leader);
    expect(run.scheduler.roles.leader).not.toBeNull();
  });

  it('a retiring server is removed after its replacement has become a member', () => {
    const run = cluster();
    run.runUntil(10 * S);
    const node = run.scheduler.roles.leader === 5 ? 4 : 5;
    run.command(retire(node, { replace: true }));
    run.runUntil(60 * S);
    const lines = membershipLines(run);
    expect(lines.slice(0, 2)).toEqual(['n6 added', `n${node} leaves: waits for n6 to become a member`]);
    expect(lines.at(-1)).toBe(`n${node} removed`);
    expect(run.scheduler.roles.membership.members).toEqual([1, 2, 3, 4, 5, 6].filter((one) => one !== node));
  });

  it('a retiring server waits for a leader, and its removal can be cancelled meanwhile', () => {
    const run = cluster();
    run.command(retire(3));
    run.runUntil(1000);
    expect(membershipLines(run)).toEqual(['n3 leaves: waits for a leader']);
    expect(() => run.command(retire(3))).toThrow('n3 is already being removed');
    run.command(retire(3, { cancel: true }));
    run.runUntil(20 * S);
    expect(membershipLines(run).at(-1)).toBe('n3 stays: its removal was cancelled');
    expect(() => run.command(retire(3, { cancel: true }))).toThrow('n3 is not being removed');
    expect(run.scheduler.servers).toHaveLength(5);
  });

  it('a retiring server stays if the leader rejects the change, and the reason is logged', () => {
    const run = cluster({ nodes: 2 });
    run.runUntil(10 * S);
    run.command({ type: 'request', node: 1, request: { type: 'change-members', remove: [2] } });
    run.runUntil(25 * S);
    run.command(retire(1));
    run.runUntil(40 * S);
    expect(membershipLines(run).at(-1)).toBe('n1 stays: at least one member must remain');
  });

  it('a retiring server is refused if members are fixed or it is the last server', () => {
    const paxos = new InlineCluster(createHeader(protocolNamed('paxos'), { nodes: 3, seed: 1 }));
    expect(() => paxos.command(retire(1))).toThrow('cannot change its members');
    expect(() => cluster({ nodes: 1 }).command(retire(1))).toThrow('n1 is the last server');
  });

  it.each([3, 4])(
    'a run with a retiring server replays to the same digest in engine %i, amid crashes and restarts',
    (engine) => {
      const made = cluster().scheduler.header;
      const run = new InlineCluster({ ...made, engine });
      run.command(retire(2, { replace: true }));
      for (let at = 1; at <= 60; at++) {
        run.runUntil(at * 500_000);
        if (at % 7 === 0) run.command({ type: 'crash', node: run.scheduler.roles.leader ?? 16, point: 'now' });
        if (at % 7 === 2)
          for (const node of [1, 3, 4, 5, 16])
            if (!run.scheduler.stateOf(node).up) run.command({ type: 'restart', node, disk: 'kept' });
        if (at === 30) run.command(retire(3));
      }
      run.runUntil(90 * S);
      expect(run.scheduler.servers).toEqual([1, 4, 5, 6]);
      const { log } = run.scheduler;
      expect(replay(run.run(), run.now).digest).toBe(log.digest);
    },
  );
});
