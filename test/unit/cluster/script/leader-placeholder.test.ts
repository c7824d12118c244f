/** The `leader` placeholder in scripts: files keep it, and it resolves to the current leader when the command fires. */
import { describe, expect, it } from 'vitest';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { LEADER } from '#cluster/commands/leader.ts';
import { namesLeader, resolveRoles } from '#cluster/script/leader-placeholder.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { eventsOf } from '#test/support/events.ts';
import { runOf } from '#test/support/scenarios.ts';

describe('the leader placeholder', () => {
  it('the leader placeholder resolves to the leading node in every field', () => {
    expect(resolveRoles({ type: 'crash', node: LEADER, point: 'now' }, 3)).toEqual({
      type: 'crash',
      node: 3,
      point: 'now',
    });
    const cut = {
      type: 'cut',
      links: [
        { from: LEADER, to: 2 },
        { from: 2, to: LEADER },
      ],
    } as const;
    expect(resolveRoles({ ...cut, links: [...cut.links] }, 1)).toEqual({
      type: 'cut',
      links: [
        { from: 1, to: 2 },
        { from: 2, to: 1 },
      ],
    });
    const change = { type: 'request', node: LEADER, request: { type: 'change-members', remove: [LEADER] } } as const;
    expect(resolveRoles(change, 2)).toEqual({
      type: 'request',
      node: 2,
      request: { type: 'change-members', remove: [2] },
    });
  });

  it('the leader placeholder moves the leader out of its other partition group', () => {
    const apart = { type: 'partition', groups: [[LEADER], [1, 2, 3]] } as const;
    expect(resolveRoles({ type: 'partition', groups: apart.groups.map((group) => [...group]) }, 2)).toEqual({
      type: 'partition',
      groups: [[2], [1, 3]],
    });
  });

  it('the leader placeholder is not confused with the value "leader"', () => {
    expect(namesLeader({ type: 'propose', node: 1, value: 'leader' })).toBe(false);
  });

  it('the leader placeholder is refused if no node leads or a link would join the leader to itself', () => {
    expect(() => resolveRoles({ type: 'crash', node: LEADER, point: 'now' }, null)).toThrow('no node leads now');
    const link = { type: 'link', from: LEADER, to: 2, settings: null } as const;
    expect(() => resolveRoles(link, 2)).toThrow('n2 leads now, and a link joins two nodes');
  });
});

describe.each(['paxos', 'multipaxos'])('the leader placeholder in a %s scenario', (protocol) => {
  const proposal = protocol === 'paxos' ? '  - { at: 1 s, type: propose, node: n2, value: red }\n' : '';
  const { header } = runOf(
    `synod: 1\ntitle: T\nprotocol: ${protocol}\nnodes: 3\nseed: 4\ncommands:\n${proposal}` +
      '  - { at: 0 s, type: crash, node: leader }\n' +
      '  - { at: 15 s, type: crash, node: the leader }\n' +
      'until: 20 s\n',
  );
  const cluster = new InlineCluster(header);
  cluster.runUntil(20_000_000);
  const { journal } = cluster.run();

  it('the leader placeholder resolves when the command fires, and the journal records the node', () => {
    const leads = eventsOf(cluster.scheduler.log).find(({ type }) => type === 'lead');
    const leader = leads?.type === 'lead' ? leads.node : 2;
    expect(journal.find(({ refused, command }) => refused === undefined && command.type === 'crash')).toMatchObject({
      at: 15_000_000,
      command: { type: 'crash', node: leader },
    });
    expect(cluster.scheduler.refused).toMatchObject([{ at: 0, error: 'no node leads now' }]);
  });

  it('the leader placeholder stays in the saved script, and the run replays exactly', () => {
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    const text = runFileText({
      title: 'T',
      app: '0.1.0',
      run: cluster.run(),
      end,
      digest: cluster.digest,
      marks: [],
      expect: null,
    });
    const opened = openRunFile(text, 'saved.synod');
    expect(opened.run).toEqual(cluster.run());
    expect(opened.run.header.script?.at(-1)?.command).toMatchObject({ type: 'crash', node: 'leader' });
    const again = new InlineCluster(opened.run.header);
    expect(finish(replayTo(again, opened.run.journal, opened.end))).toBe(null);
    expect(again.digest).toBe(cluster.digest);
  });
});
