import type { Command } from '#cluster/commands/commands.ts';
import { RTO_MAX_US } from '#cluster/network/tcp/stream.ts';
import { nextItem } from '#util/random.ts';
import { several, withCommands, withHeader, type Extension } from './extension.ts';

/** Moves the run to TCP, and adds power cuts. */
export const withTcp: Extension = (random, run) => {
  const { header, liveness, until } = run;
  const outage = (): Command[] => {
    const node = nextItem(random, header.nodes);
    const region = header.regions?.find(({ nodes }) => nodes.includes(node))?.name;
    if (region === undefined)
      return [
        { type: 'crash', node, point: 'now', power: true },
        { type: 'restart', node, disk: 'kept' },
      ];
    return [
      { type: 'fail-region', region, power: true },
      { type: 'restore-region', region },
    ];
  };
  const faulty = withCommands(random, withHeader(run, { transport: 'tcp' }), several(random, 2, outage).flat());
  if (liveness === null) return faulty;
  // A healed connection stays silent until its next resend.
  return { ...faulty, until: until + RTO_MAX_US, liveness: { ...liveness, deadline: liveness.deadline + RTO_MAX_US } };
};
