import { plural } from '#util/plural.ts';
import type { SpecKit } from './kit.ts';

/** A protocol's words for a rank, its logs and a log entry: `term`, `logs`, `entry`. */
interface LogWords {
  readonly rank: string;
  readonly logs: string;
  readonly entry: string;
}

const sizes: SpecKit['sizes'] = {
  voters: { name: 'servers', usual: 3, min: 1, max: 7, help: (takers) => `for ${takers}: 1 to 7; by default 3` },
  values: { name: 'values', usual: 1, min: 1, max: 30, help: (takers) => `for ${takers}: by default 1` },
  rankMax: {
    name: 'max-term',
    usual: 2,
    min: 1,
    max: 7,
    help: (takers) => `for ${takers}: the highest term or epoch, 1 to 7; by default 2`,
  },
  slots: {
    name: 'entries',
    usual: 2,
    min: 1,
    max: 6,
    help: (takers) => `for ${takers}: entries that a log can have, 1 to 6; by default 2`,
  },
};

export function withLeaders({
  rank,
  logs,
  entry,
}: LogWords): Pick<SpecKit, 'voter' | 'sizes' | 'refusal' | 'describe'> {
  return {
    voter: 'server',
    sizes,
    refusal: (option) => `has --servers, --max-term and --entries, and no --${option}`,
    describe: ({ voters, values, rankMax, slots }) => [
      plural(voters, 'server'),
      plural(values, 'value'),
      rankMax === 1 ? `${rank} 1` : `${rank}s 1 to ${rankMax}`,
      `${logs} of up to ${plural(slots, entry)}`,
    ],
  };
}
