import type { Command } from '#cluster/commands/commands.ts';
import { foundersOf } from '#cluster/setup/deployment.ts';
import { actorsOf, clientsOf, type RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import type { AnyFuzzProfile } from '#protocols/kit/proofs/fuzz.ts';
import { nextFloat, nextInteger, nextItem, type Random } from '#util/random.ts';
import { randomOperation } from '#protocols/log-service/sample.ts';
import { hasMembership, randomChange, randomGroups, randomServer } from './sample-log.ts';
import { randomIslands } from './sample-network.ts';
import { randomFault } from './sample-node.ts';
import { commonKinds, type CommandSampler, type CommandKinds } from './swarm.ts';

/** Faults that make timers inaccurate. */
const TIMING_FAULTS = ['clock', 'freeze', 'slow-disk'];

/**
 * How membership varies. `fixed`: not at all. `erased`: a server loses its disk and rejoins. `changing`: servers are
 * removed and re-added through the log. `open`: servers also come and go permanently, which can lose the quorum, so
 * liveness is not checked.
 */
export type MembershipMode = 'fixed' | 'erased' | 'changing' | 'open';

const clientKinds: CommandKinds = {
  partition: {
    does: (random, header) => ({ type: 'partition', groups: randomIslands(random, actorsOf(header)) }),
    undoes: (_random, { nodes }) => ({ type: 'partition', groups: [[...nodes]] }),
  },
  // A client isolated with a deposed leader can get stale reads.
  aside: {
    does: sampleAside,
    undoes: (_random, { nodes }) => ({ type: 'partition', groups: [[...nodes]] }),
  },
};

const operations: CommandKinds = {
  operate: {
    does: (random, header) => {
      const node = nextItem(random, clientsOf(header.clients));
      return {
        type: 'request',
        node,
        request: { type: 'operate', operation: randomOperation(random), server: randomServer(random, header) },
      };
    },
  },
};

/** Only initial servers are removed and re-added: a new server might never start, and so never answer. */
const changing: CommandKinds = {
  leave: { does: changeOf('remove'), undoes: changeOf('add') },
};

const open: CommandKinds = {
  change: {
    does: (random, header) => {
      const request = { type: 'change-members', ...randomChange(random, header) };
      return { type: 'request', node: randomServer(random, header), request };
    },
  },
  add: { does: () => ({ type: 'add' }) },
  remove: { does: (random, header) => ({ type: 'remove', node: randomServer(random, header) }) },
  islands: { does: (random, header) => ({ type: 'partition', groups: randomGroups(random, header) }) },
  erase: {
    does: (random, header) => ({ type: 'crash', node: randomServer(random, header), point: 'now' }),
    undoes: (random, header) => ({ type: 'restart', node: randomServer(random, header), disk: 'erased' }),
  },
};

export function kindsOf(plan: AnyFuzzProfile, header: RunHeader, members: MembershipMode): CommandKinds {
  const { reconfigure, requests = {} } = plan;
  const asked = Object.entries(requests).map(([name, request]) => {
    return [
      name,
      { does: (random: Random, run: RunHeader) => ({ type: 'request', node: randomServer(random, run), request }) },
    ] as const;
  });
  return {
    ...commonKinds,
    ...(header.clients > 0 && clientKinds),
    ...(reconfigure !== undefined && {
      configure: { does: (random: Random) => ({ type: 'configure', config: reconfigure(random) }) },
    }),
    ...Object.fromEntries(asked),
    ...(header.clients > 0 && operations),
    ...(plan.timed?.(header.config) === true && { fault: { does: sampleTimelyFault } }),
    ...(members === 'open' && open),
    ...(members === 'changing' && changing),
  } as CommandKinds;
}

export function sampleMembers(random: Random, plan: AnyFuzzProfile, header: RunHeader): MembershipMode {
  if (!hasMembership(header)) return 'fixed';
  const voters = foundersOf(header);
  const survives = voters.every((lost) =>
    plan.suffices(
      header.config,
      voters,
      voters.filter((node) => node !== lost),
    ),
  );
  return nextItem<MembershipMode>(random, ['fixed', 'fixed', 'changing', 'open', survives ? 'erased' : 'fixed']);
}

/** Always erases the same server: if several were rebuilt at once, no quorum might remain to readmit them. */
export function sampleErasures(random: Random, { nodes }: RunHeader, until: number): TimedCommand[] {
  const node = nextItem(random, nodes);
  return Array.from({ length: nextInteger(random, 1, 2) }).flatMap((): TimedCommand[] => {
    const at = nextInteger(random, 0, until - 1);
    return [
      { at, command: { type: 'crash', node, point: 'now' } },
      { at: nextInteger(random, at, until - 1), command: { type: 'restart', node, disk: 'erased' } },
    ];
  });
}

function changeOf(how: 'add' | 'remove'): CommandSampler {
  return (random, { nodes }) => {
    const request = { type: 'change-members', [how]: [nextItem(random, nodes)] };
    return { type: 'request', node: nextItem(random, nodes), request };
  };
}

function sampleAside(random: Random, { nodes, clients }: RunHeader): Command {
  const alone = nextItem(random, nodes);
  const beside = clientsOf(clients).filter(() => nextFloat(random) < 0.5);
  const others = [...nodes, ...clientsOf(clients)].filter((node) => node !== alone && !beside.includes(node));
  return { type: 'partition', groups: [[alone, ...beside], others].filter((group) => group.length > 0) };
}

function sampleTimelyFault(random: Random, header: RunHeader): Command {
  for (;;) {
    const command = randomFault(random, header, true);
    if (command.type === 'fault' && !TIMING_FAULTS.includes(command.fault)) return command;
  }
}
