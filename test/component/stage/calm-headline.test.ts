import { afterEach, expect, it, vi } from 'vitest';
import { defaultRunStart } from '#session/run/runs.ts';
import { AutoClient } from '#cluster/client/client.ts';
import { clientDefaults, DEMO_CLIENT } from '#cluster/client/client-settings.ts';
import { protocols } from '#protocols/kits.ts';
import StageHeadline from '#renderer/stage/StageHeadline.vue';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { clear, one, play, scene, settled, show } from '../support/mounting.ts';

const TICK_MS = 100;
const SPAN_MS = 15_000;

afterEach(clear);

/** Plays the default run at 1×, with the page's clock in step, and returns the screen after each tick. */
async function watchDefaultRun(seed: number, protocol: string, ms: number) {
  const on = await scene();
  on.run.begin(await on.bridge.service.begin(defaultRunStart({ protocol, nodes: null, seed })));
  await play(on, 1);
  show(StageHeadline, { slotNumber: 1 });
  await settled();
  const start = performance.now();
  const screens = [];
  for (let at = TICK_MS; at <= ms; at += TICK_MS) {
    await play(on, TICK_MS * 1000);
    const chosen = [...on.run.world!.chosen.values()];
    screens.push({ at, large: one('.now').textContent, small: one('.why').textContent, chosen });
    await vi.advanceTimersByTimeAsync(start + at - performance.now());
  }
  const headlines = screens.filter(({ large }, i, all) => large !== all[i - 1]?.large);
  return { screens, headlines };
}

/** Returns the seed, of the first 20,000, whose client makes its first six proposals soonest. */
function busiestSeed(): number {
  const times = Array.from({ length: 20_000 }, (_, seed) => {
    const client = new AutoClient(seed, { ...clientDefaults, ...DEMO_CLIENT });
    for (let turn = 0; turn < 5; turn++) {
      client.tick(client.next, [1], () => true);
      client.nextWord(1);
    }
    return client.next;
  });
  return times.indexOf(Math.min(...times));
}

const BUSIEST_SEED = busiestSeed();

for (const seed of [BUSIEST_SEED, ...Array.from({ length: breadth(2, 15) }, (_, k) => k + 1)])
  it(`any 15 s of the default run have at most six headlines, above the phase (seed ${seed})`, SLOW, async () => {
    const { screens, headlines } = await watchDefaultRun(seed, 'paxos', 20_000);
    for (const [k, { at, large }] of headlines.entries()) {
      expect((headlines[k + 1]?.at ?? Infinity) - at, large).toBeGreaterThanOrEqual(k === 0 ? 1600 : 3000);
      if (k > 0) expect((headlines[k + 5]?.at ?? Infinity) - at).toBeGreaterThanOrEqual(SPAN_MS);
    }
    for (const { at, large, chosen } of screens.filter((screen) => screen.chosen.length > 0)) {
      const named = chosen.findIndex(
        ({ slot, value }) => large.toLowerCase() === `${value} is chosen in instance ${slot}.`,
      );
      expect(named, large).not.toBe(-1);
      // A newer decision waits only until the headline before it has been read.
      if (named < chosen.length - 1) expect(at - headlines.findLast((shown) => shown.at <= at)!.at).toBeLessThan(3000);
    }
    const phases = [...new Set(screens.map(({ small }) => small))].join('\n');
    for (const { slot, value, rank } of screens.at(-1)!.chosen) {
      const [place, node] = [slot === 1 ? '' : ` of instance ${slot}`, `n${rank!.node}`];
      expect(phases).toContain(`Phase 1${place}: ${node} prepares`);
      expect(phases).toContain(
        `Phase 2${place}: ${node} proposes ${value}.\nPhase 2${place}: ${node} proposed ${value}, and`,
      );
    }
    expect(headlines.length).toBeGreaterThan(3);
  });

it('a headline of the default run stays until it has been read', async () => {
  const { headlines } = await watchDefaultRun(BUSIEST_SEED, 'paxos', 7000);
  const [first, second, third] = headlines.map(({ at }) => at);
  expect(second - first).toBeGreaterThanOrEqual(1600);
  expect(third - second).toBeGreaterThanOrEqual(3000);
});

it.each(protocols.map(({ name }) => name))(
  'the first 15 s of %s have at most six headlines',
  SLOW,
  async (protocol) => {
    for (let seed = 1; seed <= breadth(1, 5); seed++) {
      const { headlines } = await watchDefaultRun(seed, protocol, SPAN_MS);
      expect(headlines.map(({ large }) => large).slice(6)).toEqual([]);
      clear();
    }
  },
);
