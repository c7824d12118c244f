import { conditionsOf } from '../network/faults/conditions.ts';
import type { FaultSettings } from '../network/faults/fault.ts';
import { ENGINE_LOG_RULES, ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { isClient, idOf } from '#protocols/kit/protocol.ts';
import { isSafe } from '#protocols/kit/votes/quorum.ts';
import { protocols } from '#protocols/kits.ts';
import type { CommandType } from '../commands/commands.ts';
import type { RunEvent } from '../events/events.ts';
import type { Run, RunHeader } from '../setup/run.ts';
import { readerOf } from './votes.ts';
import type { World } from './world-types.ts';
import { foundersOf } from '../setup/deployment.ts';

export const CHECK_FAILED = 'a check has failed';

/** Describes the safety assumption that a run violates from its start; `null` if none. */
export function breachAtStart(header: RunHeader): string | null {
  const { protocol, mutant, config } = header;
  if (mutant !== undefined) return 'the protocol is altered on purpose';
  const reader = readerOf(protocol);
  if (reader === null) return null;
  return isSafe(reader.quorums(config), reader.voters(config, foundersOf(header)))
    ? null
    : 'the quorums do not intersect';
}

/** The commands that only delay, lose or request something, which every protocol is proven to survive. */
const HARMLESS: ReadonlySet<string> = new Set<CommandType>([
  ...(['propose', 'client', 'crash', 'fire', 'packet', 'hold'] as const),
  ...(['partition', 'cut', 'cut-pattern', 'mend', 'network', 'link'] as const),
]);

/** False only if no check can fail in the run or after it, in whatever order packets arrive and timers fire. */
export function canFailChecks({ header, journal }: Run): boolean {
  if (header.engine < ENGINE_VERSION || header.given !== undefined || breachAtStart(header) !== null) return true;
  return [...(header.script ?? []), ...journal].some(({ command }) => {
    if (command.type === 'restart') return command.disk !== 'kept';
    if (command.type === 'fault') return conditionsOf({ [command.fault]: command.settings as FaultSettings }).diskLies;
    return !HARMLESS.has(command.type);
  });
}

/** Describes the safety assumption that an event violates; `null` if none. @param world the state before the event */
export function breachBy(event: RunEvent, world: World): string | null {
  switch (event.type) {
    case 'violation':
      return CHECK_FAILED;
    case 'start': {
      // Where members can change, a server with an erased disk has no vote until it has joined again.
      // Earlier engines counted it as its former self.
      const rejoins =
        event.disk === 'erased' &&
        protocols.some(({ name, membership }) => membership && name === world.protocol) &&
        world.engine >= ENGINE_LOG_RULES;
      const isSound = isClient(event.node) || event.disk === 'new' || event.disk === 'kept' || rejoins;
      return isSound ? null : `the disk of ${idOf(event.node)} has lost data`;
    }
    case 'fault':
      return !isClient(event.node) && conditionsOf({ [event.fault]: event.settings }).diskLies
        ? `the disk of ${idOf(event.node)} has lied about syncs`
        : null;
    case 'configure': {
      const reader = readerOf(world.protocol);
      const quorumsOf = (config: unknown): string =>
        JSON.stringify([reader?.quorums(config), reader?.voters(config, world.founders)]);
      return quorumsOf(event.config) === quorumsOf(world.config) ? null : 'the quorums were changed during the run';
    }
    case 'members':
      return world.votes === null || isSafe(world.votes.quorums, event.members) ? null : 'the quorums do not intersect';
    default:
      return null;
  }
}
