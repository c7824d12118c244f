/** Returns a function that formats a row's sentence, cached for as long as the row lives. */
import { plainSentence, type LogRow } from '#view/text/log.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { namedParts } from '#view/model/named-parts.ts';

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
  return text
    .split(/("[^"]*")/)
    .flatMap((piece, at) =>
      at % 2 === 1
        ? { text: piece, node: null, value: true }
        : namedParts(piece).flatMap((part) =>
            part.node === null ? plain(face, part.text) : { ...part, value: false },
          ),
    );
}

function plain(face: Face, text: string): SentencePart[] {
  return face.explain(text).map((part) => ({ ...part, node: null, value: false }));
}
