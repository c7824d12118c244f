/**
 * The law *Names*: a run with names says what it says without them, with each name in place of its number. A user's
 * value stays, also if it looks like a node or a rank.
 */
import { expect } from 'vitest';
import type { RunHeader } from '#cluster/setup/run.ts';

const servers = (name: (node: number) => string) => Array.from({ length: 15 }, (_, at) => name(at + 1));

/** The names are as wide as the IDs, so that texts are abridged alike. */
const MARKED = servers((node) => `q${node}`);
/** With these, a name that is put in twice becomes another node's. */
const SHIFTED = servers((node) => `n${node - 1}`);

const ID = /(?<![\w-]|Add a server, )n\d+\b/;
/**
 * A figure with a unit is no rank. Neither is a paper's section, nor a mean count of messages, as in
 * `(3 accept, 1.6 accepted)`.
 */
const RANK =
  /(?<![\w.:×–-]|[sS]ection )[1-9]\d*\.[1-9](?![\w.#–]| ?(?:[mµ]?s\b|%|×|a second|per\b|\/))(?! messages| round trips| [a-z-]+[,)])/;

/**
 * @param header has the values `u2` and `9.0` where they may as well be `n2` and `1.2`
 * @param say returns every text about a run, and its digest. `fitted` texts depend on the room that is left
 */
export async function expectNamesLaw(
  header: RunHeader,
  say: (header: RunHeader) => Promise<{ digest: string; texts: string[]; fitted?: string[] }>,
): Promise<void> {
  const { names: _, ...bare } = header;
  const count = header.protocol === 'paxos' || header.protocol === 'twophase' ? header.nodes.length : 15;
  const plain = await say(bare);
  const marked = await say({ ...bare, names: MARKED.slice(0, count) });
  expect(marked.digest).toBe(plain.digest);
  expect(marked.texts.some((text) => /\bq\d/.test(text))).toBe(true);
  const hasRanks = header.protocol.endsWith('paxos');
  const unnamed = [...marked.texts, ...(marked.fitted ?? [])].filter(
    (text) => ID.test(text) || (hasRanks && RANK.test(text)),
  );
  expect.soft([...new Set(unnamed)].slice(0, 20), 'texts that show a number').toEqual([]);
  const numbered = (texts: string[]) => texts.map((text) => text.replace(/\b[nq](?=\d)/g, ''));
  expectSame(numbered(marked.texts), numbered(plain.texts), 'texts that the names have changed');

  const lookalike = (text: string) =>
    text.replace(/\bu2\b/gi, 'n2').replace(/(?<![\d:.–])9\.0(?![\d–]| m?s\b)/g, '1.2');
  const shifted = await say({ ...JSON.parse(lookalike(JSON.stringify(bare))), names: SHIFTED.slice(0, count) });
  const expected = marked.texts.map((text) => lookalike(text.replace(/\bq(\d+)/g, (_, node) => `n${node - 1}`)));
  // A value that looks like a node may be quoted.
  const unquoted = (texts: string[]) => texts.map((text) => text.replace(/["“](n2|1\.2)["”]/g, '$1'));
  expectSame(unquoted(shifted.texts), unquoted(expected), 'texts with a name or a value mistaken');
}

function expectSame(texts: string[], expected: string[], message: string): void {
  const [one, other] = [texts, expected].map((all) => new Set(all.map((text) => text.replace(/\s+/g, ' ').trim())));
  const only = (own: Set<string>, rest: Set<string>) => [...own].filter((text) => !rest.has(text)).slice(0, 10);
  expect.soft(only(one!, other!), message).toEqual(only(other!, one!));
}

/** Returns every string within plain data. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === 'string') return value.split('\n');
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => (key === 'claims' ? [] : [key, ...stringsIn(inner)]));
}
