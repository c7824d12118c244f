import { modelNames } from '#cluster/checks/linearizability/history.ts';
import { parseCount, parseDecimal } from '#util/spelling.ts';
import { choice, count, path, quantity, seconds, text } from '../options/values.ts';
import { flag, option, defineCommand, requirement, type RequestOf } from '../options/declare.ts';
import { branch, cluster, overwrite, savedRun, strict } from '../options/shared.ts';

const megabytes = quantity('MB', 'from 1 to 1000000 megabytes, such as 500 or 2GB', [1, 1_000_000], (given) => {
  const [, digits, prefix] = /^(.+)([mg])b?$/i.exec(given) ?? [];
  return digits === undefined ? parseCount(given) : (parseDecimal(digits) ?? NaN) * (/g/i.test(prefix!) ? 1000 : 1);
});

export const checkDefinition = defineCommand(
  {
    name: 'check',
    summary: 'Check whether a history is linearizable',
    details: 'It prints an order that explains every reply, or the operation that no order explains.',
    operand: { ...savedRun, help: `a history (Synod's, Jepsen's or Maelstrom's) or its folder, ${savedRun.help}` },
    options: {
      model: option(choice(modelNames), 'model of the service; by default that of FILE'),
      initial: option(text('VALUE'), 'value of every key at the start; by default none'),
      seconds: option(seconds, 'give up after N seconds', 60),
      memory: option(megabytes, 'give up when the search takes this much memory', 1000),
      states: option(count(1), 'give up after N states'),
      ...requirement('requireComplete', 'a history in which no operation succeeded, or a part was not judged'),
      strict,
      svg: option(path, 'save a picture of the history; - is standard output'),
      overwrite,
      branch: { ...branch, help: 'branch of the saved run; by default all are checked' },
      cluster,
      json: flag('print the result as one line of JSON'),
    },
    examples: [
      'synod check stale-read --svg history.svg',
      'synod check history.json --model register',
      'synod check history.edn',
      'synod check store/lin-kv/latest',
    ],
  },
  ({ memory, ...values }, [file]) => ({ type: 'check', file: file!, megabytes: memory, ...values }),
);

export type CheckCommandOptions = RequestOf<typeof checkDefinition>;
