/** Summarises network-wide loss and latency, each as a slider position and a short text. */
import type { World } from '#cluster/world/world.ts';
import type { FaultSettings } from '#cluster/network/faults/fault.ts';
import { latencyQuantile } from '#cluster/network/faults/latency.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { NumberRange } from '#protocols/kit/settings.ts';
import { fieldValueText, parseFieldValue } from '../settings/fault-fields.ts';

/** The median latencies at which the slider stops, µs. */
export const LATENCY_STOPS = [100, 1000, 10_000, 100_000, 1_000_000].flatMap((decade) =>
  [1, 1.5, 2, 3, 4, 5.5, 7.5].map((factor) => factor * decade),
);

const medianOf = (latency: FaultSettings): number => latencyQuantile(latency, 0.5);

export function latencyStop(latency: FaultSettings): number {
  const distances = LATENCY_STOPS.map((stop) => Math.abs(stop - medianOf(latency)));
  return distances.indexOf(Math.min(...distances));
}

/**
 * Scales a latency distribution to a new median, keeping its shape.
 * @param median µs
 * @param longest the upper limit of every scaled time, µs
 */
export function scaledLatency(latency: FaultSettings, median: number, longest: number): FaultSettings {
  if (medianOf(latency) === 0) return { ...latency, distribution: 'constant', min: median, max: median };
  const factor = median / medianOf(latency);
  const scaled = (us: unknown): number =>
    Math.min(longest, Math.round(Number(((us as number) * factor).toPrecision(2))));
  if (latency.distribution === 'trace') return { ...latency, trace: (latency.trace as readonly number[]).map(scaled) };
  return {
    ...latency,
    ...Object.fromEntries(['min', 'max', 'mean', 'median'].map((field) => [field, scaled(latency[field])])),
  };
}

/** Parses `50` (ms), `1.5 s`, a range (`400–700 ms`) or a new minimum (`≥ 1 ms`). Returns `null` for other text. */
export function parseLatency(field: NumberRange, text: string): FaultSettings | null {
  if (text.startsWith('≥')) {
    const least = parseFieldValue(field, text.slice(1));
    return least === null ? null : { min: least };
  }
  const parts = text.trim().split(/\s*(?:[-–]|to)\s*/);
  const unit = /[^\d\s]*$/.exec(parts.at(-1)!)![0];
  const [min, max = min] = parts.map((part) => parseFieldValue(field, /\d$/.test(part) ? part + unit : part));
  if (parts.length > 2 || min == null || max == null || max < min) return null;
  return { distribution: min === max ? 'constant' : 'uniform', min, max };
}

export function lossRange(all: readonly FaultSettings[]): string {
  const shares = all.map(({ probability }) => probability as number);
  const [low, high] = [Math.min(...shares), Math.max(...shares)].map((share) =>
    fieldValueText({ unit: 'share' }, share),
  );
  return low === high ? `${low} %` : `${low}–${high} %`;
}

/** Returns the per-link settings that differ from the network's, and whether every link has one. */
export function linkOverridesOf(world: World, fault: 'loss' | 'latency') {
  const usual = JSON.stringify(world.network[fault]);
  const own = [...world.links.values()].map((link) => link[fault]!).filter((one) => JSON.stringify(one) !== usual);
  const clients = [...world.nodes.keys()].filter(isClient).length;
  const servers = world.nodes.size - clients;
  return { own, isEveryLink: own.length > 0 && own.length >= servers * (servers - 1 + 2 * clients) };
}
