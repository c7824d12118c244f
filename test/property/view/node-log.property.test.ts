/**
 * The law *Steps*: every event of a node belongs to exactly one line of its log, or to folded gossip. What a line says
 * was received, saved or sent is among its events.
 */
import { describe, expect, it } from 'vitest';
import { logRow } from '#view/text/log.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { idOf } from '#protocols/kit/protocol.ts';
import { libraryRun } from '#test/support/scenarios.ts';
import { mutantsOf, protocols } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replay } from '#cluster/inline/replay.ts';
import { createRandom, nextInteger, nextItem } from '#util/random.ts';
import { LineWriter } from '#view/model/node-log/line-text.ts';
import { eventsOf as rowsOf, standsAt } from '#view/model/node-log/line.ts';
import { LogLines } from '#view/model/node-log/log-lines.ts';
import { breadth, sample } from '#test/support/breadth.ts';
import { eventsOf } from '#test/support/events.ts';
import { primaryCopy, programRun } from '#test/support/programs/memory-programs.ts';
import { reportedJson } from '#test/support/reported.ts';
import { MODES, sampleRun } from '#test/support/random/sampled-run.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { expectTrueLine } from './node-log/clauses.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const ACTIONS = ['chosen', 'decided', 'lead', 'note', 'invoke', 'return', 'abandon', 'members', 'violation', 'crash'];
const BOOKKEEPING = /\d#\d|incarnation|session|undefined|NaN|\[object|operator|@\d/;

function expectLaw(cluster) {
  const printed = reportedJson(cluster, ['all', 'steps']).events;
  const events = printed.filter(({ type }) => type !== 'line');
  const lines = printed.filter(({ type }) => type === 'line');
  expect(lines.flatMap((line) => line.events).sort((a, b) => a - b)).toEqual(events.map(({ seq }) => seq));
  expect(lines.map(({ seq }) => seq)).toEqual(lines.map(({ seq }) => seq).sort((a, b) => a - b));
  const servers = cluster.scheduler.header.nodes.map(idOf);
  let checked = 0;
  for (const line of lines) {
    const own = line.events.map((seq) => events[seq]);
    const strangers = own.filter((one) => one.type !== 'violation' && 'node' in one && idOf(one.node) !== line.node);
    expect(strangers).toEqual([]);
    if (line.kind === 'gossip')
      expect(own.filter(({ type, records }) => ACTIONS.includes(type) || records?.length)).toEqual([]);
    if (line.kind !== 'step' && line.kind !== 'count') continue;
    expect(line.text).not.toMatch(BOOKKEEPING);
    checked += expectTrueLine(line, own, servers);
  }
  return { lines, checked };
}

function scenario(protocol: string, seed: number, more = {}) {
  const isLog = protocols.find(({ name }) => name === protocol)!.clients > 0;
  const commands = [
    { at: '6 s', type: 'partition', groups: [[1, 2], [3, 4, 5]] },
    { at: '9 s', type: 'crash', node: 1 + (seed % 5) },
    { at: '12 s', type: 'restart', node: 1 + (seed % 5) },
    { at: '17 s', type: 'partition', groups: [[1, 2, 3, 4, 5]] },
  ]; // prettier-ignore
  const fields = { protocol, nodes: 5, seed, network: { loss: '10 %' }, ...(!isLog && { client: {} }), commands };
  return runOf(JSON.stringify({ synod: 1, title: 'Steps', ...fields, until: '26 s', ...more }));
}

function rowsIn(cluster) {
  const world = createWorld(cluster.scheduler.header);
  return eventsOf(cluster.scheduler.log).map((event) => {
    const row = logRow(world, event);
    applyEvent(world, event);
    return row;
  });
}

/** Returns the lines that stand at a moment, as the window words them. */
function linesAt(cluster, rows, moment: number, only = null) {
  const { protocol, header } = cluster.scheduler;
  const [log, writer] = [new LogLines(protocol, only), new LineWriter(protocol)];
  for (const row of rows) log.take(row);
  log.endStep();
  return log.lines
    .filter((line) => line.seq < moment && standsAt(line, moment))
    .map((line) => ({
      node: line.node,
      kind: line.kind,
      events: rowsOf(line, moment).map(({ event }) => event.seq),
      ...writer.text(line, { servers: header.nodes, periods: [] }, moment),
    }));
}

describe.each(protocols)('$name', ({ name }) => {
  it('every event is in one line, which says only what its events say', slowUnless(name === 'paxos'), () => {
    const { lines, checked } = expectLaw(played(scenario(name, 1)));
    expect(checked).toBeGreaterThan(0.9 * lines.filter(({ kind }) => kind === 'step').length);
  });

  it.each(sample(seeds(60), 0, 2, 10, 42))('the law holds under the faults of fuzz run %i', SLOW, (seed) => {
    const mutant = seed % 3 === 0 ? (nextItem(createRandom(seed), [null, ...mutantsOf(name)])?.name ?? null) : null;
    const { run, end } = finish(executing(sampleFuzzRun({ protocol: name, mutant, plan: 'full' }, seed)));
    expectLaw(replay(run, end.at));
  });

  it.each(MODES)('the law holds in a run that is %s', SLOW, (mode) => {
    for (const seed of seeds(breadth(1, 15))) expectLaw(played(sampleRun(createRandom(seed), name, mode)));
  });

  it('the log of a past moment is that of a run which ends there', SLOW, () => {
    for (const seed of seeds(breadth(1, 10))) {
      const cluster = played(scenario(name, seed, { transport: seed % 2 === 0 ? 'tcp' : 'packets' }));
      const [rows, random] = [rowsIn(cluster), createRandom(seed)];
      const starts = rows.filter(({ event }) => event.type === 'deliver' || event.type === 'timer');
      for (let i = 0; i < 4; i++) {
        const moment = starts[nextInteger(random, 0, starts.length - 1)]!.event.seq;
        expect(linesAt(cluster, rows, moment)).toEqual(linesAt(cluster, rows.slice(0, moment), moment));
      }
      const ofNode = (lines) => lines.filter(({ node }) => node === 2);
      expect(ofNode(linesAt(cluster, rows, Infinity, 2))).toEqual(ofNode(linesAt(cluster, rows, Infinity)));
    }
  });
});

it('a voter whose vote is final says why it ignores a request', () => {
  const { header, until } = libraryRun('attempt-final-votes');
  const cluster = played({ header, until: until! / 4 });
  expectLaw(cluster);
  const lines = JSON.stringify(linesAt(cluster, rowsIn(cluster), Infinity));
  expect(lines).toContain('ignores accept 1.2 from n2: it has voted for');
  expect(lines).not.toContain('promis');
});

it.each(['raft', 'zab', 'multipaxos'])('a line of %s has the role that its server had after the step', SLOW, (name) => {
  for (const seed of seeds(breadth(2, 20))) {
    const { header, until } = scenario(name, seed);
    const cluster = new InlineCluster(header, { observe: true });
    const viewsAfter = new Map();
    while (cluster.step(until)) viewsAfter.set(cluster.scheduler.log.seq, new Map(cluster.views));
    const ends = [...viewsAfter.keys()];
    const lines = expectLaw(cluster).lines.filter(({ kind, role }) => kind === 'step' && role !== 'client');
    const roleOf = ({ roles, leading, replica }) =>
      name !== 'multipaxos' ? roles[0] : leading ? 'leader' : replica.candidacy ? 'candidate' : 'follower';
    const had = ({ seq, node }) => roleOf(viewsAfter.get(ends.find((end) => end > seq)).get(Number(node.slice(1))));
    expect(lines.filter((line) => line.role !== had(line))).toEqual([]);
    expect(new Set(lines.map(({ role }) => role)).size).toBe(3);
  }
});

it.each(['lock-step', 'wall-clock'] as const)('the law holds for a %s program', SLOW, (mode) => {
  const run = programRun(mode, primaryCopy());
  run.play(4);
  const { lines, checked } = expectLaw(run.cluster);
  expect(checked).toBeGreaterThan(20);
  expect(lines.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^gets write .* sends write_ok/));
});

/** Returns the lines of a scenario, which hold the law. */
const linesOf = (fields: string) => expectLaw(played(runOf(`{ synod: 1, title: T, ${fields} }`))).lines;

it('a step takes over the replies that led to it, which then have no line of their own', () => {
  const lines = linesOf(`protocol: paxos, nodes: 3, seed: 1, network: { latency: 100 ms }, until: 2 s,
    commands: [{ at: 1 s, type: propose, node: n1, value: red }]`);
  expect(lines.filter(({ role }) => role === 'proposer').map(({ text }) => text)).toEqual([
    'wants "red"; prepares 1.1',
    'has promises for 1.1 from itself and n2; asks all to accept "red" in 1.1',
  ]);
});

it.each([
  ['0.9 s', 'Lost at the cut: to n3'],
  ['1.02 s', 'Lost in flight, when the link was cut: to n3'],
  ['1.08 s', 'Lost in flight, when the link was cut: to n3'],
])('a prepare that leaves at 1 s meets a cut of %s: %s', (at, remark) => {
  for (const cut of ['type: partition, groups: [[n1, n2], [n3]]', 'type: cut, links: [{ from: n1, to: n3 }]']) {
    const lines = linesOf(`protocol: paxos, nodes: 3, seed: 1, network: { latency: 100 ms }, until: 1.2 s,
      commands: [{ at: ${at}, ${cut} }, { at: 1 s, type: propose, node: n1, value: red }]`);
    expect(lines.find(({ text }) => text.startsWith('wants')).remark).toBe(remark);
  }
});

it('a refusal that joins a much later timeout is dated', () => {
  const lines = linesOf(`protocol: raft, nodes: 3, clients: 0, seed: 1, network: { latency: 100 ms }, until: 30 s,
    commands: [{ at: 0 s, type: request, node: n1, request: { type: campaign } },
      { at: 3 s, type: cut, links: [{ from: n1, to: n3 }, { from: n3, to: n1 }] }]`);
  const asked = lines.filter(({ node, text }) => node === 'n3' && text.includes('for pre-votes'));
  const [first, second] = asked.map(({ at }) => at);
  // The refusal took 200 ms, there and back.
  const seconds = Number(((second - first - 200_000) / 1e6).toPrecision(3));
  expect(asked[0].remark).not.toContain('earlier');
  expect(asked[1].remark).toContain(`The last reply came ${seconds} s earlier`);
});

describe.each(['raft', 'zab'])('the leader of %s is cut off with a request', (protocol) => {
  const [leader, rest] = protocol === 'zab' ? ['n3', 'n1, n2'] : ['n1', 'n2, n3'];
  const campaign = protocol === 'zab' ? '' : '{ at: 0 s, type: request, node: n1, request: { type: campaign } },';
  const fields = `protocol: ${protocol}, nodes: 3, clients: 1, seed: 7, until: 45 s, config: { load: { sessions: 0 } },
    commands: [${campaign} { at: 8 s, type: partition, groups: [[${leader}, c1], [${rest}]] },
    { at: 8 s, type: request, node: c1, request: { type: operate, operation: put x = 1, server: ${leader} } },
    { at: 13 s, type: partition, groups: [[${leader}], [${rest}, c1]] },
    { at: 30 s, type: partition, groups: [[n1, n2, n3, c1]] }]`;

  it('as a follower, it says why it answers the client, and tells of each broken connection once', SLOW, () => {
    const lines = linesOf(fields);
    const answers = lines.filter(({ text }) => /\banswers c1/.test(text));
    expect(answers.map(({ node, text }) => [node === leader, text.includes('before it stepped down')])).toEqual([
      [false, false],
      [true, true],
    ]);
    const breaks = lines.filter(({ at, text }) => at < 30e6 && text.includes('has broken'));
    const told = breaks.flatMap(({ node, text }) => text.match(/connection to n\d/g).map((one) => `${node} ${one}`));
    expect(told.length > 0).toBe(protocol === 'zab');
    expect(told).toEqual([...new Set(told)]);
  });
});

it('a Multi-Paxos server does not say that nobody leads, while another does', SLOW, () => {
  const lines = linesOf(`protocol: multipaxos, nodes: 3, clients: 1, seed: 7, until: 60 s,
    commands: [{ at: 0 s, type: request, node: n1, request: { type: campaign } },
    { at: 8 s, type: partition, groups: [[n3, c1], [n1, n2]] }]`);
  const reasons = lines.flatMap(({ text }) => /turn(?:s c1 away|ed away by n3): ([^;]*)/.exec(text)?.[1] ?? []);
  expect(lines.some(({ text }) => text.includes('stops leading'))).toBe(false);
  expect(reasons).toContain('it knows of no leader');
  expect(reasons).not.toContain('no server leads');
});

it('a ZAB follower that is cut off while it joins does not say that the other failed to lead', SLOW, () => {
  const lines = linesOf(`protocol: zab, nodes: 3, seed: 7, transport: tcp, until: 20 s,
    commands: [{ at: 2400 ms, type: partition, groups: [[n1], [n2, n3, c1, c2]] }]`);
  expect(lines.find(({ node, text }) => node === 'n1' && text.includes('in time'))?.text).toContain(
    'it could not join n3 in time',
  );
});

it('a restart is marked as a fault, and a first start is not', () => {
  const cluster = played(
    runOf(`{ synod: 1, title: T, protocol: paxos, nodes: 3, seed: 1, until: 3 s,
    commands: [{ at: 1 s, type: crash, node: n2 }, { at: 2 s, type: restart, node: n2 }] }`),
  );
  const rows = rowsIn(cluster);
  const starts = rows.filter(({ event }) => event.type === 'start' && event.node === 2);
  const lines = linesAt(cluster, rows, Infinity);
  const tones = starts.map(({ event }) => lines.find(({ events }) => events.includes(event.seq)).tone);
  expect(tones).toEqual(['plain', 'fault']);
});

it('a note is told in the present tense, like the rest of its line', () => {
  const lines = linesOf(`protocol: raft, nodes: 3, clients: 0, seed: 1, until: 30 s, config: { checkQuorum: true },
    commands: [{ at: 0 s, type: request, node: n1, request: { type: campaign } },
      { at: 5 s, type: partition, groups: [[n1], [n2, n3]] }]`);
  expect(lines.map(({ text }) => text)).toContain('steps down: no majority answered within the election timeout');
});

it('a line that names what its events lack fails the law', () => {
  const printed = reportedJson(played(scenario('paxos', 1, { until: '5 s', commands: [] })), ['all', 'steps']).events;
  const line = printed.find(({ type, text }) => type === 'line' && /^promises \S+ to n\d$/.test(text));
  const own = line.events.map((seq) => printed[seq]);
  const told = (text: string) => () => expectTrueLine({ ...line, text }, own, []);
  expect(told(line.text)).not.toThrow();
  expect(told(line.text.replace(/ \S+ to/, ' 9.9 to'))).toThrow();
  expect(told(line.text.replace(/n\d$/, 'itself'))).toThrow();
  expect(told(`${line.text}; times out`)).toThrow();
});
