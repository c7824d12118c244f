import { describe, expect, it } from 'vitest';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { raft } from '#protocols/raft/machine/raft.ts';

const nodes = [1, 2, 3];

function fieldOf(check: () => unknown): string {
  try {
    check();
  } catch (error) {
    if (error instanceof ProtocolError) return error.field;
    throw error;
  }
  return 'nothing wrong';
}

describe('configuration', () => {
  it('the Raft configuration is completed with defaults: PreVote and CheckQuorum are on', () => {
    const config = raft.config(undefined, nodes);
    expect(config).toMatchObject({
      preVote: true,
      checkQuorum: true,
      changes: 'single',
      reads: 'log',
      followers: 'forward',
    });
    expect(config.heartbeat).toBeLessThan(config.electionMin);
    expect(config.load).toMatchObject({ sessions: 1, keys: 8 });
  });

  it('the Raft configuration survives a JSON round trip', () => {
    const given = {
      changes: 'joint',
      reads: 'lease',
      clockDrift: 0,
      preVote: false,
      snapshotEvery: 0,
      load: { sessions: 0, hot: 100 },
    };
    const config = raft.config(given, nodes);
    expect(config).toMatchObject(given);
    expect(raft.config(JSON.parse(JSON.stringify(config)), nodes)).toEqual(config);
  });

  it('Raft configuration errors name the invalid field', () => {
    const cases: readonly [object, string][] = [
      [{ heartbeat: 10 }, 'config.heartbeat'],
      [{ electionMin: 1.5 }, 'config.electionMin'],
      [{ electionMin: 5_000_000, electionMax: 4_999_999 }, 'config.electionMax'],
      [{ electionMin: 9_000_000 }, 'config.electionMax'],
      [{ preVote: null }, 'config.preVote'],
      [{ checkQuorum: 1 }, 'config.checkQuorum'],
      [{ retryAfter: '1' }, 'config.retryAfter'],
      [{ changes: 'both' }, 'config.changes'],
      [{ followers: 'sleep' }, 'config.followers'],
      [{ reads: 'soon' }, 'config.reads'],
      [{ clockDrift: Number.NaN }, 'config.clockDrift'],
      [{ snapshotEvery: -1 }, 'config.snapshotEvery'],
      [{ snapshotKeep: 1_000_001 }, 'config.snapshotKeep'],
      [{ clientTimeout: 0 }, 'config.clientTimeout'],
      [{ load: { keys: 0 } }, 'config.load.keys'],
      [{ quorum: { type: 'majority' } }, 'config.quorum'],
      [[], 'config'],
    ];
    for (const [given, field] of cases)
      expect(
        fieldOf(() => raft.config(given, nodes)),
        JSON.stringify(given),
      ).toBe(field);
  });
});

describe('requests', () => {
  const requests = [
    { type: 'operate', operation: { type: 'put', key: 'x', value: '3' }, server: 2, reads: 'quorum' },
    { type: 'change-members', add: [4], remove: [1] },
    { type: 'campaign' },
    { type: 'transfer', to: 3 },
    { type: 'configure', config: raft.config({ preVote: false, changes: 'joint' }, nodes) },
  ];

  it('Raft requests survive a JSON round trip', () => {
    for (const request of requests) expect(raft.request(JSON.parse(JSON.stringify(request)))).toEqual(request);
  });

  it('Raft requests have readable descriptions', () => {
    expect(requests.map((request) => raft.describeRequest(raft.request(request)))).toEqual([
      'request put x = 3 from n2',
      'add n4 and remove n1',
      'start an election',
      'hand the leadership to n3',
      'use PreVote off, CheckQuorum on, joint membership changes, reads by log, followers forward',
    ]);
  });

  it("Raft requests accept a server's name in place of its ID", () => {
    expect(raft.request({ type: 'transfer', to: 'n3' })).toEqual({ type: 'transfer', to: 3 });
  });

  it("Raft requests that are invalid are refused with the field's name", () => {
    const cases: readonly [unknown, string][] = [
      [{ type: 'transfer' }, 'request.to'],
      [{ type: 'transfer', to: 0 }, 'request.to'],
      [{ type: 'transfer', to: 'c1' }, 'request.to'],
      [{ type: 'transfer', to: 2, now: true }, 'request.now'],
      [{ type: 'change-members', add: [16] }, 'request.add.0'],
      [{ type: 'campaign', term: 2 }, 'request.term'],
      [{ type: 'configure', config: { window: 8 } }, 'config.window'],
      [{ type: 'vote' }, 'request.type'],
      ['campaign', 'request'],
    ];
    for (const [given, field] of cases)
      expect(
        fieldOf(() => raft.request(given)),
        JSON.stringify(given),
      ).toBe(field);
  });
});

describe('timers', () => {
  it('each timer has a distinct description', () => {
    const names = raft.timers(1, 2);
    expect(names).toEqual(expect.arrayContaining(['election', 'heartbeat', 'lease/2']));
    expect(new Set(names.map((name) => raft.describeTimer(name))).size).toBe(names.length);
  });
});
