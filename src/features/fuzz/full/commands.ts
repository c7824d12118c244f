import type { Command } from '#cluster/commands/commands.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { nextFloat, nextInteger, nextItem } from '#util/random.ts';
import type { Driver, Task } from '../deep/driver.ts';
import { hasMembership, randomServer } from '../sample-log.ts';
import { randomNetwork } from '../sample-network.ts';
import { several, withCommands, withHeader, type Extension } from './extension.ts';

/** Adds commands that change the network settings mid-run. */
export const withNetworkChanges: Extension = (random, run) =>
  withCommands(
    random,
    run,
    several(random, 2, () => ({ type: 'network', settings: randomNetwork(random) })),
  );

export const withPausedPackets: Extension = (_random, run) => {
  const { steering } = run;
  if (steering === undefined) return run;
  const start = (driver: Driver): void => {
    steering.start(driver);
    driver.start(pausePackets(driver));
  };
  return { ...run, steering: { ...steering, start } };
};

function* pausePackets(driver: Driver): Task {
  for (;;) {
    yield* driver.until(() => driver.sent.length > 0, Infinity);
    const command = { type: 'packet', packet: driver.pick(driver.sent).packet, by: 1_000_000 } as const;
    driver.attempt({ ...command, action: 'hold' });
    try {
      yield* driver.linger(driver.pace.timeout);
    } finally {
      driver.attempt({ ...command, action: 'release' });
    }
    yield* driver.linger(driver.pace.timeout);
  }
}

/**
 * Retires or replaces servers, or cancels a retirement. This can lose the quorum, so it applies only to runs without a
 * liveness phase.
 */
export const withRetirements: Extension = (random, run) => {
  const { header, liveness } = run;
  if (!hasMembership(header) || liveness !== null) return run;
  const retirement = (): Command[] => {
    const node = randomServer(random, header);
    const retire = { type: 'retire', node, replace: nextFloat(random) < 0.5, cancel: false } as const;
    return nextItem<Command[]>(random, [
      [retire],
      [retire, { ...retire, replace: false, cancel: true }],
      [retire, { type: 'add', node, beside: nextItem(random, header.nodes) }],
    ]);
  };
  return withCommands(random, run, several(random, 2, retirement).flat());
};

/** Adds a rolling restart. A hand-over can outlast the healing, so this applies only to runs without a liveness phase. */
export const withOrderlyStops: Extension = (random, run) => {
  if (run.liveness !== null) return run;
  const commands = run.header.nodes.flatMap((node): Command[] => [
    { type: 'crash', node, point: 'now', orderly: true },
    { type: 'restart', node, disk: 'kept' },
  ]);
  return withCommands(random, run, commands);
};

/**
 * Enables the built-in client that proposes values, and varies its pace. The run is then not checked for liveness,
 * because the nodes' views show too few slots to judge it.
 */
export const withProposingClient: Extension = (random, run) => {
  const { header, liveness, until } = run;
  const { propose, proposers } = protocolNamed(header.protocol);
  if (propose === null) return run;
  const end = liveness?.at ?? until;
  const settings = () => ({
    enabled: true,
    interval: nextInteger(random, Math.ceil(end / 20), Math.ceil(end / 3)),
    proposers: proposers(header.config, header.nodes).filter(() => nextFloat(random) < 0.5),
  });
  const unhealed = withHeader({ ...run, liveness: null, until: end }, { client: settings() });
  return withCommands(random, unhealed, [{ type: 'client', settings: settings() }]);
};
