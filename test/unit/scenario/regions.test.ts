import { describe, expect, it } from 'vitest';
import { timerNames } from '#cluster/setup/timer-presets.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { regionPresets } from '#cluster/network/region-presets.ts';
import { protocols } from '#protocols/kits.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { eventsOf } from '../../support/events.ts';
import { played, runOf } from '../../support/scenarios.ts';
import { replayed } from '../../support/traced.ts';
import { sample } from '../../support/breadth.ts';
import { SLOW } from '../../support/tiers.ts';

const scenario = (rest: string, protocol = 'raft') =>
  runOf(`synod: 1\ntitle: Regions\nprotocol: ${protocol}\nuntil: 8 s\n${rest}`);
const commands = (...list: string[]) =>
  `\ncommands: [${list.map((one, i) => `{ at: ${3 + i} s, type: ${one} }`).join(', ')}]`;
const CONTINENTS = 'regions: three-continents\ntimers: etcd';
const TWO = 'regions: [{ name: west, nodes: [n1, n3, n5, c1] }, { name: east, nodes: [n2, n4] }]';
const sendsOf = ({ scheduler }: InlineCluster) =>
  eventsOf(scheduler.log)
    .filter((event) => event.type === 'send')
    .filter(({ node, to }) => node !== to);

describe('regions', () => {
  it.each(protocols.map(({ name }) => name))('regions add half a round trip to the latency in %s', (protocol) => {
    const rest = `${TWO.replace(', c1', '')}\nroundTrips: 80 ms\nnetwork: { latency: 1 ms }\ntimers: auto\nclient: {}`;
    const sends = sendsOf(played(scenario(rest, protocol)));
    const isWest = (node: number) => [1, 3, 5, 16].includes(node);
    const seen = sends.map(
      ({ node, to, at, due }) => `${isWest(node) === isWest(to) ? 'within' : 'between'} ${due - at}`,
    );
    expect(new Set(seen)).toEqual(new Set(['within 1000', 'between 41000']));
  });

  it('regions lose packets like any other network', () => {
    const cluster = played(scenario(`${CONTINENTS}\nnetwork: { loss: 20 % }`));
    const lost = eventsOf(cluster.scheduler.log).filter(({ type }) => type === 'lost');
    expect(lost.length / sendsOf(cluster).length).toBeCloseTo(0.2, 1);
  });

  it('region presets spread any number of servers evenly', () => {
    for (const { name } of regionPresets)
      for (let nodes = 1; nodes <= 15; nodes++) {
        const sizes = scenario(`regions: ${name}\nnodes: ${nodes}\nclients: 0`).header.regions!.map(
          (one) => one.nodes.length,
        );
        expect(sizes.reduce((a, b) => a + b)).toBe(nodes);
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
      }
  });

  it.each([
    [['fail-region, region: america'], '1,2,3,4,5,16,17', [1, 2, 16]],
    [['cut-off-region, region: Europe'], '1,2,5,16|3,4,17', []],
    [
      ['cut-off-region, region: America', 'cut-off-region, region: Europe', 'restore-region, region: America'],
      '1,2,5,16|3,4,17',
      [],
    ],
    [
      ['cut-off-region, region: Europe', 'fail-region, region: America', 'restore-region, region: America'],
      '1,2,5,16|3,4,17',
      [],
    ],
    [['cut-off-region, region: Asia', 'fail-region, region: Europe', 'restore-region'], '1,2,3,4,5,16,17', []],
  ])('regions apply the commands %j', SLOW, (list, islands, down) => {
    const { scheduler } = played(scenario(CONTINENTS + commands(...list)));
    expect(scheduler.refused).toEqual([]);
    expect(scheduler.journal).toHaveLength(list.length);
    expect(scheduler.router.groups.join('|')).toBe(islands);
    expect(scheduler.nodeList.filter(({ up }) => !up).map(({ node }) => node)).toEqual(down);
  });

  it('regions include the successor of a replaced server', SLOW, () => {
    const run = scenario(CONTINENTS + commands('retire, node: n5, replace: true'));
    const cluster = new InlineCluster(run.header, { observe: true });
    cluster.runUntil(12_000_000);
    expect(replayed(run.header, cluster).world.regions[2]).toMatchObject({ name: 'Asia', nodes: [6] });
    const far = sendsOf(cluster).filter(({ node, to }) => node === 6 && to <= 2);
    expect(new Set(far.map(({ at, due }) => Math.floor((due - at) / 1000)))).toEqual(new Set([80]));
  });

  it.each([
    CONTINENTS,
    `${TWO}\nroundTrips: 7 ms\nnonVoting: [n2]\ntimers: etcd`,
    'regions: three-zones\nnetwork: classroom',
  ])('regions survive an export: %j', SLOW, (rest) => {
    const { header, journal, log } = played(
      scenario(rest + commands('fail-region, region: leader', 'restore-region')),
    ).scheduler;
    const again = played(runOf(toScenario({ header, journal }, { title: 'Again', until: 8_000_000 }))).scheduler;
    expect({ ...again.header, script: [] }).toEqual({ ...header, script: [] });
    expect(eventsOf(again.log)).toEqual(eventsOf(log));
  });

  it('regions are shared by compared protocols, with and without clients', () => {
    const { compared } = parseComparison(
      `synod: 1\ntitle: Both\ncompare: [paxos, raft]\n${TWO}\nroundTrips: 1 ms`,
      'both.yaml',
    );
    expect(compared.map((one) => one.scenario.regions[0]!.nodes)).toEqual([
      [1, 3, 5],
      [1, 3, 5, 16],
    ]);
  });

  it.each([
    ['regions: moon', /three-zones/],
    ['regions: { west: [n1] }', /name: west, nodes/],
    ['regions: [{ name: a, nodes: [n99] }]', /n1 to n15/],
    [TWO, /a round trip is missing.*west, east/],
    [TWO.replace('n4', 'n3'), /n3 is already in west/],
    [TWO.replace(', n4', ''), /n4 is in no region/],
    [TWO.replace('n4', 'n4, n6'), /there is no n6/],
    [TWO.replace('east', 'West'), /two regions are called/],
    [`roundTrips: [{ between: [west, north], time: 1 ms }]\n${TWO}`, /no region "north": use one of west, east/],
    [`roundTrips: soon\n${TWO}`, /time/],
    ['roundTrips: 5 ms', /needs "regions"/],
    [commands('fail-region, region: west').trim(), /needs regions/],
    [`${commands('fail-region, region: Mars').trim()}\n${CONTINENTS}`, /no region "Mars"/],
    ['nonVoting: [n6]', /n6 is not a server/],
    ['nonVoting: [n1, n2, n3, n4, n5]', /at least one server that votes/],
    ['timers: fast', /etcd/],
  ])('regions refuse %j with its line number', (rest, message) => {
    expect(() => scenario(rest)).toThrow(message);
    expect(() => scenario(rest)).toThrow(/(line |:)5\b/);
  });
});

describe('timers', () => {
  it('timer presets match the published defaults of etcd and ZooKeeper', () => {
    expect(scenario('timers: etcd').header.config).toMatchObject({
      heartbeat: 100_000,
      electionMin: 1_000_000,
      electionMax: 2_000_000,
    });
    const tick = 2_000_000;
    expect(scenario('timers: ZooKeeper', 'zab').header.config).toMatchObject({
      heartbeat: tick / 2,
      syncLimit: 5 * tick,
      initLimit: 10 * tick,
      electionWait: 200_000,
    });
  });

  it('timer presets are overridden by config', () => {
    const { config } = scenario(`${CONTINENTS}\nconfig: { heartbeat: 50 ms, load: { keys: 2 } }`).header;
    expect(config).toMatchObject({ heartbeat: 50_000, clientTimeout: 880_000, load: { keys: 2, pause: 220_000 } });
  });

  it('timers are valid for every protocol on the fastest and the slowest network', () => {
    for (const { name } of protocols)
      for (const timers of timerNames)
        for (const latency of ['0 ms', '1 min'])
          expect(() => scenario(`timers: ${timers}\nnetwork: { latency: ${latency} }`, name)).not.toThrow();
  });

  it.each(['multipaxos', 'raft', 'zab'])(
    'timers set to auto keep the leader of %s stable, and no client times out',
    (protocol) => {
      for (const { name } of sample(regionPresets, 2)) {
        const late = eventsOf(played(scenario(`regions: ${name}\ntimers: auto`, protocol)).scheduler.log).filter(
          ({ at }) => at > 4_000_000,
        );
        expect(late.filter(({ type }) => type === 'return').length).toBeGreaterThan(5);
        expect(
          late.filter(
            (event) => event.type === 'lead' || (event.type === 'timer' && event.name.startsWith('ask again')),
          ),
        ).toEqual([]);
      }
    },
  );
});
