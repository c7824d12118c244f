/**
 * Generated sections lie between `<!-- generated: NAME -->` and `<!-- end -->`. `npm run manual` rewrites them;
 * test/tidy/manual.test.ts fails when one is stale.
 */
import { sections } from './sections.ts';

const PART = /^(<!-- generated: (\S+)(?: (\S+))? -->\n)[\s\S]*?^(<!-- end -->)$/gm;

/**
 * Returns the page with its sections regenerated.
 * @throws Error if a section has no generator
 */
export async function fillSections(page: string): Promise<string> {
  const filled: string[] = [];
  for (const [, begin, name, about, end] of page.matchAll(PART)) {
    const section = sections[name!];
    if (section === undefined)
      throw new Error(`nothing generates ${name}; there are ${Object.keys(sections).join(', ')}`);
    filled.push(`${begin}\n${(await section(about ?? '')).trim()}\n\n${end}`);
  }
  return page.replace(PART, () => filled.shift()!);
}
