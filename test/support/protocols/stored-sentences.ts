/** Reads every note and redirect of a run, and writes it back. */
import { expect } from 'vitest';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { hostNotes } from '#protocols/kit/sentences/notes.ts';
import { readSentence, writeSentence, type Forms } from '#protocols/kit/sentences/table.ts';
import { kitNamed } from '#protocols/kits.ts';
import { redirectReasons } from '#protocols/log-service/sentences.ts';
import { Reader } from '#util/codec.ts';
import { eventsOf } from '../events.ts';

/** Returns the codes of the run's notes. */
export function expectSentencesRead({ scheduler: { protocol, header, log } }: InlineCluster): string[] {
  const codes = new Set<string>();
  const read = (table: Forms, text: string, engine?: number): string => {
    const sentence = readSentence(table, text);
    expect(sentence, `${protocol.name} of engine ${header.engine}: ${text}`).not.toBeNull();
    expect(writeSentence(table, sentence!.code, sentence!, engine)).toBe(text);
    return sentence!.code;
  };
  const { notes = hostNotes } = kitNamed(protocol.name);
  for (const event of eventsOf(log)) {
    if (event.type === 'note') codes.add(read(notes, event.text, header.engine));
    if (event.type !== 'send' || protocol.messages[event.kind]?.name !== 'redirect') continue;
    const { why } = protocol.decode(event.kind, new Reader(event.body));
    read(redirectReasons, why, protocol.name === 'multipaxos' ? header.engine : undefined);
  }
  return [...codes];
}
