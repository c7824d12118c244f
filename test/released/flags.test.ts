/** Checks that every released flag is still in the help of its command. The wording of the help may change. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findCommand, helpText } from '#entry/cli/arguments.ts';

it.each(['cli.txt', 'engine-4/help.txt'])('the help still lists every flag of %s', (file) => {
  const [help] = readFileSync(join(import.meta.dirname, file), 'utf8').split('Exit codes');
  let owners: string[] = [];
  const flags = help.split('\n\n').flatMap((paragraph) => {
    const [first] = paragraph.split(' ');
    if (first === 'Both') owners = ['run', 'replay'];
    else if (findCommand(first)) owners = [first];
    return (paragraph.match(/(?<=^ {2}(?:--q1 N )?)--[\w-]+/gm) ?? []).flatMap((flag) =>
      owners.map((owner) => [owner, flag]),
    );
  });
  expect(flags.length).toBeGreaterThan(50);
  expect(flags.filter(([owner, flag]) => !helpText(owner).includes(`\n  ${flag} `))).toEqual([]);
});

it.each([5, 6, 7, 8, 9, 10, '10/release', 11, '11/release', 12])(
  'every command of engine %s keeps its arguments, flags and choices',
  (engine) => {
    const pages = readFileSync(join(import.meta.dirname, `engine-${engine}/help.txt`), 'utf8')
      .split(/^(?=Usage: synod [a-z])/m)
      .filter((page) => /^Usage: synod [a-z]/.test(page));
    expect(pages.length).toBeGreaterThan(15);
    for (const page of pages) {
      const command = page.split(/\s/)[2]!;
      expect(findCommand(command)?.name).toBe(command);
      const today = helpText(command);
      // An argument may become optional, but not the other way round.
      const usage = page.split('\n')[0]!;
      expect([usage, usage.replace(/<(\w+)>/, '[$1]')]).toContain(today.split('\n')[0]);
      const options = optionsIn(today);
      for (const [flag, choices] of optionsIn(page))
        expect(options.get(flag), `${command} ${flag}`).toEqual(expect.arrayContaining(choices));
    }
  },
);

/** Maps each option, marked with `=` if it takes a value, to the choices that its help lists in brackets. */
function optionsIn(help: string): Map<string, string[]> {
  const options = help.matchAll(/^ {2}((?:-\w, )?--[\w-]+)( [<[])?(.*(?:\n {4,}.*)*)/gm);
  return new Map(
    [...options].map(([, flag, value, text]) => {
      const list = /\(((?:[\w-]+, )+[\w-]+)[;)]/.exec(text.replace(/\s+/g, ' '))?.[1];
      return [value === undefined ? flag : `${flag}=`, list?.split(', ') ?? []];
    }),
  );
}
