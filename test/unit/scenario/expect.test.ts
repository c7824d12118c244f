import { describe, expect, test } from 'vitest';
import type { EventBody, RunEvent } from '#cluster/events/events.ts';
import { ExpectationJudge } from '#scenario/expectations/expect.ts';
import { readExpectation } from '#scenario/expectations/expectations.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { slotRecord } from '#protocols/paxos/machine/state.ts';

const protocol = protocolNamed('paxos');
const nodes = [1, 2, 3];
const second = 1_000_000;
/** A phase-2 quorum of one, so that a single vote chooses a value. */
const run = createHeader(protocol, {
  nodes: 3,
  seed: 1,
  config: { quorum: { type: 'counted', phase1: 3, phase2: 1 } },
});

/** Events with their times in seconds. */
type TimedEvents = readonly (readonly [number, EventBody])[];

function judgeExpectation(
  text: string,
  timedEvents: TimedEvents,
  { until = 30, end = until }: { until?: number; end?: number } = {},
): { state: string; why: string } {
  const list = [readExpectation(text, { protocol, nodes, clients: 0 })];
  const judge = new ExpectationJudge({ list, until: until * second, run }, protocol);
  timedEvents.forEach(([at, body], seq) => judge.take({ seq, at: Math.round(at * second), ...body } as RunEvent));
  judge.end(end * second);
  const { state, why } = judge.states()[0]!;
  return { state, why };
}

const chosen = (node: number, slot: number, value: string): EventBody => {
  return { type: 'chosen', node, slot, value, rank: { round: 1, node: 1 }, quorum: [], sort: 'command' };
};
const voted = (node: number, slot: number, value: string): EventBody => {
  const ballot = { round: 1, node: 1 };
  return {
    type: 'save',
    node,
    records: [slotRecord(slot, { promised: ballot, acceptedBallot: ballot, acceptedValue: value })],
  };
};
const start = (node: number, incarnation = 1): EventBody => ({ type: 'start', node, incarnation, disk: 'kept' });
const crash = (node: number): EventBody => ({ type: 'crash', node, point: 'now', error: '' });
const send = (packet: number, from: number, to: number, name: string): EventBody => {
  const kind = protocol.messages.findIndex((message) => message.name === name);
  return { type: 'send', node: from, packet, to, due: 0, kind, body: new Uint8Array() };
};
const deliver = (packet: number, node: number): EventBody => ({ type: 'deliver', node, packet });
const groups = (...given: number[][]): EventBody => ({ type: 'partition', groups: given });

describe('a positive expectation', () => {
  test('an expectation stays open until its event happens, and is then met', () => {
    const judge = new ExpectationJudge(
      { list: [readExpectation('red chosen', { protocol, nodes, clients: 0 })], until: 30 * second, run },
      protocol,
    );
    judge.take({ seq: 0, at: 2 * second, ...voted(1, 1, 'blue') } as RunEvent);
    expect(judge.states()).toEqual([{ text: 'red chosen', state: 'open', why: '' }]);
    judge.take({ seq: 1, at: 2.5 * second, ...voted(1, 2, 'red') } as RunEvent);
    expect(judge.states()).toEqual([{ text: 'red chosen', state: 'met', why: 'it happened at 2.5 s' }]);
  });

  test('an expectation is broken at its deadline; "within" is inclusive and the scenario\'s end is exclusive', () => {
    expect(judgeExpectation('chosen within 3 s', [[3, voted(1, 1, 'a')]]).state).toBe('met');
    expect(judgeExpectation('chosen within 3 s', [[3.1, voted(1, 1, 'a')]])).toEqual({
      state: 'broken',
      why: 'it had not happened by 3 s',
    });
    expect(judgeExpectation('chosen', [[30, voted(1, 1, 'a')]])).toEqual({
      state: 'broken',
      why: 'it had not happened by 30 s',
    });
    expect(judgeExpectation('chosen', [], { end: 10 })).toEqual({ state: 'open', why: '' });
  });

  test('an expectation counts instances, and ignores a second vote in the same instance', () => {
    const timedEvents: TimedEvents = [
      [1, voted(1, 1, 'a')],
      [2, voted(2, 1, 'a')],
      [3, voted(1, 2, 'b')],
    ];
    expect(judgeExpectation('at least 2 instances chosen', timedEvents)).toEqual({
      state: 'met',
      why: 'it happened for the 2nd time at 3 s',
    });
    expect(judgeExpectation('at least 3 instances chosen', timedEvents).why).toBe(
      'it had happened only 2 of 3 times by 30 s',
    );
    expect(judgeExpectation('at most 2 instances chosen', timedEvents).state).toBe('met');
    expect(judgeExpectation('at most 1 instances chosen', timedEvents)).toEqual({
      state: 'broken',
      why: 'it happened for the 2nd time at 3 s, more than once',
    });
    expect(judgeExpectation('exactly 2 instances chosen', timedEvents).state).toBe('met');
    expect(judgeExpectation('exactly 3 instances chosen', timedEvents).state).toBe('broken');
    expect(judgeExpectation('exactly 2 instances chosen', timedEvents, { end: 10 }).state).toBe('open');
  });
});

describe('a "never" expectation', () => {
  const timedEvents: TimedEvents = [
    [1, voted(1, 1, 'a')],
    [9, { type: 'violation', check: 'Agreement', slot: 1, text: '', events: [] }],
  ];
  test('a "never" expectation with a count allows fewer occurrences', () => {
    const twice: TimedEvents = [...timedEvents, [3, voted(1, 2, 'b')]];
    expect(judgeExpectation('never 3 instances chosen', twice).state).toBe('met');
    expect(judgeExpectation('never 2 instances chosen', twice).state).toBe('broken');
    expect(judgeExpectation('never 2 instances chosen', []).why).toBe('it did not happen');
  });

  test.each([
    ['never n1 joins', 'Single-decree Paxos cannot change its members'],
    ['never a client answered', 'the run has no clients'],
    ['never n1 applies slot 1', 'Single-decree Paxos has no log to apply'],
  ])('a "never" expectation is not evaluated if its event is impossible: %s', (expected, why) => {
    expect(judgeExpectation(expected, timedEvents)).toEqual({ state: 'not-evaluated', why });
  });

  test('a "never" expectation is broken immediately, but met only at the end', () => {
    expect(judgeExpectation('never two values', timedEvents)).toEqual({ state: 'broken', why: 'it happened at 9 s' });
    expect(judgeExpectation('two values', timedEvents)).toEqual({ state: 'met', why: 'it happened at 9 s' });
    expect(judgeExpectation('never two values', timedEvents, { until: 8 })).toEqual({
      state: 'met',
      why: 'it did not happen',
    });
    expect(judgeExpectation('nothing chosen before 500 ms', timedEvents)).toEqual({
      state: 'met',
      why: 'it did not happen by 500 ms',
    });
    expect(judgeExpectation('nothing chosen before 2 s', timedEvents).state).toBe('broken');
  });
});

describe('an expectation with "after"', () => {
  const timedEvents: TimedEvents = [
    [0, start(1)],
    [1, groups([1, 2], [3])],
    [2, chosen(3, 1, 'a')],
    [5, groups([1, 2, 3])],
    [9, chosen(3, 2, 'b')],
  ];
  test('an expectation with "after" counts only later events, within its time limit', () => {
    expect(judgeExpectation('n3 learns within 5 s after heal', timedEvents)).toEqual({
      state: 'met',
      why: 'it happened at 9 s',
    });
    expect(judgeExpectation('n3 learns within 3 s after heal', timedEvents)).toEqual({
      state: 'broken',
      why: 'it had not happened by 8 s',
    });
    expect(judgeExpectation('n3 learns nothing after heal', timedEvents).state).toBe('broken');
    expect(judgeExpectation('n3 learns nothing within 3 s after heal', timedEvents).state).toBe('met');
  });

  test('an expectation with "after" is broken if the condition never comes true', () => {
    expect(judgeExpectation('n3 learns after n3 crashes', timedEvents)).toEqual({
      state: 'broken',
      why: 'the condition after "after" had not come true by 30 s',
    });
    expect(judgeExpectation('n3 learns after 3 promises', timedEvents).why).toContain('(0 of 3 times)');
  });
});

describe('an expectation that several nodes learn', () => {
  const up: TimedEvents = nodes.map((node) => [0, start(node)]);
  test('an expectation that several nodes learn is met when all listed running nodes know the value at the same time', () => {
    const timedEvents: TimedEvents = [...up, [1, chosen(1, 1, 'a')], [2, chosen(2, 1, 'a')]];
    expect(judgeExpectation('everyone learns', timedEvents).state).toBe('broken');
    expect(judgeExpectation('everyone learns a', [...timedEvents, [3, chosen(3, 1, 'a')]]).why).toBe(
      'it happened at 3 s',
    );
    expect(judgeExpectation('n1 and n2 learn', timedEvents).state).toBe('met');
    expect(judgeExpectation('n1 and n2 learn b', timedEvents).state).toBe('broken');
    expect(judgeExpectation('n1 and n2 learn in instance 2', timedEvents).state).toBe('broken');
    const without3: TimedEvents = [...up, [1, crash(3)], [1, chosen(1, 1, 'a')], [2, chosen(2, 1, 'a')]];
    expect(judgeExpectation('everyone learns', without3).state).toBe('met');
  });

  test('an expectation that several nodes learn requires every instance to be known, and a crash forgets learned values', () => {
    const forgotten: TimedEvents = [
      ...up,
      [1, chosen(1, 1, 'a')],
      [2, crash(1)],
      [3, start(1, 2)],
      [4, chosen(2, 1, 'a')],
    ];
    expect(judgeExpectation('n1 and n2 learn', forgotten).state).toBe('broken');
    const second: TimedEvents = [...up, [1, chosen(1, 1, 'a')], [2, chosen(1, 2, 'b')], [3, chosen(2, 1, 'a')]];
    expect(judgeExpectation('n1 and n2 learn', second).state).toBe('broken');
    expect(judgeExpectation('n1 and n2 learn instance 1', second).state).toBe('met');
    expect(judgeExpectation('n1 and n2 learn a', second).state).toBe('met');
  });
});

test('messages, refusals, leaders, disks and restarts can be expected', () => {
  const timedEvents: TimedEvents = [
    [0, start(1)],
    [0, start(2)],
    [1, send(1, 1, 2, 'prepare')],
    [1.1, { type: 'duplicate', packet: 2, of: 1, due: 0 }],
    [2, deliver(1, 2)],
    [2.5, { type: 'lost', packet: 2, cause: 'loss', progress: 0.5 }],
    [2.8, { type: 'save', node: 2, records: [] }],
    [3, { type: 'save', node: 2, records: [{ key: 'round', value: 1 }] }],
    [3, send(3, 2, 1, 'nack')],
    [4, deliver(3, 1)],
    [5, send(4, 1, 2, 'accept')],
    [6, send(5, 2, 1, 'accept')],
    [7, crash(2)],
    [8, start(2, 2)],
    [9, { type: 'cut', links: [{ from: 1, to: 2 }] }],
    [10, { type: 'mend', links: [{ from: 1, to: 2 }] }],
  ];
  const at = (text: string) => judgeExpectation(text, timedEvents).why;
  expect(at('prepare to n2')).toBe('it happened at 2 s');
  expect(at('prepare from n2')).toBe('it had not happened by 30 s');
  expect(at('prepare sent')).toBe('it happened at 1 s');
  expect(at('prepare lost')).toBe('it happened at 2.5 s');
  expect(at('n2 saves')).toBe('it happened at 3 s');
  expect(at('n1 refused')).toBe('it happened at 4 s');
  expect(at('n1 leads')).toBe('it happened at 5 s');
  expect(at('leader changes')).toBe('it happened at 6 s');
  expect(at('n2 crashes')).toBe('it happened at 7 s');
  expect(at('n2 restarts')).toBe('it happened at 8 s');
  expect(at('never n1 restarts')).toBe('it did not happen');
  expect(at('parted')).toBe('it happened at 9 s');
  expect(at('healed')).toBe('it happened at 10 s');
});

describe('an expectation about an unknown check', () => {
  test('an expectation about an unknown check is not evaluated when a saved run names it', () => {
    const list = ['never Agreemint violated', 'never Agreement violated', 'chosen after Foo violated'].map((text) => {
      return readExpectation(text, { protocol, nodes, clients: 0, saved: true });
    });
    const judge = new ExpectationJudge({ list, until: 30 * second, run }, protocol);
    judge.end(30 * second);
    expect(judge.states().map(({ state, why }) => [state, why])).toEqual([
      ['not-evaluated', 'there is no check "Agreemint" in Single-decree Paxos'],
      ['met', 'it did not happen'],
      ['not-evaluated', 'there is no check "Foo" in Single-decree Paxos'],
    ]);
  });
});

test('values are compared after Unicode normalization, except in engine 3', () => {
  const value = 'Ba\u0308r\u00a0\u00b5';
  const list = [readExpectation('"B\u00e4r \u03bc" chosen', { protocol, nodes, clients: 0 })];
  const stateIn = (engine: number) => {
    const judge = new ExpectationJudge({ list, until: 30 * second, run: { ...run, engine } }, protocol);
    judge.take({ seq: 0, at: second, ...voted(1, 1, value) } as RunEvent);
    judge.take({ seq: 1, at: second, ...chosen(1, 1, value) } as RunEvent);
    return judge.states()[0]!.state;
  };
  expect([stateIn(4), stateIn(3)]).toEqual(['met', 'open']);
});

test('"n3 joins" is not met when another server joins, except in engine 3', () => {
  const log = protocolNamed('multipaxos');
  const members = createHeader(log, { nodes: 3, seed: 1 });
  const joins = (node: string, now: number[], engine = 4) => {
    const list = [readExpectation(`${node} joins`, { protocol: log, nodes, clients: 2 })];
    const judge = new ExpectationJudge({ list, until: 30 * second, run: { ...members, engine } }, log);
    judge.take({ seq: 0, at: second, type: 'members', node: 1, slot: 9, members: now } as RunEvent);
    return judge.states()[0]!.state;
  };
  expect([joins('n3', [1, 2, 3, 4]), joins('n4', [1, 2, 3, 4]), joins('n3', [1, 2, 3, 4], 3)]).toEqual([
    'open',
    'met',
    'met',
  ]);
});

test('an answer of several words is the same with and without quotation marks', () => {
  const log = protocolNamed('multipaxos');
  const header = createHeader(log, { nodes: 3, seed: 1 });
  const body = {
    type: 'return',
    node: 16,
    session: 1001,
    sequence: 1,
    result: '{"type":"value","value":"two words"}',
  } as const;
  for (const text of ['c1 answered "two words"', 'c1 answered two words']) {
    const list = [readExpectation(text, { protocol: log, nodes, clients: 1 })];
    const judge = new ExpectationJudge({ list, until: 30 * second, run: header }, log);
    judge.take({ seq: 0, at: second, ...body });
    expect(judge.states()[0]!.state, text).toBe('met');
  }
});

describe('linearizability', () => {
  const log = protocolNamed('multipaxos');
  const history = createHeader(log, { nodes: 3, seed: 1 });
  const invoke = (sequence: number, operation: object): EventBody => {
    return { type: 'invoke', node: 16, session: 1001, sequence, operation: JSON.stringify(operation) };
  };
  const answer = (sequence: number, result: object): EventBody => {
    return { type: 'return', node: 16, session: 1001, sequence, result: JSON.stringify(result) };
  };
  const put = [invoke(1, { type: 'put', key: 'x', value: '1' }), answer(1, { type: 'done' })];
  const read = (value: string): EventBody[] => [
    invoke(2, { type: 'get', key: 'x' }),
    answer(2, { type: 'value', value }),
  ];

  function stateOf(text: string, timedEvents: readonly EventBody[], split = 0): { state: string; why: string } {
    const expected = {
      list: [readExpectation(text, { protocol: log, nodes, clients: 2 })],
      until: 30 * second,
      run: history,
    };
    const events = timedEvents.map((body, seq) => ({ seq, at: (seq + 1) * second, ...body }) as RunEvent);
    const first = new ExpectationJudge(expected, log);
    events.slice(0, split).forEach((event) => first.take(event));
    const judge = new ExpectationJudge(expected, log, first.save());
    events.slice(split).forEach((event) => judge.take(event));
    expect(judge.states()[0]!.state).toBe('open');
    judge.end(30 * second);
    return judge.states()[0]!;
  }

  test.each([
    ['never Linearizability violated', '1', 'met', 'what clients saw is linearizable'],
    ['never Linearizability violated', '2', 'broken', 'what clients saw is not linearizable'],
    ['Linearizability violated', '2', 'met', 'what clients saw is not linearizable'],
    ['Linearizability violated', '1', 'broken', 'what clients saw is linearizable'],
  ])('%s, where %s was read after 1 was written, is %s', (text, value, state, why) => {
    for (const split of [0, 3]) expect(stateOf(text, [...put, ...read(value)], split)).toMatchObject({ state, why });
  });

  test('linearizability is not evaluated if no client made a request', () => {
    const state = stateOf('never Linearizability violated', []);
    expect(state).toMatchObject({ state: 'not-evaluated', why: 'no client asked for anything' });
  });

  test.each([
    'never Linearizability violated within 3 s',
    'never Linearizability violated after healed',
    'chosen after Linearizability violated',
  ])('linearizability is checked only at the end of the run, so %s is refused', (text) => {
    expect(() => readExpectation(text, { protocol: log, nodes, clients: 2 })).toThrow('is judged when the run is over');
  });

  test('linearizability is an unknown check in a run without clients', () => {
    const vocabulary = { protocol, nodes, clients: 0 };
    expect(() => readExpectation('never Linearizability violated', vocabulary)).toThrow(
      'there is no check "Linearizability"',
    );
  });
});

test('a value counts as chosen when a quorum has saved its votes; in engine 3, when a learner reports it', () => {
  const list = ['chosen', '2 instances chosen', 'a node learns', 'everyone learns'].map((text) =>
    readExpectation(text, { protocol, nodes, clients: 0 }),
  );
  const statesIn = (engine: number, ...timedEvents: EventBody[]) => {
    const judge = new ExpectationJudge({ list, until: 30 * second, run: { ...run, engine } }, protocol);
    timedEvents.forEach((body, seq) => judge.take({ seq, at: second, ...body } as RunEvent));
    return judge.states().map(({ state }) => state);
  };
  const both = {
    type: 'save',
    node: 2,
    records: [voted(2, 1, 'a'), voted(2, 2, 'b')].flatMap((one) => ('records' in one ? one.records : [])),
  } as EventBody;
  expect(statesIn(4, start(2), both)).toEqual(['met', 'met', 'open', 'open']);
  expect(statesIn(3, start(2), both)).toEqual(['open', 'open', 'open', 'open']);
  // "everyone learns" covers every chosen value, even one that no learner has reported.
  expect(statesIn(4, start(2), both, chosen(2, 1, 'a'))).toEqual(['met', 'met', 'met', 'open']);
  expect(statesIn(3, start(2), both, chosen(2, 1, 'a'))).toEqual(['met', 'open', 'met', 'met']);
});
