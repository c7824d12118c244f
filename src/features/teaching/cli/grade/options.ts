import { challenges } from '#protocols/challenges.ts';
import { path, STDIO, UsageError } from '#session/terminal/options/values.ts';
import { flag, requirement, type RequestOf } from '#session/terminal/options/declare.ts';
import { outFile, overwrite, strict } from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

export const gradeCommand = declareCommand(
  {
    name: 'grade',
    summary: 'Grade saved runs and traces against a challenge',
    details:
      'Every file gets a row. The exit code is 0 whatever the grades are, also for a damaged file among good ones. It is 7 if Synod could not open an archive or finish a replay, or had nothing to grade. An --out that ends in .csv, .json or .jsonl implies that format.',
    leading: { syntax: '<CHALLENGE>', help: 'a built-in challenge, or a scenario file with a challenge' },
    operand: {
      syntax: '<FILE...>',
      value: { ...path, words: Object.keys(challenges) },
      help: 'saved runs, scenarios, traces (a step in each line), or folders and zips that hold them',
    },
    options: {
      csv: flag('print the table as CSV'),
      json: flag('print one line of JSON per file'),
      out: outFile,
      overwrite,
      ...requirement(
        'requireComplete',
        'archives that could not be opened, and runs that could not be replayed to a verdict',
      ),
      ...requirement('requireEvidence', 'attempts whose goal had nothing to judge; they stay unsolved'),
      strict,
    },
    examples: ['synod grade fewest-cuts my.synod', 'synod grade homework.yaml submissions --out grades.csv'],
  },
  ({ csv, json, out, ...values }, operands) => {
    if (json && csv) throw new UsageError('--json and --csv cannot be given together');
    if (operands.filter((one) => one === STDIO).length > 1)
      throw new UsageError('standard input can be read only once');
    // If the user forgets the file name, --out would overwrite the first submission.
    if (/\.synod$/i.test(out ?? ''))
      throw new UsageError(`--out saves the grades, and ${out} is the name of a run. Use a name such as grades.csv`);
    const implied = /\.csv$/i.test(out ?? '') ? 'csv' : /\.jsonl?$/i.test(out ?? '') ? 'json' : 'text';
    const [challenge, ...files] = operands;
    return {
      type: 'grade',
      challenge: challenge!,
      files,
      out,
      ...values,
      format: json ? 'json' : csv ? 'csv' : implied,
    };
  },
);

export type GradeOptions = RequestOf<typeof gradeCommand>;
