import type { Command } from '#cluster/commands/commands.ts';
import { actorsOf } from '#cluster/setup/run.ts';
import { LEADERS_REGION } from '#cluster/network/regions.ts';
import { nextInteger, nextItem, shuffled } from '#util/random.ts';
import { several, withCommands, withHeader, type Extension } from './extension.ts';

const NAMES = ['north', 'east', 'south', 'west'];
/**
 * The longest round trip between regions, as a fraction of the protocol's timeout. Healing does not shorten it, so in a
 * run that is healed it must be short enough to allow progress.
 */
const DISTANCE = { healed: 0.01, unhealed: 0.5 };

export const withRegions: Extension = (random, run, plan) => {
  const { header, liveness } = run;
  const actors = shuffled(random, actorsOf(header));
  const names = NAMES.slice(0, Math.min(actors.length, nextInteger(random, 2, NAMES.length)));
  const homes = actors.map((_, index) => names[index] ?? nextItem(random, names));
  const longest = Math.ceil(plan.timeout(header.config) * DISTANCE[liveness === null ? 'unhealed' : 'healed']);
  const times = names.map(() => names.map(() => nextInteger(random, 0, longest)));
  const regions = names.map((name, i) => ({
    name,
    nodes: actors.filter((_, index) => homes[index] === name).sort((a, b) => a - b),
    roundTrips: names.map((_, j) => (i === j ? 0 : times[Math.min(i, j)]![Math.max(i, j)]!)),
  }));
  const outage = (): Command[] => {
    const region = nextItem(random, [...names, LEADERS_REGION]);
    const restored = region === LEADERS_REGION ? {} : nextItem(random, [{}, { region }]);
    return [
      { type: nextItem(random, ['fail-region', 'cut-off-region'] as const), region },
      { type: 'restore-region', ...restored },
    ];
  };
  return withCommands(random, withHeader(run, { regions }), several(random, 3, outage).flat());
};
