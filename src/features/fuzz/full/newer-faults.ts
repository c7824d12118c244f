/**
 * Draws the faults and fault settings that were added in later engine versions (those with `since`). The `basic` and
 * `deep` fuzz plans leave them out.
 */
import type { Command } from '#cluster/commands/commands.ts';
import { actorsOf } from '#cluster/setup/run.ts';
import { conditionsOf } from '#cluster/network/faults/conditions.ts';
import { defaultsOf } from '#cluster/network/faults/fault.ts';
import type { CutFault, FaultSettings, FaultField, FieldValue } from '#cluster/network/faults/fault.ts';
import type { Fault, LinkFault, NodeFault } from '#cluster/network/faults/fault.ts';
import { faults } from '#cluster/network/faults/registry.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { ENGINE_FIRST_KEPT, isKnownTo } from '#protocols/kit/engine.ts';
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { nextFloat, nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { randomNode } from '../sample-node.ts';
import type { FuzzRun } from '../run.ts';
import { several, withCommands, withHeader, type Extension } from './extension.ts';

const SHARE = 0.7;

/** A resumed job draws only what its engine had. */
const isDrawn = (engine: number, part: Fault | FaultField): boolean =>
  !isKnownTo(ENGINE_FIRST_KEPT, part) && isKnownTo(engine, part);
const newerFaults = (engine: number) =>
  faults.filter((fault) => [fault, ...Object.values(fault.fields)].some((part) => isDrawn(engine, part)));

export const withNewerFaults: Extension = (random, given, plan) =>
  newerFaults(given.header.engine).reduce((run, fault) => {
    if (nextFloat(random) >= SHARE) return run;
    if (fault.kind === 'link') return withLinkFault(random, run, fault);
    return fault.kind === 'node' ? withNodeFault(random, run, fault, plan) : withCutFault(random, run, fault);
  }, given);

function withLinkFault(random: Random, run: FuzzRun, fault: LinkFault): FuzzRun {
  const { protocol, network, engine } = run.header;
  if (fault.connections === true && protocolNamed(protocol).channels !== 'ordered') return run;
  const faulty = withHeader(run, {
    network: completeNetwork({ [fault.name]: sampleSettings(random, fault, engine) }, network),
  });
  return withCommands(random, faulty, [], [{ type: 'network', settings: { [fault.name]: defaultsOf(fault, engine) } }]);
}

function withNodeFault(random: Random, run: FuzzRun, fault: NodeFault, plan: AnyFuzzProfile): FuzzRun {
  const { engine } = run.header;
  const settings = sampleSettings(random, fault, engine);
  if (fault.unsafe || (plan.timed?.(run.header.config) === true && disturbsTimers(fault, settings))) return run;
  const command = { type: 'fault', node: randomNode(random, run.header), fault: fault.name, settings } as const;
  // A frozen node wakes by itself.
  const repairs = fault.freeze === undefined ? [{ ...command, settings: defaultsOf(fault, engine) }] : [];
  return withCommands(random, run, [command], repairs);
}

function disturbsTimers(fault: NodeFault, settings: FaultSettings): boolean {
  const { clockRate, diskDelay } = conditionsOf({ [fault.name]: settings });
  return fault.freeze !== undefined || clockRate !== 1 || diskDelay > 0;
}

function withCutFault(random: Random, run: FuzzRun, { name, picks, clients }: CutFault): FuzzRun {
  const candidates = shuffled(random, clients ? actorsOf(run.header) : run.header.nodes);
  const nodes = candidates.slice(0, nextInteger(random, picks.min, picks.max));
  const commands: Command[] = [{ type: 'cut-pattern', pattern: name, nodes }, { type: 'mend' }];
  return withCommands(random, run, commands);
}

/**
 * Draws a fault's settings. Its released `swarm` function must not change, so newer fields are drawn from their ranges.
 */
function sampleSettings(random: Random, fault: LinkFault | NodeFault, engine: number): FaultSettings {
  const newer = Object.entries(fault.fields).filter(([, field]) => isDrawn(engine, field));
  const sampled = Object.fromEntries(newer.map(([name, field]) => [name, sampleField(random, field)]));
  return { ...defaultsOf(fault, engine), ...sampled, ...fault.swarm(random) };
}

function sampleField(random: Random, field: FaultField): FieldValue {
  if (field.type === 'choice') return nextItem(random, field.choices).value;
  const { min, max, unit } = field;
  // Prefer small values: the top of a range usually stops all progress.
  const number = (): number => {
    const value = min + (max - min) * nextFloat(random) ** 4;
    return unit === 'share' || unit === '×' || unit === '' ? value : Math.round(value);
  };
  return field.type === 'number' ? number() : several(random, Math.min(field.longest, 8), number);
}
