/**
 * The scenarios that come with Synod: the stories of all kits. Bundles hold their texts, so that nothing has to be found on
 * disk: the app and the command line read them alike, with `parseScenario`.
 */
import { kits, protocolNamed } from '../protocols/kits.ts';
import { parseScenario } from './parse.ts';

const texts: { readonly [name: string]: string } = Object.assign({}, ...kits.map(({ stories }) => stories));

export interface LibraryEntry {
  /** What `libraryText` takes: lower case words joined by `-`. */
  readonly name: string;
  readonly title: string;
  /** What it teaches, in one to three sentences. */
  readonly description: string;
  /** What stands together: the scenarios of one protocol, or those in which one is broken on purpose. */
  readonly group: string;
}

let entries: readonly LibraryEntry[] | null = null;

/** Every scenario of the library, in the order in which to offer them. */
export function library(): readonly LibraryEntry[] {
  if (entries !== null) return entries;
  const all = Object.entries(texts).map(([name, text]) => {
    const { title, about, protocol, mutant } = parseScenario(text, libraryFile(name));
    const group = mutant === undefined ? protocolNamed(protocol).title : 'Broken on purpose';
    return { name, title, description: about, group };
  });
  // The broken ones come from several kits, and are offered together where the last of them is.
  const groups = all.map(({ group }) => group);
  entries = all.toSorted((a, b) => groups.lastIndexOf(a.group) - groups.lastIndexOf(b.group));
  return entries;
}

/**
 * The text of a scenario, for `parseScenario` or an editor.
 * @throws RangeError when the library has none of this name.
 */
export function libraryText(name: string): string {
  const text = Object.hasOwn(texts, name) ? texts[name] : undefined;
  if (text !== undefined) return text;
  throw new RangeError(`the library has no scenario ${JSON.stringify(name)}; it has ${library().map((entry) => entry.name).join(', ')}`);
}

/** What to call the file of a scenario, for messages. */
export function libraryFile(name: string): string {
  return `${name}.yaml`;
}
