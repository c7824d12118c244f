import { ROUNDS_NEEDED, TEST_SECONDS } from '#features/fuzz/test/stages.ts';
import { count, folder, seconds, UsageError } from '#session/terminal/options/values.ts';
import { flag, option, defineCommand, requirement, type RequestOf } from '#session/terminal/options/declare.ts';
import { clientsOption, faultOptions, faultsOf, overTransport } from '../faults.ts';
import {
  clusterOptions,
  programOptions,
  seedValue,
  strict,
  threads,
  threadsOf,
} from '#session/terminal/options/shared.ts';
import { withoutHome } from '#util/system/home-folder.ts';

const RUNS_MAX = 1_000_000;

export const testDefinition = defineCommand(
  {
    name: 'test',
    summary: 'Test your program with partitions, loss and crashes',
    details:
      'It exits with 0 only if every rule was checked, no check failed, and the program serves after every fault. The first finding is explained and saved.',
    options: {
      ...programOptions,
      seconds: option(
        seconds,
        `real time for the whole test; by default ${TEST_SECONDS.first}, and no limit with --runs`,
      ),
      runs: option(
        count(1, RUNS_MAX),
        `number of rounds, for the same verdict on any machine; in lock-step a pass needs ${ROUNDS_NEEDED.least}`,
      ),
      ...faultOptions,
      nodes: { ...clusterOptions.nodes, help: 'number of servers; by default 3, and in lock-step from 3 to 5' },
      seed: option(seedValue, 'seed of the faults', 1),
      out: option(folder, 'save a finding in DIR; by default in a temporary folder'),
      threads,
      ...requirement('requireLabels', 'a program that decides values without the labels that its rules need'),
      ...requirement(
        'requireComplete',
        'rounds that reached no verdict, or more unplayed classic traces than passed ones; fewer are always accepted',
      ),
      strict,
      json: flag('print JSON Lines: one object per stage, then the summary'),
    },
    examples: [
      'synod test --program "python3 node.py"',
      'synod test --program "python3 decree.py" --runs 100',
      'synod test --program ./server --without crash --seconds 120 --out found',
    ],
  },
  ({ program: command, firstName, with: added, without, clients, transport, ...values }) => {
    if (command === null) throw new UsageError('--program is missing, as in: synod test --program "python3 node.py"');
    const { min, max, first } = TEST_SECONDS;
    const limit = values.seconds ?? (values.runs === null ? first : max);
    if (limit < min || limit > max)
      throw new UsageError((flag) => `${flag('seconds')} must be from ${min} to ${max}, not ${limit}`);
    const program = overTransport(
      {
        command: withoutHome(command),
        firstName: firstName ?? 1,
        faults: faultsOf(added, without),
        ...clientsOption(command, clients),
      },
      transport,
    );
    return {
      type: 'test',
      ...values,
      seconds: limit,
      program,
      ...(without && { without }),
      threads: threadsOf(values.threads),
    };
  },
);

export type ParsedTestOptions = RequestOf<typeof testDefinition>;
