/** Returns a function that formats a row's sentence, cached for as long as the row lives. */
import { plainSentence, type LogRow } from '#contract/index.ts';
import type { Face } from '#kit/face/face.ts';
import type { AnyProtocol } from '#kit/protocol.ts';

export function sentenceCache(protocol: () => AnyProtocol): (row: LogRow) => string {
  const made = new WeakMap<LogRow, string>();
  return (row) => {
    let text = made.get(row);
    if (text === undefined) made.set(row, (text = plainSentence(protocol(), row)));
    return text;
  };
}

export interface SentencePart {
  readonly text: string;
  readonly node: number | null;
  readonly value: boolean;
  /** The tooltip of a rank or slot. */
  readonly meaning?: string | undefined;
}

export function sentenceParts(face: Face, text: string): SentencePart[] {
  const found: SentencePart[] = [];
  let from = 0;
  for (const match of text.matchAll(/\bn(\d{1,2})\b|"[^"]*"/g)) {
    if (match.index > from) found.push(...plain(face, text.slice(from, match.index)));
    found.push({
      text: match[0],
      node: match[1] === undefined ? null : Number(match[1]),
      value: match[1] === undefined,
    });
    from = match.index + match[0].length;
  }
  if (from < text.length) found.push(...plain(face, text.slice(from)));
  return found;
}

function plain(face: Face, text: string): SentencePart[] {
  return face.explain(text).map((part) => ({ ...part, node: null, value: false }));
}
