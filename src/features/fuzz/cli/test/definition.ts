import { TEST_SECONDS } from '#features/fuzz/test/stages.ts';
import { folder, seconds, UsageError } from '#session/terminal/options/values.ts';
import { flag, option, defineCommand, type RequestOf } from '#session/terminal/options/declare.ts';
import { clientsOption, faultOptions, faultsOf, overTransport } from '../faults.ts';
import {
  clusterOptions,
  programOptions,
  seedValue,
  strict,
  threads,
  threadsOf,
} from '#session/terminal/options/shared.ts';

export const testDefinition = defineCommand(
  {
    name: 'test',
    summary: 'Test your program with partitions, loss and crashes',
    details:
      'It exits with 0 only if no check fails and the program serves after every fault. The first finding is explained and saved.',
    options: {
      ...programOptions,
      seconds: option(seconds, 'real time for the whole test', TEST_SECONDS.first),
      ...faultOptions,
      nodes: { ...clusterOptions.nodes, help: 'number of servers; by default 3, and in lock-step sometimes 5' },
      seed: option(seedValue, 'seed of the faults', 1),
      out: option(folder, 'save a finding in DIR; by default in a temporary folder'),
      threads,
      strict,
      json: flag('print JSON Lines: one object per stage, then the summary'),
    },
    examples: [
      'synod test --program "python3 node.py"',
      'synod test --program ./server --without crash --seconds 120 --out found',
    ],
  },
  ({ program: command, firstName, with: added, without, clients, transport, ...values }) => {
    if (command === null) throw new UsageError('--program is missing, as in: synod test --program "python3 node.py"');
    const { min, max } = TEST_SECONDS;
    if (values.seconds < min || values.seconds > max)
      throw new UsageError(`--seconds must be from ${min} to ${max}, not ${values.seconds}`);
    const program = overTransport(
      { command, firstName: firstName ?? 1, faults: faultsOf(added, without), ...clientsOption(command, clients) },
      transport,
    );
    return { type: 'test', ...values, program, ...(without && { without }), threads: threadsOf(values.threads) };
  },
);

export type ParsedTestOptions = RequestOf<typeof testDefinition>;
