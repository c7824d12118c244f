/** Where a run with `like` meets a known difference of its system, its figures no longer say anything about that system. */
import { systemNamed } from '#protocols/systems.ts';
import type { Exposure } from './exposure-types.ts';

export interface Difference {
  /** What the real system does instead, as a sentence without its full stop. */
  readonly text: string;
  /** When it first mattered, µs. */
  readonly at: number;
}

/** A view asks on every event, but an exposure rarely changes. */
const cache = new WeakMap<Exposure, readonly Difference[]>();

/** Returns the known differences that change the outcome and are not imitated, the earliest first. */
export function unimitatedIn(exposure: Exposure | undefined): readonly Difference[] {
  if (exposure === undefined) return [];
  if (!cache.has(exposure)) cache.set(exposure, find(exposure));
  return cache.get(exposure)!;
}

function find({ like, circumstances, settings }: Exposure): Difference[] {
  const system = systemNamed(like);
  if (system === undefined) return [];
  const all = [
    ...circumstances.flatMap(({ name, at }) =>
      system.differences[name] ? { text: system.differences[name], at } : [],
    ),
    ...settings.flatMap(({ config, at }) =>
      system.objections(config).flatMap(({ text, isSlight }) => (isSlight ? [] : { text, at })),
    ),
  ].sort((a, b) => a.at - b.at);
  return all.filter(({ text }, index) => all.findIndex((one) => one.text === text) === index);
}

export function noFiguresText(text: string): string {
  return `No figures, because ${text}.`;
}
