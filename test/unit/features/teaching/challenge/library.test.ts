import { describe, expect, test } from 'vitest';
import { challengePlayed, identify, readChallenge } from '#features/teaching/challenge/library.ts';
import { mutantOf } from '#view/text/checks.ts';
import { revealFlaw } from '#protocols/kit/mutants/hidden-flaw.ts';
import { challenges } from '#protocols/challenges.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { toScenario } from '#scenario/writing/to-scenario.ts';
import { challengeNamed, gradeText, Player, plays } from '#test/support/teaching/challenges.ts';
import { SLOW } from '#test/support/tiers.ts';

describe.each(Object.keys(challenges))('%s', (name) => {
  const header = challengeNamed(name);
  const { par, until } = header.challenge;
  const play = (how: 'par' | 'other' | 'wrong') => plays[name]![how](new Player(header));

  test('the challenge is solved at par', () => {
    expect(gradeText(header, play('par').text)).toEqual({ outcome: 'solved', moves: par, branch: null, reason: '' });
  });

  test('the challenge is solved in another way', () => {
    const player = play('other');
    const grade = gradeText(header, player.text);
    expect(grade).toMatchObject({ outcome: 'solved', reason: '' });
    expect(grade.moves).toBeGreaterThanOrEqual(par);
    expect(player.cluster.scheduler.violations.length > 0).toBe(header.mutant !== undefined);
  });

  test('the challenge is not solved by a near miss, or by waiting', SLOW, () => {
    for (const player of [play('wrong'), new Player(header)]) {
      expect(gradeText(header, player.at(until / 1e6).text).outcome).toBe('failed');
      expect(player.cluster.scheduler.violations).toEqual([]);
    }
  });
});

describe.each(['find-the-flaw', 'find-the-raft-flaw'])('the flaw of %s', (name) => {
  const header = challengeNamed(name);

  test("a challenge's hidden flaw is not revealed by the scenario, the run file or an export", () => {
    const flaw = revealFlaw(mutantsOf(header.protocol), header.mutant)!;
    const { text, file } = plays[name]!.par(new Player(header));
    const shown = JSON.stringify([challenges[name], text, mutantOf(header), toScenario(file.run, { title: 'x' })]);
    expect(shown).not.toContain(flaw.name);
    expect(shown).not.toContain(flaw.meaning);
  });

  test("a challenge's hidden flaw is necessary for the solution", () => {
    const { mutant: _, ...sound } = header;
    expect(gradeText(sound, plays[name]!.par(new Player(sound)).at(120).text).outcome).toBe('failed');
  });
});

test('a copy of a challenge keeps the proof of its par only while the set-up and the rules are the same', () => {
  const proofOf = (from: string, to: string) =>
    identify(readChallenge(challenges['fewest-cuts']!.replace(from, to), 'copy.yaml').header).proof;
  expect(proofOf('Make your cuts', 'Cut first')).toContain('up to 7 links');
  expect(proofOf('par: 8', 'par: 9')).toBeNull();
  expect(proofOf('nodes: 5', 'nodes: 6')).toBeNull();
  expect(proofOf('[cut]', '[cut, crash]')).toBeNull();
});

test('commands added to a library challenge are moves, unless the file is a teacher’s variant', () => {
  const played = (command: string, task = 'Cut as few') => {
    const text = challenges['fewest-cuts']!.replace('until', `  - { at: 0 s, ${command} }\nuntil`);
    const { header } = readChallenge(text.replace('Cut as few', task), 'copy.yaml');
    expect(identify(header).proof).toBeNull();
    const { id, added } = challengePlayed(header);
    return [id === 'fewest-cuts', added];
  };
  const cut = 'type: cut-pattern, pattern: knife, nodes: [n1, n2]';
  expect(played(cut)).toEqual([true, 1]);
  expect(played(cut, 'One link is gone. Cut as few')).toEqual([false, 0]);
  expect(played('type: crash, node: n5')).toEqual([false, 0]);
});
