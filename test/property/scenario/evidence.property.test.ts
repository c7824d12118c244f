/**
 * The law Evidence: an expectation is met without a warning exactly if it was judged, for as long as was asked, and had
 * something to judge. The answer comes from the drawn scenario and its printed events, without the judge's code.
 */
import { expect, test } from 'vitest';
import { protocols } from '#protocols/kits.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { runScenario, type RunEvent } from '../../../src/index.ts';
import { breadth } from '#test/support/breadth.ts';

const SECOND = 1_000_000;
const SERVERS = ['n1', 'n2', 'n3'];
const VALUES = ['red', 'blue', '7'];
/** Also another case, a slip, and words that the scenario has elsewhere. */
const NAMED = [...VALUES, 'Red', 'bleu', 'crash', 'x'];

type Protocol = (typeof protocols)[number];
type Events = readonly RunEvent[];
/** A sentence, and whether the events up to the end of its window give it something to judge. */
type Limit = readonly [text: string, hasEvidence: (events: Events) => boolean];

const ofType = (events: Events, ...types: string[]) => events.filter(({ type }) => types.includes(type));
const requests = (events: Events) => ofType(events, 'request', 'invoke');
const hasValue = (value: string) => (events: Events) =>
  requests(events).some((event) => JSON.stringify(event).replaceAll('\\', '').includes(`"value":"${value}"`));

function limitsOf({ name, clients }: Protocol): Limit[] {
  const entry = (value: string) =>
    clients > 0 ? `"put x = ${value}"` : name === 'twophase' ? `"commit ${value}"` : `"${value}"`;
  const ofValues = NAMED.flatMap((value): Limit[] => [
    [`never ${entry(value)} chosen`, hasValue(value)],
    [`never n2 learns ${entry(value)}`, hasValue(value)],
    [`never n3 accepts ${entry(value)}`, hasValue(value)],
  ]);
  const always: Limit[] = [
    ['never n3 crashes', () => true],
    ['never 5 nodes accept', () => false],
  ];
  if (clients === 0) {
    const hasProposal = (events: Events) => requests(events).some(({ client }) => client === 'you');
    const texts = [
      'nothing chosen',
      'never two values',
      'never a check violated',
      'n1 learns nothing',
      'at most 1 instance chosen',
    ];
    return [...ofValues, ...always, ...texts.map((text): Limit => [text, hasProposal])];
  }
  const asks = (client: number) => (events: Events) =>
    ofType(events, 'invoke').some(({ node }) => node === 15 + client);
  return [
    ...ofValues,
    ...always,
    ...NAMED.map((value): Limit => [
      `never c2 answered ${value}`,
      (events) => asks(2)(events) && hasValue(value)(events),
    ]),
    ['never c1 answered', asks(1)],
    ['never "put X = red" chosen', () => false],
    ['never "PUT x = red" chosen', () => false],
    ['never n2 leads', () => true],
    ['never n4 leads', (events) => ofType(events, 'added').length > 0],
  ];
}

/** Some commands are skipped because their node is down, wait for ever, or are due after the end. */
function drawCommands({ clients }: Protocol, random: Random): object[] {
  const server = () => nextItem(random, SERVERS);
  const client = () => nextItem(random, ['c1', 'c2']);
  const ask = (operation: string) => ({ type: 'request', node: client(), request: { type: 'operate', operation } });
  const write = (value: string) => (clients > 0 ? ask(`put x = ${value}`) : { type: 'propose', node: server(), value });
  const others = [
    { type: 'crash', node: server() },
    { type: 'partition', groups: SERVERS.map((node) => [node]) },
    ...(clients > 0
      ? [
          ask('get x'),
          { type: 'add' },
          { type: 'crash', node: client() },
          { type: 'propose', node: 'n1', value: 'red' },
        ]
      : []),
  ];
  return [...VALUES.map(write), ...others]
    .filter(() => nextFloat(random) < 0.5)
    .map((command) => ({
      ...command,
      ...(nextFloat(random) < 0.1 ? { when: 'n1 restarts' } : { at: `${nextInteger(random, 0, 13)} s` }),
    }));
}

function drawTrace({ clients }: Protocol, random: Random): string[] {
  const values = VALUES.filter(() => nextFloat(random) < 0.5);
  const steps = values.map((value) => (clients > 0 ? `n3 is asked to put x = ${value}` : `n1 proposes "${value}"`));
  return [...(clients > 0 ? ['n3 is elected by n2'] : []), ...steps, nextItem(random, ['all talk', 'n2 crashes'])];
}

test.each(protocols.map((one) => [one.name, one] as const))(
  'in %s, an expectation is met without a warning exactly if it has evidence',
  async (name, protocol) => {
    const [wrong, seen] = [[] as string[], new Set<boolean>()];
    const sentences = limitsOf(protocol).filter(([text]) => name !== 'twophase' || !text.includes(' accept'));
    for (let seed = 1; seed <= breadth(8, 300); seed++) {
      const random = createRandom(seed);
      const end = seed % 4 === 0 ? 0 : 12 * SECOND;
      const limits = sentences.flatMap(([text, hasEvidence]) =>
        [null, nextInteger(random, 1, 15) * SECOND].map((within) => ({
          text: within === null ? text : `${text} within ${within} µs`,
          isSound: (events: Events) =>
            (within ?? 0) <= end && hasEvidence(events.filter(({ at }) => at <= (within ?? end))),
        })),
      );
      if (protocol.clients > 0)
        limits.push({
          text: 'never Linearizability violated',
          isSound: (events) => ofType(events, 'return').length > 0,
        });
      const scenario = {
        protocol: name,
        nodes: 3,
        seed,
        network: { latency: '50 ms' },
        ...(protocol.clients > 0 && { clients: 2, config: { load: { sessions: 0 }, reads: 'log' } }),
        ...(end === 0
          ? { trace: drawTrace(protocol, random) }
          : { until: '12 s', commands: drawCommands(protocol, random) }),
        expect: limits.map(({ text }) => text),
      };
      const events: RunEvent[] = [];
      const { expectations, warnings } = await runScenario(scenario, { onEvent: (event) => events.push(event) });
      for (const [i, { text, state, restsOn }] of expectations.entries()) {
        if (state === 'broken') continue;
        const isSound = limits[i]!.isSound(events);
        const warning = warnings.find((one) => one.startsWith(`"${text}" `) || one.includes(`expect[${i}]`));
        seen.add(isSound);
        if (isSound !== (warning === undefined) || isSound !== (state === 'met' && Boolean(restsOn)))
          wrong.push(`seed ${seed}: ${text}: ${state}, ${warning ?? restsOn}`);
      }
    }
    expect([wrong.slice(0, 10), seen.size]).toEqual([[], 2]);
  },
);
