/** The whole glossary, and the answer to a typed question about a word. */
import { protocolGlossaries } from '#protocols/glossaries.ts';
import { slotWord, type Face } from '#protocols/kit/face/face.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Showable } from '#scenario/teaching/step-show.ts';
import type { Glossary, GlossaryEntry } from '#protocols/kit/glossary.ts';
import { synodGlossary } from './synod-words.ts';

export interface ListedEntry extends GlossaryEntry {
  readonly glossary: Glossary;
}

export const glossaryEntries: readonly ListedEntry[] = [...protocolGlossaries, synodGlossary].flatMap((glossary) =>
  glossary.entries.map((entry) => ({ ...entry, glossary })),
);

/** The words that only a protocol and its relatives use. */
export function ownEntries(protocol: string): ListedEntry[] {
  return glossaryEntries.filter(({ glossary }) => glossary.protocols?.includes(protocol));
}

export const commonEntries = glossaryEntries.filter(({ glossary }) => glossary.protocols === undefined);

/** The meaning, and the names that textbooks use. */
export function definitionOf({ meaning, also }: GlossaryEntry, namesMax = Infinity): string {
  return also === undefined ? meaning : `${meaning} Also called: ${also.slice(0, namesMax).join(', ')}.`;
}

/** Keeps only letters and digits, and drops the s of a plural. */
const fold = (text: string): string =>
  text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '')
    .replace(/(?<=..)s$/, '');

const QUESTION =
  /^(?:what(?:['’]?s| is| are| does| do)?|who is|define|definition of|meaning of|explain|glossary)\s+(?:(?:the )?(?:meaning|definition) of\s+)?|\s+(?:means?|meaning|definition)\s*\??$|\s*\?$/gi;
const PREFIX_MIN = 3;

export interface GlossaryAnswer {
  /** Whether the text can only be a request for definitions, such as `what is a quorum`. */
  readonly isQuestion: boolean;
  /** The entries that have this name, and those whose name only begins with it. */
  readonly named: readonly ListedEntry[];
  readonly near: readonly ListedEntry[];
}

/**
 * Answers a word, or a question about one. `glossary` lists all entries.
 * @param protocol its words come first, and those of other protocols last
 */
export function lookUp(typed: string, protocol = ''): GlossaryAnswer {
  const text = typed.trim().replace(/\s+/g, ' ');
  const subject = text.replace(QUESTION, '');
  const word = fold(subject.replace(/^(?:an?|the|to) /i, ''));
  const all = [...new Set([...ownEntries(protocol), ...commonEntries, ...glossaryEntries])];
  if (word.length > 4 && ['glossary', 'dictionary', 'vocabulary'].some((name) => name.startsWith(word)))
    return { isQuestion: true, named: all, near: [] };
  const formsOf = ({ term, forms = [] }: ListedEntry) => [term, ...forms].map(fold);
  const namesOf = (entry: ListedEntry) => [...formsOf(entry), ...(entry.also ?? []).map(fold)];
  const isForeign = ({ glossary }: ListedEntry) => glossary.protocols?.includes(protocol) === false;
  const distance = (entry: ListedEntry) =>
    2 * Number(protocol !== '' && isForeign(entry)) + Number(!formsOf(entry).includes(word));
  const named = all.filter((entry) => namesOf(entry).includes(word)).sort((a, b) => distance(a) - distance(b));
  const near = all.filter(
    (entry) =>
      word.length >= PREFIX_MIN && !named.includes(entry) && namesOf(entry).some((name) => name.startsWith(word)),
  );
  return { isQuestion: subject !== text, named, near };
}

/** A protocol's own words, without those that a lesson has not introduced. */
export function introducedEntries(protocol: AnyProtocol, face: Face, hidden: readonly Showable[]): ListedEntry[] {
  // Nearly all of them are defined by ranks and phases.
  if (hidden.includes('ranks') || hidden.includes('phases')) return [];
  const unknown = [
    ...(hidden.includes('roles') ? Object.keys(face.roles) : []),
    ...(hidden.includes('slots') ? [slotWord(face, protocol)] : []),
  ];
  return ownEntries(protocol.name).filter(({ term }) => !unknown.includes(term));
}
