/**
 * Generated parts of the manual stand between `<!-- generated: NAME -->` and `<!-- end -->`. `npm run manual` writes
 * them anew from the tables of the product; test/tidy/manual.test.ts fails when a page differs from them.
 */
import { sections } from './sections.ts';

const PART = /^(<!-- generated: (\S+)(?: (\S+))? -->\n)[\s\S]*?^(<!-- end -->)$/gm;

/**
 * The page with every generated part as it must be.
 * @throws Error naming a part that nothing generates
 */
export function filled(page: string): string {
  return page.replace(PART, (_part, begin: string, name: string, about: string | undefined, end: string) => {
    const section = sections[name];
    if (section === undefined)
      throw new Error(`nothing generates ${name}; there are ${Object.keys(sections).join(', ')}`);
    return `${begin}\n${section(about ?? '').trim()}\n\n${end}`;
  });
}
