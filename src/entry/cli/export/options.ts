import { extname } from 'node:path';
import { formatNames, formats, type FormatName } from '#view/exports/formats.ts';
import { choice, count, duration, moment, path, STDIO, UsageError } from '#session/terminal/options/values.ts';
import { option, type RequestOf } from '#session/terminal/options/declare.ts';
import { branch, cluster, groupsValue, overwrite, playedRun, untilEvent } from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

const CHOICES = [...formatNames, 'page'] as const;
const PARTS = ['only', 'from', 'until', 'untilEvent', 'step', 'branch'] as const;

/** If formats share an extension, the first wins: `.svg` means the static diagram. */
export function formatOf(given: string): FormatName | undefined {
  const extension = given
    .toLowerCase()
    .replace(/^\./, '')
    .replace(/^htm$/, 'html')
    .replace(/^(?:results-md|markdown)$/, 'md')
    .replace(/^ndjson$/, 'jsonl');
  return formatNames.find((name) => name === extension || formats[name].extension === extension);
}

export const exportCommand = declareCommand(
  {
    name: 'export',
    summary: 'Write a run as a table, a diagram or a web page',
    details:
      'jsonl and csv list the events; results-csv and results-markdown have a row for each period and island; shiviz adds vector clocks; mermaid, plantuml and svg are sequence diagrams; animation is the cluster in motion; handout plays in any browser; page is the live window in one file, and also takes a lesson, a challenge, a comparison or no FILE.',
    operand: { ...playedRun, syntax: '[FILE]' },
    options: {
      out: option(path, 'file to write; by default -, standard output'),
      overwrite,
      format: option(
        {
          ...choice(CHOICES, (given) => (given.toLowerCase() === 'page' ? 'page' : formatOf(given))),
          hint: [...formatNames.map((name) => `${name} .${formats[name].extension}`), 'page'].join(', '),
        },
        'by default from the extension of --out',
      ),
      only: option(
        groupsValue,
        'write only these kinds of events; by default all, but diagrams omit disk, timers and notes',
      ),
      from: option(moment, 'begin at this virtual time', 0),
      until: option(duration, 'end at this virtual time'),
      untilEvent,
      step: option(count(0), 'end after this step of a trace'),
      branch,
      cluster,
    },
    examples: [
      'synod export figure-8 --out figure-8.html',
      'synod export lesson-1 --format page --out lesson-1.html',
      'synod export majority-and-minority --format results-markdown',
      'synod export my.synod --format mermaid --from 2 --until 5',
      'synod export trace-duel --format mermaid --step 2',
      'synod run --until 10 --out - | synod export - --format csv',
    ],
  },
  ({ from, until, out, ...values }, [file], isGiven) => {
    if (values.format === 'page') {
      const part = PARTS.find(isGiven)?.replace('untilEvent', 'until-event');
      if (part !== undefined)
        throw new UsageError(`--${part} cannot be combined with --format page: a page holds the whole file`);
      if (file === undefined && values.cluster !== null)
        throw new UsageError('--cluster needs FILE, a saved comparison');
      return {
        type: 'export',
        format: 'page',
        file: file ?? null,
        cluster: values.cluster,
        overwrite: values.overwrite,
        out: out === STDIO ? null : out,
      } as const;
    }
    if (file === undefined) throw new UsageError("missing required argument 'FILE'; only --format page needs none");
    const extension = extname(out ?? '');
    const format = values.format ?? formatOf(extension);
    if (format === undefined)
      throw new UsageError(
        `--format is missing: it must be one of ${CHOICES.join(', ')}, unless --out has the extension of one${extension && `; there is no format for ${extension}`}`,
      );
    if (until !== null && from >= until)
      throw new UsageError(`--from must be before --until: ${from / 1e6} s is not before ${until / 1e6} s`);
    if (values.step !== null && (until ?? values.untilEvent) !== null)
      throw new UsageError(
        `--step cannot be combined with ${until === null ? '--until-event' : '--until'}: give one end`,
      );
    if (values.only !== null && format.startsWith('results-'))
      throw new UsageError(`--only cannot be combined with --format ${format}: the results count every event`);
    const only = values.only ?? formats[format].groups;
    return {
      type: 'export',
      file,
      ...values,
      format,
      only,
      stretch: { from, until: until ?? Infinity },
      out: out === STDIO ? null : out,
    } as const;
  },
);

export type ExportOptions = Exclude<RequestOf<typeof exportCommand>, PageOptions>;
export type PageOptions = Extract<RequestOf<typeof exportCommand>, { format: 'page' }>;
