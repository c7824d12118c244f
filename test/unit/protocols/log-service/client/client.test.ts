import { describe, expect, it } from 'vitest';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { Operation, OperationResult } from '#protocols/log-service/operation.ts';
import {
  forkClient,
  initClient,
  memoryOfClient,
  stepClient,
  viewClient,
} from '#protocols/log-service/client/client.ts';
import type { ClientInput, LogClientState } from '#protocols/log-service/client/client.ts';
import type { LoadConfig } from '#protocols/log-service/client/config.ts';
import type { ClientMessage, ClientRequest } from '#protocols/log-service/messages/client-messages.ts';
import type { MultiPaxosConfig } from '#protocols/multipaxos/machine/config.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import type { Effect } from '#protocols/kit/protocol.ts';

const C1 = 16;

const NO_LOAD: LoadConfig = { sessions: 0, pause: 1_000_000, transactions: 0, reads: 0, swaps: 0, keys: 8, hot: 25 };

function configWith(load: Partial<LoadConfig> = {}, rest: Partial<MultiPaxosConfig> = {}): MultiPaxosConfig {
  return multipaxos.config({ ...rest, load: { ...NO_LOAD, ...load } }, [1, 2, 3]);
}

type Out = Effect<ClientMessage>[];

class ClientHarness {
  readonly state: LogClientState;
  constructor(config: MultiPaxosConfig, incarnation = 1, seed = 7) {
    const nodes = [1, 2, 3];
    this.state = initClient({
      engine: ENGINE_VERSION,
      node: C1,
      nodes,
      peers: nodes,
      clients: [C1],
      incarnation,
      config,
      seed,
    });
  }

  step(input: ClientInput): Out {
    return stepClient(this.state, input);
  }

  start(): Out {
    return this.step({ type: 'start', stored: [] });
  }

  ask(operation: Operation, more: { server?: number; reads?: MultiPaxosConfig['reads'] } = {}, id = 1): Out {
    return this.step({ type: 'request', id, request: { type: 'operate', operation, ...more } });
  }

  answer(session: number, sequence: number, result: OperationResult, from = 1): Out {
    return this.step({ type: 'message', from, message: { type: 'response', session, sequence, result } });
  }

  redirect(session: number, sequence: number, leader: number, from = 1): Out {
    return this.step({
      type: 'message',
      from,
      message: { type: 'redirect', session, sequence, leader, why: 'follows' },
    });
  }

  fire(name: string): Out {
    return this.step({ type: 'timer', name });
  }
}

function requests(out: Out): { to: number; message: ClientRequest }[] {
  return out.flatMap((e) =>
    e.type === 'send' && e.message.type === 'request' ? [{ to: e.to, message: e.message }] : [],
  );
}

const types = (out: Out) => out.map(({ type }) => type);
const put: Operation = { type: 'put', key: 'x', value: '3' };
const done: OperationResult = { type: 'done' };

describe("a client given a user's request", () => {
  it("a client with a user's request logs the invocation, asks a server and replies with the result", () => {
    const client = new ClientHarness(configWith());
    expect(client.start()).toEqual([]);
    const out = client.ask(put, { server: 2 }, 9);
    expect(types(out)).toEqual(['invoke', 'send', 'setTimer']);
    expect(out[0]).toEqual({ type: 'invoke', session: 1500, sequence: 1, operation: JSON.stringify(put) });
    expect(requests(out)).toEqual([
      {
        to: 2,
        message: { type: 'request', client: C1, session: 1500, sequence: 1, operation: put, reads: null, hops: 0 },
      },
    ]);
    expect(client.answer(1500, 1, done)).toEqual([
      { type: 'cancelTimer', name: 'ask again 500' },
      { type: 'return', session: 1500, sequence: 1, result: JSON.stringify(done) },
      {
        type: 'reply',
        id: 9,
        reply: { ok: true, outcome: 'done', text: 'put x = 3: done (answered by n1)', data: done },
      },
    ]);
  });

  it("a client with a user's request replies with a failure when the service refuses", () => {
    const client = new ClientHarness(configWith());
    client.ask({ type: 'commit', transaction: 4 });
    const refused: OperationResult = { type: 'refused', why: 'there is no transaction #4' };
    const out = client.answer(1500, 1, refused);
    const text = 'commit #4: refused: there is no transaction #4 (answered by n1)';
    expect(out.at(-1)).toEqual({ type: 'reply', id: 1, reply: { ok: false, outcome: 'refused', text, data: refused } });
  });

  it("a client with a user's request runs one operation per session and reuses idle sessions", () => {
    const client = new ClientHarness(configWith());
    const sessions = [client.ask(put), client.ask(put)].flatMap(requests).map(({ message }) => message.session);
    expect(sessions).toEqual([1500, 1501]);
    client.answer(1500, 1, done);
    expect(requests(client.ask(put))[0]!.message).toMatchObject({ session: 1500, sequence: 2 });
    expect(viewClient(client.state)).toMatchObject({
      status: 'waits for 2 answers',
      client: {
        done: 1,
        waitingCount: 2,
        waiting: [
          { session: 1501, sequence: 1, text: 'put x = 3', attempts: 1 },
          { session: 1500, sequence: 2 },
        ],
      },
    });
    expect(memoryOfClient(client.state)).toMatchObject({
      answered: 1,
      sessions: { 1500: { operations: 2 }, 1501: { operations: 1 } },
    });
  });

  it('a client uses new session numbers after a restart', () => {
    expect(requests(new ClientHarness(configWith(), 3).ask(put))[0]!.message.session).toBe(3500);
  });

  it('a client refuses a request if all sessions are busy or the request is meant for a server', () => {
    const client = new ClientHarness(configWith());
    for (let i = 0; i < 500; i++) client.ask(put);
    expect(client.ask(put)).toMatchObject([{ type: 'reply', reply: { ok: false } }]);
    expect(client.step({ type: 'request', id: 2, request: { type: 'campaign' } })).toMatchObject([
      { reply: { ok: false } },
    ]);
  });
});

describe('a client without an answer', () => {
  it('a client without an answer keeps retrying on other servers with the same sequence number', () => {
    const client = new ClientHarness(configWith());
    client.ask(put, { server: 3 });
    const asked = Array.from({ length: 6 }, () => requests(client.fire('ask again 500'))[0]!);
    for (const { message } of asked) expect(message).toMatchObject({ session: 1500, sequence: 1 });
    expect(new Set(asked.map(({ to }) => to))).toEqual(new Set([1, 2, 3]));
    expect(viewClient(client.state).client!.waiting[0]!.attempts).toBe(7);
  });

  it('a client without an answer sends its next operation to the server that answered', () => {
    const client = new ClientHarness(configWith());
    client.ask(put);
    client.answer(1500, 1, done, 3);
    expect(requests(client.ask(put))[0]!.to).toBe(3);
  });

  it('a client without an answer retries a local read only on the named server', () => {
    const client = new ClientHarness(configWith());
    client.ask({ type: 'get', key: 'x' }, { server: 3, reads: 'local' });
    expect(requests(client.fire('ask again 500'))).toMatchObject([{ to: 3, message: { reads: 'local' } }]);
    expect(client.redirect(1500, 1, 1, 3)).toEqual([]);
    const { leader } = client.state;
    client.answer(1500, 1, { type: 'value', value: null }, 3);
    expect(client.state.leader).toBe(leader);
    client.ask(put, { server: 3, reads: 'local' });
    expect(requests(client.fire('ask again 500'))[0]!.to).not.toBe(3);
  });

  it('a client without an answer follows redirects, but backs off from a loop', () => {
    const client = new ClientHarness(configWith());
    client.ask(put, { server: 1 });
    expect(requests(client.redirect(1500, 1, 2, 1))[0]!.to).toBe(2);
    expect(client.redirect(1500, 1, 2, 1)).toEqual([]);
    expect(requests(client.redirect(1500, 1, 1, 2))[0]!.to).toBe(1);
    expect(requests(client.redirect(1500, 1, 2, 1))[0]!.to).toBe(2);
    expect(client.redirect(1500, 1, 1, 2)).toEqual([{ type: 'setTimer', name: 'ask again 500', after: 750_000 }]);
    expect(requests(client.fire('ask again 500'))[0]!.to).toBe(3);
    expect(requests(client.redirect(1500, 1, 9, 3))[0]!.to).toBe(9);
    expect(client.state.servers).toEqual([1, 2, 3, 9]);
  });

  it('a client without an answer backs off when the server knows no leader', () => {
    const client = new ClientHarness(configWith());
    client.ask(put, { server: 1 });
    expect(client.redirect(1500, 1, 0)).toEqual([{ type: 'setTimer', name: 'ask again 500', after: 750_000 }]);
  });

  it('a client without an answer ignores late and duplicate answers, and those for an earlier incarnation', () => {
    const client = new ClientHarness(configWith(), 2);
    client.ask(put);
    expect(client.answer(1500, 1, done)).toEqual([]);
    client.answer(2500, 1, done);
    expect(client.answer(2500, 1, done)).toEqual([]);
    expect(client.redirect(2500, 1, 2)).toEqual([]);
    client.ask(put);
    expect(client.answer(2500, 1, done)).toEqual([]);
    expect(client.fire('ask again 501')).toEqual([]);
    expect(viewClient(client.state).client).toMatchObject({ done: 1, waitingCount: 1 });
  });
});

/** Answers requests and fires pause timers until at least `count` operations were sent, and returns them. */
function run(
  client: ClientHarness,
  first: Out,
  count: number,
  results: (operation: Operation) => OperationResult,
): Operation[] {
  const asked: Operation[] = [];
  let out = first;
  while (asked.length < count) {
    const next: Out = [];
    for (const { message } of requests(out)) {
      asked.push(message.operation);
      next.push(...client.answer(message.session, message.sequence, results(message.operation)));
    }
    for (const e of out) if (e.type === 'setTimer' && e.name.startsWith('next')) next.push(...client.fire(e.name));
    out = next;
  }
  return asked;
}

function service(): (operation: Operation) => OperationResult {
  let next = 1;
  return (operation) => {
    if (operation.type === 'begin') return { type: 'begun', transaction: next++ };
    if (operation.type === 'get') return { type: 'value', value: `old ${operation.key}` };
    return operation.type === 'cas' ? { type: 'swapped', swapped: true, value: operation.expected } : done;
  };
}

describe('the generated load', () => {
  it('the generated load runs the configured sessions, each with one operation at a time and pauses between', () => {
    const client = new ClientHarness(configWith({ sessions: 3 }));
    const timers = client.start();
    expect(timers.map((e) => (e.type === 'setTimer' ? e.name : ''))).toEqual(['next 1', 'next 2', 'next 3']);
    for (const e of timers) {
      const after = e.type === 'setTimer' ? e.after : 0;
      expect(after).toBeGreaterThanOrEqual(500_000);
      expect(after).toBeLessThanOrEqual(1_500_000);
    }
    expect(requests(client.fire('next 2'))).toMatchObject([{ message: { session: 1002, sequence: 1 } }]);
    expect(client.fire('next 2')).toEqual([]);
    expect(types(client.answer(1002, 1, done))).toEqual(['cancelTimer', 'return', 'setTimer']);
    expect(requests(client.fire('next 2'))).toMatchObject([{ message: { session: 1002, sequence: 2 } }]);
  });

  it('the generated load sends the next operation at once if the pause is 0', () => {
    const client = new ClientHarness(configWith({ sessions: 2, pause: 0 }));
    expect(types(client.start())).toEqual(['invoke', 'send', 'setTimer', 'invoke', 'send', 'setTimer']);
    expect(types(client.answer(1001, 1, done))).toEqual(['cancelTimer', 'return', 'invoke', 'send', 'setTimer']);
  });

  it('the generated load has the configured mix of operations and keys', () => {
    const client = new ClientHarness(
      configWith({ sessions: 1, pause: 0, transactions: 0, reads: 50, swaps: 20, keys: 4, hot: 70 }),
    );
    const asked = run(client, client.start(), 1000, service());
    const share = (test: (o: Operation) => boolean) => asked.filter(test).length / asked.length;
    expect(share(({ type }) => type === 'get')).toBeCloseTo(0.5, 1);
    expect(share(({ type }) => type === 'cas')).toBeCloseTo(0.2, 1);
    expect(share(({ type }) => type === 'put')).toBeCloseTo(0.3, 1);
    expect(share((o) => 'key' in o && o.key === 'x1')).toBeCloseTo(0.7, 1);
    const written = asked.flatMap((o) => ('value' in o ? [o.value] : []));
    expect(written.slice(0, 2)).toEqual(['c1-1', 'c1-2']);
    expect(new Set(written).size).toBe(written.length);
    expect(new ClientHarness(configWith(), 2).state.prefix).toBe('c1.2-');
  });

  it('the generated load begins a transaction, writes once or twice in it, and commits it', () => {
    const client = new ClientHarness(configWith({ sessions: 1, pause: 0, transactions: 100 }));
    const text = run(client, client.start(), 300, service())
      .map((o) => `${o.type[0]}${'transaction' in o ? o.transaction : ''}`)
      .join(' ');
    for (const transaction of text.split('b ').slice(1, -1)) expect(transaction).toMatch(/^w(\d+) (w\1 )?c\1 $/);
    expect(text.split('b ')[1]).toMatch(/^w1 (w1 )?c1 $/);
    expect(
      new Set(
        text
          .split('b ')
          .slice(1, -1)
          .map((t) => t.split(' ').length),
      ),
    ).toEqual(new Set([3, 4]));
  });

  it('the generated load abandons a transaction after a refusal', () => {
    const client = new ClientHarness(configWith({ sessions: 1, pause: 0, transactions: 100 }));
    client.start();
    client.answer(1001, 1, { type: 'begun', transaction: 5 });
    const out = client.answer(1001, 2, { type: 'refused', why: 'transaction #5 is over' });
    expect(requests(out)[0]!.message.operation).toEqual({ type: 'begin' });
  });

  it('the generated load expects the last seen value in a compare-and-swap', () => {
    const client = new ClientHarness(configWith({ sessions: 1, pause: 0, reads: 50, swaps: 50, keys: 1 }));
    const asked = run(client, client.start(), 50, service());
    asked.forEach((o, i) => {
      const before = asked[i - 1];
      if (o.type !== 'cas' || !before) return;
      expect(o.expected).toBe(before.type === 'get' ? 'old x1' : before.type === 'cas' ? before.value : null);
    });
  });

  const configure = (client: ClientHarness, load: Partial<LoadConfig>) =>
    client.step({ type: 'request', id: 3, request: { type: 'configure', config: configWith(load) } });

  it('the generated load can grow and shrink at run time, and finishes open transactions', () => {
    const client = new ClientHarness(configWith({ sessions: 1, transactions: 100 }));
    client.start();
    client.fire('next 1');
    expect(configure(client, { sessions: 3, transactions: 100 })).toMatchObject([
      { type: 'setTimer', name: 'next 2' },
      { type: 'setTimer', name: 'next 3' },
      { type: 'reply', reply: { ok: true } },
    ]);
    expect(configure(client, { sessions: 0 })).toMatchObject([
      { type: 'cancelTimer', name: 'next 2' },
      { type: 'cancelTimer', name: 'next 3' },
      { type: 'reply' },
    ]);
    const rest = client.answer(1001, 1, { type: 'begun', transaction: 1 });
    expect(run(client, rest, 2, service()).map(({ type }) => type)[0]).toBe('write');
    while (client.state.sessions.get(1)!.plan) run(client, client.fire('next 1'), 1, service());
    expect(client.fire('next 1')).toEqual([]);
    expect(viewClient(client.state)).toMatchObject({ status: 'waits for nothing', client: { waitingCount: 0 } });
  });

  it('the generated load applies a changed pause at once', () => {
    const client = new ClientHarness(configWith({ sessions: 2, pause: 600_000_000 }));
    client.start();
    expect(requests(configure(client, { sessions: 2, pause: 0 })).map(({ message }) => message.session)).toEqual([
      1001, 1002,
    ]);
  });
});

describe('a forked client', () => {
  it('a forked client behaves like its original and is independent of it', () => {
    const client = new ClientHarness(configWith({ sessions: 2, pause: 0, transactions: 30, reads: 30, swaps: 20 }));
    const first = client.start();
    const answer = service();
    run(client, first, 40, answer);
    const fork = new ClientHarness(configWith());
    Object.assign(fork.state, structuredClone(forkClient(client.state)));
    const before = structuredClone(fork.state);
    const ask = (lone: ClientHarness) => lone.fire('ask again 1');
    expect(ask(client)).toEqual(ask(fork));
    client.ask(put);
    client.answer(1001, client.state.sessions.get(1)!.sequence, done);
    expect(fork.state.done).toBe(before.done);
    expect(fork.state.sessions.get(500)).toBeUndefined();
  });
});
