import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { sentenceText } from '#protocols/kit/sentences/notes.ts';
import { PAST } from '#protocols/kit/sentences/table.ts';
import { kitNamed } from '#protocols/kits.ts';

/** Words the event of a note, with its node as the implied subject. Nothing else shows a note's stored text. */
export function noteText(
  { name }: Pick<AnyProtocol, 'name'>,
  { text }: { readonly text: string },
  tense = PAST,
): string {
  return sentenceText(kitNamed(name).notes, text, tense);
}
