import { describe, expect, it } from 'vitest';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';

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
  it('the Multi-Paxos configuration is completed with defaults', () => {
    const config = multipaxos.config(undefined, nodes);
    expect(config).toMatchObject({ quorum: { type: 'majority' }, window: 8, followers: 'forward', reads: 'log' });
    expect(config.load).toMatchObject({ sessions: 1, keys: 8 });
  });

  it('the Multi-Paxos configuration survives a JSON round trip', () => {
    const given = { window: 3, reads: 'lease', clockDrift: 0, load: { sessions: 0, hot: 100 }, tellAtOnce: false };
    const config = multipaxos.config(given, nodes);
    expect(multipaxos.config(JSON.parse(JSON.stringify(config)), nodes)).toEqual(config);
  });

  it('the Multi-Paxos configuration omits settings added in later engines unless they are given', () => {
    expect(Object.keys(multipaxos.config({}, nodes))).not.toContain('preVote');
    expect(multipaxos.config({ preVote: false, checkQuorum: true }, nodes)).toMatchObject({
      preVote: false,
      checkQuorum: true,
    });
  });

  it('Multi-Paxos configuration errors name the invalid field', () => {
    const cases: readonly [object, string][] = [
      [{ window: 1025 }, 'config.window'],
      [{ heartbeat: 10 }, 'config.heartbeat'],
      [{ retryAfter: '1' }, 'config.retryAfter'],
      [{ followers: 'sleep' }, 'config.followers'],
      [{ clockDrift: Number.NaN }, 'config.clockDrift'],
      [{ tellAtOnce: 1 }, 'config.tellAtOnce'],
      [{ checkQuorum: 'yes' }, 'config.checkQuorum'],
      [{ preVote: null }, 'config.preVote'],
      [{ quorum: { type: 'counted', phase1: 0, phase2: 1 } }, 'config.quorum.phase1'],
      [{ load: { keys: 0 } }, 'config.load.keys'],
      [{ load: [] }, 'config.load'],
      [{ colour: 'red' }, 'config.colour'],
    ];
    for (const [given, field] of cases) expect(fieldOf(() => multipaxos.config(given, nodes))).toBe(field);
  });
});

describe('requests', () => {
  const requests = [
    { type: 'operate', operation: { type: 'put', key: 'x', value: '3' }, server: 2, reads: 'quorum' },
    { type: 'operate', operation: { type: 'begin' } },
    { type: 'change-members', add: [4], remove: [] },
    { type: 'campaign' },
    { type: 'configure', config: multipaxos.config({ followers: 'refuse' }, nodes) },
  ];

  it('Multi-Paxos requests survive a JSON round trip', () => {
    for (const request of requests) expect(multipaxos.request(JSON.parse(JSON.stringify(request)))).toEqual(request);
  });

  it('Multi-Paxos requests have readable descriptions', () => {
    expect(requests.map((request) => multipaxos.describeRequest(multipaxos.request(request)))).toEqual([
      'request put x = 3 from n2',
      'request begin',
      'add n4',
      'start an election',
      'use majorities, a window of 8, reads by log, followers refuse',
    ]);
  });

  it('server and client timers have readable descriptions', () => {
    expect(['election', 'lease/7', 'next 1', 'ask again 500'].map((name) => multipaxos.describeTimer(name))).toEqual([
      'election timeout',
      'end of the lease of round 7',
      'next operation',
      'retry of a request',
    ]);
  });

  it('Multi-Paxos requests to change members list each server once, sorted, and default to empty lists', () => {
    expect(multipaxos.request({ type: 'change-members', add: [5, 4, 5] })).toEqual({
      type: 'change-members',
      add: [4, 5],
      remove: [],
    });
  });

  it("Multi-Paxos requests that are invalid are refused with the field's name", () => {
    const cases: readonly [object, string][] = [
      [{ type: 'change-members', add: [16] }, 'request.add.0'],
      [{ type: 'operate', operation: { type: 'get', key: 'x' }, reads: 'soon' }, 'request.reads'],
      [{ type: 'campaign', now: true }, 'request.now'],
      [{ type: 'propose' }, 'request.type'],
    ];
    for (const [given, field] of cases) expect(fieldOf(() => multipaxos.request(given))).toBe(field);
  });
});
