import { expect, it } from 'vitest';
import { guessedPaxosKind, kindFor, messageKinds } from '#protocols/program/messages.ts';

it.each([
  ['prepare', 'election'],
  ['accepted', 'replication-reply'],
  ['nack', 'message-reply'],
  ['decided', 'message-reply'],
  ['learned', 'message-reply'],
])('an unlabelled %s of a Paxos still counts as its released kind, %s', (type, released) => {
  const { name, within = name } = messageKinds[guessedPaxosKind({ type, kind: kindFor(type, false) })];
  expect(within).toBe(released);
});
