import { formatRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { shortened } from '#util/graphemes.ts';

const VALUE_MAX = 8;

export function pill({ type, ballot, value }: { type: string; ballot?: Rank; value?: string }): string {
  if (!ballot?.round) return type;
  const label = `${type} ${formatRank(ballot)}`;
  return type === 'accept' && value !== undefined ? `${label} ${shortened(value, VALUE_MAX)}` : label;
}
