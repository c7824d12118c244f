import { describe, expect, it } from 'vitest';
import { protocolGlossaries } from '#protocols/glossaries.ts';
import { slotWord } from '#protocols/kit/face/face.ts';
import { allKits, faceOf, protocolNamed } from '#protocols/kits.ts';
import type { Showable } from '#scenario/teaching/step-show.ts';
import { commonEntries, glossaryEntries, introducedEntries, lookUp, ownEntries } from '#view/glossary/glossary.ts';
import { stageMarks } from '#view/glossary/stage-marks.ts';
import { termsIn, usersTextsOf } from '#view/glossary/terms-in-text.ts';
import { headerWith, Played } from '#test/support/trace.ts';

const marksOf = (name: string, hidden: readonly Showable[] = []) =>
  stageMarks(protocolNamed(name), faceOf({ name }), { hidden, hasCrowns: true, hasSmallDiscs: true });

describe.each(allKits.map((kit) => [kit.machine.name, kit] as const))('%s', (name, { machine, face }) => {
  it('has a definition for each word of its face', () => {
    const { rank, chosen, held } = face.words;
    const defined = ownEntries(name).flatMap(({ term, forms = [] }) => [term, ...forms]);
    const words = [rank, chosen, held, slotWord(face, machine)].filter((word) => word !== '');
    expect(words.filter((word) => !defined.includes(word))).toEqual([]);
  });

  it('has a sentence for each message', () => {
    expect(machine.messages.filter(({ meaning }) => !/^[A-Z].{12,}\.$/.test(meaning))).toEqual([]);
  });

  it('explains the number on a disc first, if it has one', () => {
    const { rank } = face.words;
    const [first] = marksOf(name);
    expect(first!.sign).toBe(rank === '' ? 'ring' : 'rank');
    if (rank !== '') expect(first!.text).toContain(lookUp(rank, name).named[0]!.meaning);
  });
});

it('each glossary names protocols that exist, and a protocol has one meaning for a word', () => {
  const names = allKits.map(({ machine }) => machine.name);
  expect(names).toEqual(expect.arrayContaining(protocolGlossaries.flatMap(({ protocols = [] }) => protocols)));
  for (const name of names) {
    const words = [...ownEntries(name), ...commonEntries].flatMap(({ term, forms = [] }) => [term, ...forms]);
    expect(words.filter((word, at) => words.indexOf(word) !== at)).toEqual([]);
  }
});

it.each([
  ['ballot', 'paxos', 'ballot'],
  ['What is a ballot?', 'raft', 'ballot'],
  ["what's the meaning of quorums", 'paxos', 'quorum'],
  ['what does promised mean?', 'paxos', 'promise'],
  ['Proposal-Number', 'paxos', 'ballot'],
  ['view', 'paxos', 'ballot'],
  ['view', 'raft', 'term'],
  ['view', 'zab', 'epoch'],
  ['round', 'paxos', 'round'],
  ['round', 'raft', 'term'],
  ['consensus', 'zab', 'consensus'],
  ['single decree', 'paxos', 'single-decree Paxos'],
  ['par', 'paxos', 'par'],
  ['verdicts', 'paxos', 'verdict'],
  ['gossip', 'paxos', 'gossip'],
])('“%s” in %s is first defined as %s', (typed, protocol, term) => {
  expect(lookUp(typed, protocol).named[0]?.term).toBe(term);
});

it('“glossary” lists every word, the beginning of a word finds it, and other text finds none', () => {
  expect(lookUp('glossary').named).toHaveLength(glossaryEntries.length);
  expect(lookUp('quor').near.map(({ term }) => term)).toEqual(['quorum']);
  for (const typed of ['', '?', 'crash n3', '(.*']) expect(lookUp(typed)).toMatchObject({ named: [], near: [] });
});

it('a lesson that has not introduced ballots hears of none', () => {
  const hidden = ['ranks', 'phases', 'slots', 'leaders', 'timers', 'tools'] as const;
  expect(marksOf('paxos', hidden).map(({ sign }) => sign)).toEqual(['ring', 'filled', 'island', 'down', 'cut']);
  const entries = [...introducedEntries(protocolNamed('paxos'), faceOf({ name: 'paxos' }), hidden), ...commonEntries];
  const texts = [
    ...marksOf('paxos', hidden).map(({ text }) => text),
    ...entries.flatMap(({ meaning, isEveryday }) => (isEveryday ? [] : meaning)),
  ];
  expect(texts.filter((text) => /ballot|promis|accept|phase|instance/i.test(text))).toEqual([]);
});

it.each([
  ['n2 promised ballot 1.1. Quorums overlap.', [], ['promised', 'ballot', 'Quorums']],
  ['Phase 1 of single-decree Paxos, not phase 12', [], ['Phase 1', 'single-decree Paxos']],
  ['Choose “Crash”, and see what they chose', [], ['chose']],
  ['This step of the run is a story', [], []],
  ['n1 accepted "my ballot"', [], ['accepted']],
  ['put quorum = ballot is chosen', [], ['chosen']],
  ['n1 accepted promised land', ['Promised land'], ['accepted']],
  ['learner-1 and the_quorum and ballot…', [], []],
])('the terms in “%s”, with the values %j, are %j', (text, values, words) => {
  const found = termsIn(text, [...ownEntries('paxos'), ...commonEntries], values);
  expect(found.map(({ from, to }) => text.slice(from, to))).toEqual(words);
});

it('the words of two-phase commit are still found after a commit, but not one that a user has proposed', () => {
  const run = new Played(headerWith({ protocol: 'twophase' })).command({ type: 'propose', node: 1, value: 'abort' });
  const { world } = run.runUntil(9_000_000);
  expect(world.chosen.get(1)?.value).toBe('commit abort');
  const text = 'The coordinator asks to prepare abort, and can commit.';
  const found = termsIn(text, ownEntries('twophase'), usersTextsOf(world));
  expect(found.map(({ from, to }) => text.slice(from, to))).toEqual(['coordinator', 'prepare', 'commit']);
});
