import type { Command } from '#cluster/commands/commands.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import { slowDisk } from '#cluster/network/faults/slow-disk.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { SyncSettings } from '#protocols/kit/syncing.ts';
import { nextInteger, nextItem } from '#util/random.ts';
import { several, withCommands, withHeader, type Extension } from './extension.ts';

const slow = (node: NodeId, sync: number): Command => ({
  type: 'fault',
  node,
  fault: slowDisk.name,
  settings: { sync },
});

/** Where saves share syncs, slows the disks unequally, and crashes servers while saves wait. */
export const withSlowSyncs: Extension = (random, run, plan) => {
  const { nodes, config, script = [] } = run.header;
  if ((config as SyncSettings).syncMode === undefined || plan.timed?.(config) === true) return run;
  const timeout = plan.timeout(config);
  const end = (run.liveness?.at ?? run.until) - 1;
  const disks = nodes.map((node): TimedCommand => ({
    at: nextInteger(random, 0, Math.floor(end / 4)),
    command: slow(node, Math.ceil(timeout / nextItem(random, [1, 4, 10, 10, 100]))),
  }));
  const crashes = several(random, 6, (): TimedCommand[] => {
    const [node, at] = [nextItem(random, nodes), nextInteger(random, 0, end)];
    // `after-save` strikes within a shared sync: the first save is durable, and the others are lost.
    const point = nextItem(random, ['now', 'after-step', 'after-save'] as const);
    const back = Math.min(end, at + timeout);
    return [
      { at, command: { type: 'crash', node, point } },
      // A crash that still waits for its step must not strike after the healing.
      { at: back, command: { type: 'crash', node, point: 'now' } },
      { at: back, command: { type: 'restart', node, disk: 'kept' } },
    ];
  });
  const repairs = nodes.map((node) => slow(node, 0));
  return withCommands(random, withHeader(run, { script: [...disks, ...crashes.flat(), ...script] }), [], repairs);
};
