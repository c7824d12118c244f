/** The law *Names* (test/support/view/names.ts) in the terminal and in every export. */
import { parse } from 'csv-parse/sync';
import { describe, expect, it } from 'vitest';
import { logGroups } from '#view/text/log.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { refusalText } from '#cluster/script/script.ts';
import { writeRun } from '#view/exports/write-run.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import { mutantsOf, protocols } from '#protocols/kits.ts';
import { storyNames } from '#scenario/library.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { withNames } from '#util/names.ts';
import { createRandom, nextItem } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { expectNamesLaw } from '#test/support/view/names.ts';
import { MODES, sampleRun } from '#test/support/random/sampled-run.ts';
import { libraryRun } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

/** Takes from each format what a person reads. */
const readers = {
  jsonl: (text: string) =>
    text
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line))
      .map((one) => one.namedText ?? one.text),
  csv: (text: string) =>
    parse(text, { columns: true }).flatMap((row) => [row.names ?? row.nodes, row.named_text ?? row.text]),
  shiviz: (text: string) => text.split('\n'),
  mermaid: (text: string) => text.split('\n').map((line) => line.replace(/^.*?: |participant (\w+ as )?/, '')),
  plantuml: (text: string) => text.split('\n').map((line) => line.replace(/^.*?: |participant "?|" as \w+$/g, '')),
};

function play(header: RunHeader, until: number) {
  const cluster = new InlineCluster(header);
  const { log } = cluster.scheduler;
  const start = log.mark();
  // As in the command, the nodes run while the names hold.
  withNames(header.names, () => cluster.runUntil(until));
  const source = { run: cluster.run(), end: { at: cluster.now, seq: log.seq }, digest: cluster.digest, marks: [] };
  async function exported(format: string): Promise<string> {
    let text = '';
    const request = { format, stretch: { from: 0, until }, advice: '', put: (more) => void (text += more), warn() {} };
    await writeRun({ ...source, title: 'Names', tree: { branches: [] } }, request);
    return text;
  }
  return { cluster, events: log.since(start)!, exported };
}

async function said(header: RunHeader, until: number) {
  const { cluster, events, exported } = play(header, until);
  let printed = '';
  withNames(header.names, () => {
    const report = new RunReport(header, {
      title: 'Names',
      json: false,
      only: logGroups,
      expected: null,
      write: (text) => (printed += text),
    });
    report.events(events);
    for (const refused of cluster.scheduler.refused) report.problem('Skipped', refusalText(refused));
    report.end({ at: cluster.now, digest: null });
  });
  // The width of a rank decides where a line wraps, and how a table abridges an entry.
  const texts = printed
    .replace(/^ +\[\d+\].*\n/gm, '')
    .replace(/\n {3,}/g, ' ')
    .split('\n');
  for (const [format, read] of Object.entries(readers)) texts.push(...read(await exported(format)));
  // A mean number of messages, such as 5.5, looks like a rank if its line ends before its noun.
  const fitted = printed.replace(/^ +cost .*(?:\n {4,}.*)+/gm, (lines) => lines.replace(/\n +/g, ' ')).split('\n');
  return { digest: cluster.digest, texts, fitted };
}

describe.each(protocols.map(({ name }) => name))('%s', (protocol) => {
  for (const mode of MODES)
    for (let seed = 1; seed <= breadth(2, 5); seed++)
      it(
        `${mode}, a run with names says the same with each name in place of its number (seed ${seed})`,
        slowUnless(seed === 1 && mode === 'timed' && protocol === 'twophase'),
        async () => {
          const random = createRandom(seed);
          const mutant = seed % 2 === 0 && { mutant: nextItem(random, mutantsOf(protocol))?.name, transport: 'tcp' };
          const { header, until } = sampleRun(random, protocol, mode, { ...mutant }, ['u2', '9.0', 'red']);
          await expectNamesLaw(header, (one) => said(one, until));
        },
      );

  it('released fields and columns keep the numbers, and pictures show none', SLOW, async () => {
    const { header, until } = sampleRun(createRandom(1), protocol, 'timed, then By hand');
    const [plain, named] = [header, { ...header, names: ['Ann', 'Bob', 'Cyd'] }].map((one) => play(one, until));
    expect((await named!.exported('jsonl')).replace(/,"namedText":.*/g, '}')).toBe(await plain!.exported('jsonl'));
    expect(parse(await named!.exported('csv')).map((row) => row.slice(0, -2))).toEqual(
      parse(await plain!.exported('csv')),
    );
    for (const format of ['svg', 'animation', 'handout']) {
      const texts = (await named!.exported(format))
        .replaceAll('\\u003c', '<')
        .match(/(?<=>)[^<>]+(?=<\/t(?:ext|span))/g)!;
      expect(texts).toContain('Bob');
      expect(texts.filter((text) => /\bn\d/.test(text))).toEqual([]);
    }
  });
});

// Stories add given states, changes of members, and violations.
it.each(
  breadth(
    ['trace-figure-8'],
    storyNames.filter((_, at) => at % 2 === 0),
  ),
)('the story %s says the same with names', SLOW, async (name) => {
  const { header, until } = libraryRun(name);
  await expectNamesLaw(header, (one) => said(one, Math.min(until || 1, 30_000_000)));
});
