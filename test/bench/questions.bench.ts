/** Measures how the cost of a question about the future grows with the length of the run. */
import { worstRow, type BenchRow } from './row.ts';
import { questionCosts } from './waits/questions.ts';

async function run(): Promise<BenchRow[]> {
  const rows = (await questionCosts()).map(({ protocol, question, shortMs, longMs, ratio }) => ({
    bench: 'questions',
    metric: `${protocol}, ${question}`,
    value: longMs,
    unit: 'ms of CPU',
    reference: shortMs,
    referenceName: 'A run 25 times shorter',
    ratio,
    aim: '<= 2',
  }));
  return [...rows, worstRow(rows)];
}

export default { name: 'questions', run };
