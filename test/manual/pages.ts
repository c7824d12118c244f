/** The pages of the manual, and what stands in them, as readers take them. */
import { dirname, posix } from 'node:path';
import { read, repositoryFiles } from '../tidy/files.ts';

export interface Page {
  /** Relative to the root of the repository. */
  readonly name: string;
  readonly text: string;
}

/** Every Markdown file of the repository. */
export const pages: readonly Page[] = repositoryFiles(/\.md$/).map((name) => ({ name, text: read(name) }));

/** A stretch of code between fences, by what is written after the first fence. */
export function blocksOf({ text }: Page, language: string): string[] {
  return [...text.matchAll(/^```(\w*)\n([^]*?)^```$/gm)]
    .filter((match) => match[1] === language)
    .map((match) => match[2]!);
}

/** Links and pictures that lead to a file or heading here: `file` relative to the root, `heading` without `#`. */
export function linksOf({
  name,
  text,
}: Page): { readonly file: string; readonly heading: string; readonly picture: boolean }[] {
  const prose = text.replaceAll(/^```[^]*?^```$/gm, '').replaceAll(/`[^`\n]+`/g, 'code');
  return [...prose.matchAll(/(!?)\[[^\]]*\]\(([^)\s]+)\)/g)]
    .filter((match) => !/^[a-z]+:/.test(match[2]!))
    .map((match) => {
      const [path = '', heading = ''] = match[2]!.split('#');
      return { file: path === '' ? name : posix.join(dirname(name), path), heading, picture: match[1] === '!' };
    });
}

/** The names by which links find the headings of a page. */
export function headingsOf({ text }: Page): string[] {
  const prose = text.replaceAll(/^```[^]*?^```$/gm, '');
  return [...prose.matchAll(/^#+ (.+)$/gm)].map((match) =>
    match[1]!
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}\s_-]/gu, '')
      .trim()
      .replaceAll(' ', '-'),
  );
}

/**
 * Every line that a reader would type: those of shell blocks, and code in a sentence that begins with a program of
 * ours.
 */
export function commandsOf(page: Page): string[] {
  const typed = blocksOf(page, 'sh')
    .flatMap((block) => block.split('\n'))
    .map((line) => line.replace(/(^|\s)#.*$/, '').trim());
  const prose = page.text.replaceAll(/^```[^]*?^```$/gm, '');
  const named = [...prose.matchAll(/`((?:npx --no |npx |xvfb-run -a )?(?:synod|npm|node) [^`\n]+)`/g)].map(
    (match) => match[1]!,
  );
  return [...typed, ...named].filter((line) => line !== '');
}

/** The words of a command as a shell makes them, up to a redirection. */
export function wordsOf(line: string): string[] {
  const words = [...line.matchAll(/'([^']*)'|"([^"]*)"|(\S+)/g)].map(
    ([, single, double, plain]) => single ?? double ?? plain!,
  );
  const end = words.indexOf('>');
  return end < 0 ? words : words.slice(0, end);
}
