import { describe, expect, it } from 'vitest';
import { protocolNamed } from '#protocols/kits.ts';
import { headlineOf } from '#view/model/headline/headline.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { whyWaiting } from '#view/model/why/waiting.ts';
import { reportedJson } from '#test/support/reported.ts';
import { libraryRun, played, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';

const scenario = (votes: 'final' | 'changing', setup: string, ...commands: string[]) =>
  runOf(
    `{ synod: 1, title: Test, seed: 7, protocol: paxos, nodes: 3, mutant: one-phase-${votes}-votes, ${setup},
       commands: [${commands.map((one) => `{ ${one} }`)}], until: 30 s }`,
  );
const propose = (node: number, value: string) => `at: 1 s, type: propose, node: n${node}, value: ${value}, slot: 1`;
const FAST = 'network: { latency: 100 ms }';

/** What the headline and *Why?* say of the first instance. */
function told(run: ReturnType<typeof runOf>, seconds: number) {
  const cluster = played({ ...run, until: seconds * 1_000_000 });
  const known = { ...replayed(run.header, cluster), protocol: protocolNamed('paxos') };
  const { rest, why } = headlineOf(known.world, 1, false, true, false, [], known.causes);
  const { summary, reasons, remedies } = whyWaiting(known, 1);
  const texts = [situationOf(known.world, true, false, known.causes), summary, ...reasons].map(({ text }) => text);
  return { headline: `${rest} ${why}`, all: [rest, why, ...texts].join('\n'), remedies };
}

describe('voting without phase 1', () => {
  it.each(['attempt-final-votes', 'attempt-changing-votes'])('%s sends no prepare, promise or nack', (name) => {
    const { events } = reportedJson(played(libraryRun(name)));
    const kinds = new Set(events.filter(({ type }) => type === 'send').map(({ kind }) => kind));
    expect([...kinds].filter((kind) => kind !== 'query' && kind !== 'learned')).toEqual(['accept', 'accepted']);
  });

  it('final votes for the same value add up, whoever asks for them', () => {
    const run = scenario('final', FAST, propose(1, 'red'), propose(2, 'red'), propose(3, 'red'));
    expect(reportedJson(played(run)).summary.chosen).toMatchObject([{ value: 'red', knownTo: [1, 2, 3] }]);
  });

  it('a vote stays final after a restart', () => {
    const reboot = ['at: 3 s, type: crash, node: n2', 'at: 4 s, type: restart, node: n2'];
    const run = scenario('final', FAST, propose(1, 'blue'), propose(2, 'red'), propose(3, 'green'), ...reboot);
    expect(reportedJson(played(run)).summary.chosen).toEqual([]);
  });

  it('flexible quorums are replaced by majorities', () => {
    const { header } = scenario('final', 'config: { quorum: { type: counted, phase1: 3, phase2: 1 } }');
    expect(header.config).toMatchObject({ quorum: { type: 'majority' } });
  });
});

describe('what is said of it', () => {
  it('a split of final votes is told as such, without a remedy', () => {
    const { headline, all, remedies } = told(libraryRun('attempt-final-votes'), 19);
    expect(headline).toBe(
      'The votes of n1, n2 and n3 are split, and final. No value can ever get enough votes in instance 1.',
    );
    expect(all).toContain('Ballot 1.1 can no longer win: n2 and n3 have voted for another value');
    expect(all).not.toMatch(/promis|overt|timeout|gives up/);
    expect(remedies).toEqual([]);
  });

  it('a split that an absent voter could end is not called permanent, and its return ends it', () => {
    const absence = ['at: 0.5 s, type: crash, node: n3', 'at: 21 s, type: restart, node: n3'];
    const run = scenario('final', FAST, ...absence, propose(1, 'red'), propose(2, 'blue'));
    expect(told(run, 20).headline).toBe(
      'The votes of n1 and n2 are split, and final. Too few of the others can be reached to decide between them.',
    );
    expect(reportedJson(played(run)).summary.chosenCount).toBe(1);
  });

  it('a late answer still counts, so no timeout is blamed', () => {
    const run = scenario('final', 'network: { latency: 8 s }', propose(1, 'red'));
    expect(told(run, 8).all).not.toMatch(/gives up|too late/);
    expect(reportedJson(played(run)).summary.periods[0].islands[0]).toMatchObject({ answered: 1, ballots: 1 });
  });

  it('a request that was lost at a cut can still win, because it is repeated', () => {
    const cut = [
      'at: 0 s, type: partition, groups: [[n1], [n2, n3]]',
      'at: 5 s, type: partition, groups: [[n1, n2, n3]]',
    ];
    const run = scenario('changing', FAST, ...cut, propose(1, 'red'));
    expect(told(run, 2).headline).toMatch(/^Ballot 1\.1 falls short/);
    expect(told(run, 5.05).headline).toMatch(/^n1 needs one more vote/);
  });
});
