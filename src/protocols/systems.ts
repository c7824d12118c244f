/** The real systems that `like` can name. */
import type { RealSystem } from './kit/system.ts';
import { kits } from './kits.ts';

export interface KnownSystem extends RealSystem {
  readonly protocol: string;
}

export const systems: readonly KnownSystem[] = kits.flatMap(({ system, machine }) =>
  system === undefined ? [] : { protocol: machine.name, ...system },
);

export const systemNames = systems.map(({ name }) => name) as [string, ...string[]];

export function systemNamed(name: unknown): KnownSystem | undefined {
  return systems.find((system) => system.name === name);
}

/** Returns the system that a run or scenario imitates, if any. */
export function systemOf(run: {
  readonly protocol: string;
  readonly presets?: { readonly like?: string };
}): KnownSystem | undefined {
  return systems.find(({ name, protocol }) => name === run.presets?.like && protocol === run.protocol);
}
