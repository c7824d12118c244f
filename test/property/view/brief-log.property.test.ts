/** The merged lines of the log, against the events: each named node did so, and no vote or decision is left out. */
import { describe, expect, it } from 'vitest';
import { applyEvent, createWorld } from '#cluster/world/world.ts';
import { protocols } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import { createRandom, nextItem } from '#util/random.ts';
import { logRow } from '#view/text/log.ts';
import { breadth } from '#test/support/breadth.ts';
import { briefLinesOf, followLines } from '#test/support/view/brief-lines.ts';
import { eventsOf } from '#test/support/events.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const seeds = (count: number) => Array.from({ length: count }, (_, i) => i + 1);
const ballot = ({ round, node }) => `${round}.${node}`;

function sampled(protocol: string, seed: number) {
  const isLog = protocols.find(({ name }) => name === protocol)!.clients > 0;
  const commands = [
    { at: '6 s', type: 'partition', groups: [[1, 2], [3, 4, 5]] },
    { at: '15 s', type: 'crash', node: 1 + (seed % 5) },
    { at: '17 s', type: 'restart', node: 1 + (seed % 5) },
    { at: '22 s', type: 'partition', groups: [[1, 2, 3, 4, 5]] },
  ]; // prettier-ignore
  const network = { loss: '10 %', duplication: seed % 2 === 0 ? '10 %' : '0 %' };
  const fields = { protocol, nodes: 5, seed, network, ...(!isLog && { client: {} }), commands, until: '32 s' };
  return played(runOf(JSON.stringify({ synod: 1, title: 'Lines', ...fields })));
}

/** The lines that nodes share, and the message that each of those nodes must have sent. */
const SHARED: readonly [RegExp, (message, words: string[], to: number) => boolean][] = [
  [/^promises? ([\d.]+)/, (m, [rank]) => m.type === 'promise' && ballot(m.ballot) === rank],
  [/^refuses? ([\d.]+)/, (m, [rank]) => /nack|refuse/.test(m.type) && ballot(m.ballot) === rank],
  [/^accepts? epoch (\d+)/, (m, [epoch]) => m.type === 'ack-epoch' && m.epoch === Number(epoch)],
  [/^accepts? (\d+)(?: \(|$)/, (m, [slot]) => m.type === 'accepted' && m.slot === Number(slot)],
  [/^accepts? ([a-z]+)(?: \(|$)/, (m, [value]) => m.type === 'accepted' && m.value === value],
  [/^votes? for n(\d)/, (m, [node], to) => m.type === 'vote' && (m.choice?.leader ?? to) === Number(node)],
  [/^votes? (yes|no)/, (m, [answer]) => m.type === answer],
  [
    /^(grant|refuse)s? n(\d) a pre-vote/,
    (m, [verb, node], to) => m.granted === (verb === 'grant') && to === Number(node),
  ],
  [
    /^(?:store|log)s? (?:\d+ (?:to|and) )?(\d+)/,
    (m, [slot]) => /^(appended|ack)$/.test(m.type) && m.upTo >= Number(slot),
  ],
  [/^follows? n(\d)/, (m, [node], to) => m.type === 'follower-info' && to === Number(node)],
];

function expectTrueLines(cluster): number {
  const { protocol, header, log } = cluster.scheduler;
  const events = [...eventsOf(log)].map((event) =>
    event.type === 'send' ? { ...event, message: protocol.decode(event.kind, new Reader(event.body)) } : event,
  );
  const lines = briefLinesOf(cluster).map((line) => ({ ...line, activity: line.text.replace(/^(?:[nc]\d[ –])+/, '') }));
  const acts = events.filter(({ type }) => type === 'partition' || type === 'crash').map(({ seq }) => seq);
  const eventsIn = ({ steps }, node: number) =>
    steps.filter((step) => step.node === node).flatMap(({ seq, end }) => events.slice(seq, end));
  const latest = new Map<string, number>();
  let checked = 0;
  expect(lines.map(({ seq }) => seq)).toEqual(lines.map(({ seq }) => seq).sort((a, b) => a - b));
  for (const line of lines.filter(({ tone, steps }) => tone === 'step' && steps.length > 0)) {
    const { text, activity, nodes, steps, seq, end, slot } = line;
    expect(
      [...new Set(steps.map(({ node }) => node))].sort((a, b) => a - b),
      text,
    ).toEqual(nodes);
    expect(
      acts.filter((act) => seq < act && act < end),
      text,
    ).toEqual([]);
    for (const step of steps.filter((one) => one.seq >= seq)) {
      expect(step.seq, `${text} is out of order`).toBeGreaterThanOrEqual(latest.get(`${step.node} ${slot}`) ?? 0);
      latest.set(`${step.node} ${slot}`, step.seq);
    }
    for (const [pattern, fits] of SHARED) {
      const words = pattern.exec(activity)?.slice(1);
      for (const node of words ? nodes : []) {
        const isSent = ({ message, to }) => message && fits(message, words!, to) && (message.instance ?? slot) === slot;
        expect(eventsIn(line, node).some(isSent), `n${node} in “${text}”`).toBe(true);
        checked++;
      }
    }
    const ordinal = /its (\d+)\w\w try/.exec(activity)?.[1];
    if (ordinal === undefined) continue;
    const own = events.slice(0, end).filter(({ node }) => node === nodes[0]);
    const since = own.slice(
      own.findLastIndex(({ type, body }) => type === 'request' && JSON.parse(body).instance === slot),
    );
    const tried = since.filter(({ message }) => message?.type === 'prepare' && message.instance === slot);
    expect(new Set(tried.map(({ message }) => ballot(message.ballot))).size, text).toBe(Number(ordinal));
  }

  const linesWith = (event, pattern: RegExp) =>
    lines.filter((line) => pattern.test(line.activity) && eventsIn(line, event.node).includes(event));
  for (const event of events) {
    const before = events[event.seq - 1];
    const isVote = event.type === 'send' && before.type === 'save' && /^(accepted|yes)$/.test(event.message.type);
    if (isVote) expect(linesWith(event, /^(accept|vote)/), `the vote ${event.seq}`).toHaveLength(1);
    if (event.type === 'lead') expect(linesWith(event, event.on ? /^becomes? leader/ : /^steps? down/)).toHaveLength(1);
    if (event.type === 'chosen' && !protocol.leaders) expect(linesWith(event, /^learn/)).toHaveLength(1);
  }
  const world = createWorld(header);
  for (const event of eventsOf(log)) applyEvent(world, event);
  const decided = new Set(lines.filter(({ key }) => key.startsWith('decision')).map(({ seq }) => seq));
  expect(decided).toEqual(new Set([...world.chosen.values()].map(({ seq }) => seq)));
  return checked;
}

describe.each(protocols)('$name', ({ name }) => {
  it(
    'a merged line names the nodes that did its activity, in the order of their steps',
    slowUnless(name === 'paxos'),
    () => {
      expect(expectTrueLines(sampled(name, 1))).toBeGreaterThan(10);
    },
  );

  it('that holds for other seeds, and with duplicated packets', SLOW, () => {
    for (const seed of seeds(breadth(5, 60))) expectTrueLines(sampled(name, seed + 1));
  });

  it('the lines of a past moment are those of a run that ends there', SLOW, () => {
    for (const seed of seeds(breadth(2, 10))) {
      const { header, log } = sampled(name, seed).scheduler;
      const events = [...eventsOf(log)];
      const until = nextItem(
        createRandom(seed),
        events.filter(({ type }) => type === 'deliver'),
      ).seq;
      const [world, then, whole, cut] = [
        createWorld(header),
        createWorld(header),
        followLines(header),
        followLines(header),
      ];
      for (const event of events) {
        const row = logRow(world, event);
        applyEvent(world, event);
        whole.take(row);
        if (event.seq >= until) continue;
        applyEvent(then, event);
        cut.take(row);
      }
      const told = (lines) => lines.map(({ seq, text, reason }) => [seq, text, reason]);
      expect(told(whole.lines(then, [], { until }))).toEqual(told(cut.lines(then)));
    }
  });
});
