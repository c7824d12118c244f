/** Whether a run has kept to what the safety argument of its protocol assumes. */
import type { RunEvent } from '../cluster/events.ts';
import { readerOf } from '../cluster/votes.ts';
import type { World } from '../cluster/world.ts';
import { conditionsOf } from '../network/faults/conditions.ts';
import { ENGINE_LOG_RULES } from '../protocol/engine.ts';
import { isClient, nameOf } from '../protocol/protocol.ts';
import { isSafe } from '../protocol/quorum.ts';
import { faceOf, protocolNamed } from '../protocols/kits.ts';
import type { BegunRun } from './job.ts';
import { Moment } from './moment.ts';

/**
 * Replays a run to its end.
 * @returns `breach`: the first assumption that failed, as a clause; `null`: the argument applies
 * @throws Refusal when the run does not replay
 */
export function audited(from: BegunRun): { readonly moment: Moment; readonly breach: string | null } {
  let breach = breachAtStart(from);
  const moment = Moment.at(from, (event, world) => (breach ??= breachBy(event, world)));
  return { moment, breach };
}

function breachAtStart({ header: { protocol, mutant, config, nodes } }: BegunRun): string | null {
  if (mutant !== undefined) return 'the protocol is altered on purpose';
  const reader = readerOf(protocol);
  if (reader === null) return faceOf({ name: protocol }).whyFinal === undefined ? 'the protocol gives none' : null;
  return isSafe(reader.quorums(config), reader.voters(config, nodes)) ? null : 'the quorums do not intersect';
}

function breachBy(event: RunEvent, world: World): string | null {
  switch (event.type) {
    case 'violation':
      return `the check ${event.check} has failed`;
    case 'start': {
      // Where members can change, a server with an erased disk has no vote until it has joined again.
      // Earlier engines counted it as its former self.
      const rejoins =
        event.disk === 'erased' && protocolNamed(world.protocol).membership && world.engine >= ENGINE_LOG_RULES;
      const isSound = isClient(event.node) || event.disk === 'new' || event.disk === 'kept' || rejoins;
      return isSound ? null : `the disk of ${nameOf(event.node)} has lost data`;
    }
    case 'fault':
      return !isClient(event.node) && conditionsOf({ [event.fault]: event.settings }).diskLies
        ? `the disk of ${nameOf(event.node)} has lied about syncs`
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
