import { INSTANCES_MAX, type ProgramMode, type ProgramTraits } from './config.ts';
import { isObject, parsed } from './json-text.ts';

/**
 * Reads what a program says of itself in its answer to `init`. Older programs may use the same fields for something
 * else, so a strange value is only a warning.
 */
export function traitsOf(mode: ProgramMode, answer: string, warn?: (warning: string) => void): ProgramTraits {
  const bodies = [parsed(answer)].flat().flatMap((one) => (isObject(one) && isObject(one.body) ? [one.body] : []));
  const { workload, instances } = bodies.find(({ type }) => type === 'init_ok') ?? {};
  if (workload == null || workload === 'lin-kv') return { mode };
  if (mode !== 'lock-step' || (workload !== 'propose' && workload !== 'none')) {
    warn?.('the program runs as a key-value store: its "workload" must be "propose" or "none", and needs lock-step.');
    return { mode };
  }
  if (workload === 'none') return { mode, instances: 0 };
  if (Number.isInteger(instances) && (instances as number) >= 1)
    return { mode, instances: Math.min(instances as number, INSTANCES_MAX) };
  if (instances != null) warn?.('the program’s "instances" was ignored: it must be a whole number from 1.');
  return { mode, instances: INSTANCES_MAX };
}
