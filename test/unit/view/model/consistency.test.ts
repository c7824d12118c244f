/** Moments at which the headline, *Why?*, the story and the rows could contradict each other. */
import { expect, it } from 'vitest';
import { protocolNamed } from '#protocols/kits.ts';
import { withNames } from '#util/names.ts';
import { ownValueOf } from '#view/model/own-value.ts';
import { briefLinesOf } from '#test/support/view/brief-lines.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { whyChosen } from '#view/model/why/choice.ts';
import { whyStuck } from '#view/model/why/stuck.ts';
import { drawHeading } from '#view/stage/rows/draw-cell.ts';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { rowsTable } from '#view/stage/rows/table.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';

function moment(setup: string, commands: readonly string[], seconds: number) {
  const script = commands.map((command) => `{ ${command} }`).join(', ');
  const run = runOf(
    `{ synod: 1, title: Moment, seed: 11, network: { latency: 100 ms }, ${setup}, commands: [${script}], until: ${seconds} s }`,
  );
  const cluster = played(run);
  const protocol = protocolNamed(run.header.protocol);
  const known = { ...replayed(run.header, cluster), protocol };
  return {
    ...known,
    titles: (isLesson = false) =>
      briefLinesOf(
        { scheduler: { header: { ...run.header, script: [] }, log: cluster.scheduler.log } },
        { isLesson },
      ).map(({ text }) => text),
  };
}

const crash = (at: number, node: number) => `at: ${at} s, type: crash, node: n${node}`;
const campaign = (at: number, node: number) =>
  `at: ${at} s, type: request, node: n${node}, request: { type: campaign }`;
const propose = (at: number, slot: number) => `at: ${at} s, type: propose, node: n1, value: v${slot}, slot: ${slot}`;
const TWO_PHASE = 'protocol: twophase, nodes: 3';

it('a deposed leader only thinks it leads after its successor crashes, and a former candidate asks no more', () => {
  const run = moment(
    'protocol: raft, nodes: 5, config: { preVote: false, checkQuorum: false }',
    [
      campaign(0.001, 1),
      'at: 1 s, type: partition, groups: [[n1, n2], [n3, n4, n5, c1, c2]]',
      campaign(1.5, 3),
      crash(2, 3),
      campaign(2.5, 4),
      campaign(3, 5),
    ],
    3.5,
  );
  expect(situationOf(run.world).text).toMatch(/^n1 thinks it leads term 1\. No island can commit\./);
  const { summary, reasons } = whyStuck(run);
  expect(summary.text).toBe(
    'n1 reaches 2 of 5 members, and needs 3. n3 is down. n4 and n5 are cut off. n1 thinks it leads. It has not heard that n3 has led since, in term 2.',
  );
  expect(reasons.flatMap(({ text }) => /^n\d asks[^.]*/.exec(text) ?? [])).toEqual(['n5 asks for a vote in term 4']);
});

it('a nomination that is counted is an answer', () => {
  const { reasons } = whyStuck(
    moment(
      'protocol: zab, nodes: 5',
      [3, 4, 5].map((node) => crash(2, node)),
      20,
    ),
  );
  expect(reasons.slice(0, 2).map(({ text }) => text.split(/[.;] /)[1])).toEqual(['n2 has answered', 'n1 has answered']);
});

it('a later election leaves the followers of an earlier one in the story', () => {
  const follows = (seconds: number, ...commands: string[]) =>
    moment('protocol: zab, nodes: 5', commands, seconds)
      .titles()
      .filter((title) => / follows? /.test(title));
  const before = follows(15, crash(3, 5));
  const after = follows(30, crash(3, 5), crash(15, Number(before.at(-1)!.at(-1))));
  expect(after.length).toBeGreaterThan(before.length);
  expect(after.slice(0, before.length)).toEqual(before);
});

it.each([
  [1.15, 'nothing yet'],
  [2, 'not chosen'],
])('with unsaved votes, the heading at %s s says “%s”', (seconds, text) => {
  const { world } = moment('protocol: paxos, mutant: vote-not-saved, nodes: 3', [propose(1, 1)], seconds);
  const [column] = rowsTable(world, { width: 2000, height: 200 }).columns;
  expect(drawHeading(column!, 300, 20, (value) => value)).toContain(text);
});

it('an abort has another colour than a commit in the rows, and a line of its own in the story', () => {
  const commands = [propose(1, 1), propose(2, 2), crash(3, 3), ...[3, 4, 5, 6].map((slot) => propose(3 * slot, slot))];
  const run = moment(TWO_PHASE, commands, 22);
  const { columns } = rowsTable(run.world, { width: 2000, height: 200 });
  const hues = columns
    .slice(1, 3)
    .map((one) => [/fill="(.*?)"/.exec(drawHeading(one, 99, 20, null))![1], one.cells[0]!.hue]);
  expect(hues).toEqual([
    ['--value-blue', '--value-blue'],
    ['--paint-orange', '--value-orange'],
  ]);
  expect(columns.slice(1, 3).map((one) => drawHeading(one, 99, 20, null).includes('data-tick'))).toEqual([true, false]);
  expect(run.titles().flatMap((text) => / is (committed|aborted)$/.exec(text)?.[1] ?? [])).toEqual([
    'committed',
    'committed',
    ...Array(4).fill('aborted'),
  ]);
});

it('only the transaction that the coordinator’s crash interrupted names it', () => {
  const run = moment(TWO_PHASE, [propose(1, 1), crash(1.05, 1), 'at: 2 s, type: restart, node: n1', propose(6, 2)], 8);
  const reasons = (slot: number) =>
    whyChosen({ ...run, chosen: run.world.chosen.get(slot)! }).reasons.map(({ text }) => text);
  expect(reasons(1)[1]).toBe('n1 had crashed before deciding, and restarted.');
  expect(reasons(2).join()).not.toContain('crashed');
});

it('a lesson’s request is not told as the user’s', () => {
  const { titles } = moment(TWO_PHASE, [propose(1, 1)], 2);
  expect([titles(false)[1], titles(true)[1]]).toEqual(['You ask n1 for v1', 'n1 asks to prepare v1']);
});

it('a snapshot’s band says where the log begins, and breaks at an outlined column', () => {
  const { world } = moment('protocol: raft, nodes: 3', [], 20);
  Object.assign(world.nodes.get(1)!.view!.replica!, { snapshot: 5 });
  const band = (slot: number | null) =>
    drawRows(rowsTable(world, { width: 9000, height: 200, own: { slot, text: 'x' } })).ground[0]![2]();
  expect(band(null)).toContain('snapshot; log from 6');
  expect([null, 3].map((slot) => band(slot).match(/<rect/g)!.length)).toEqual([1, 3]);
});

it('a value whose transaction has two outcomes is not said to have one', () => {
  const setup = `${TWO_PHASE}, mutant: no-taken-for-yes, config: { refuses: 3 }`;
  const endingAt = (seconds: number) => {
    const { world } = moment(setup, [propose(1, 1)], seconds);
    return ownValueOf(world, world.userRequests[0]!);
  };
  expect(endingAt(1.15).sentence).toBe('v1 is aborted in transaction 1');
  expect(endingAt(2)).toMatchObject({
    sentence: 'v1 is both aborted and committed in transaction 1',
    canRepeat: false,
  });
});

it('a proposer that knows of fewer votes than are cast has “heard” them', () => {
  const reasonAt = (seconds: number) => {
    const { world } = moment(
      'protocol: paxos, nodes: 5',
      [propose(1, 1), crash(1.21, 3), crash(1.21, 4), crash(1.21, 5)],
      seconds,
    );
    return ownValueOf(world, world.userRequests[0]!).reason;
  };
  expect(reasonAt(1.35)).toMatch(/^n1 has heard 1 of 3 votes/);
  expect(reasonAt(1.45)).toMatch(/^n1 has 2 of 3 votes/);
});

it('the story keeps the spelling of a name in a ballot that was overtaken', () => {
  const names = ['Oslo', 'Lima', 'Perth'];
  const rivals = [
    'at: 1 s, type: propose, node: Oslo, value: a, slot: 1',
    'at: 1.05 s, type: propose, node: Perth, value: b, slot: 1',
    crash(1.24, 3),
  ];
  const run = moment(`protocol: paxos, names: [${names.join(', ')}]`, rivals, 12);
  expect(withNames(names, () => run.titles())).toContain('Oslo gives up 1.Oslo');
});
