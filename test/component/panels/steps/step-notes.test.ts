import { afterEach, expect, it } from 'vitest';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { createNotebook } from '#renderer/stores/notebook.ts';
import { useNotes } from '#renderer/stores/notes.ts';
import { DEAD_BALLOT, QUESTION, WITH_QUESTION } from '#test/support/protocols/dead-ballot.ts';
import { clear, play, scene, settled } from '../../support/mounting.ts';

afterEach(clear);

async function opened(text: string) {
  const on = await scene();
  const [notes, byHand] = [useNotes(), useByHand()];
  await on.run.switchRun('Open', on.bridge.request('scenario:open', { text }));
  await settled();
  await play(on, 1);
  async function noteAt(step: number): Promise<string | undefined> {
    on.timeline.seek(on.run.liveWorld()!.steps[step - 1]!.end!);
    await settled();
    return notes.shown?.text;
  }
  return { ...on, notes, byHand, noteAt };
}

it.each(['', 'until: 5 s'])(
  'a trace opens at its question, and shows each note at its step alone (%s)',
  async (more) => {
    const { run, notes, byHand, noteAt } = await opened(WITH_QUESTION + more);
    expect([notes.shown?.text, byHand.steps.length, run.world!.chosenCount]).toEqual([QUESTION, 6, 0]);
    const shown = [];
    for (const step of [1, 2, 3, 7, 6, 5]) shown.push(await noteAt(step));
    expect(shown).toEqual([undefined, 'Two ballots are open', undefined, 'The end', QUESTION, undefined]);
    expect([notes.reached, notes.isQuestionAhead, run.withholds]).toEqual([1, true, false]);
  },
);

it('a question keeps its step in a scenario, also if an earlier version gave it only a place', async () => {
  const { run, bridge, notes, noteAt } = await opened(DEAD_BALLOT);
  await noteAt(6);
  notes.write();
  await notes.save(QUESTION, ['X', 'Z']);
  expect(await noteAt(1)).toBeUndefined();
  const older = { at: 0, seq: run.world!.seq, text: 'Older' };
  await bridge.request('notes:set', { run: bridge.run, notes: [older, ...notes.list] });
  bridge.picked = 'asked.yaml';
  await bridge.request('run:save-scenario', undefined);
  const again = await opened(bridge.saved('asked.yaml'));
  expect(again.notes.list.map(again.notes.whereIs)).toEqual(['step 1', 'step 6']);
  expect([again.notes.shown?.text, again.byHand.count]).toEqual([QUESTION, 6]);
});

it('a branch is named by its own step, and does not go back to a question', async () => {
  const { run, branches, byHand, notes } = await opened(WITH_QUESTION);
  await Promise.all([byHand.take({ type: 'crash', nodes: [3] }), settled()]);
  await settled();
  expect(branches.current).toMatchObject({ name: 'n3 crashes', forkedStep: 6 });
  expect([run.past, byHand.count, notes.isAsking]).toEqual([null, 7, false]);
  expect(await branches.compare(1, 2)).toMatchObject({ steps: { a: 7, b: 7 } });
});

it('the decision of a trace is found in its step, with the value that was possible until then', async () => {
  const { run, bridge } = await opened(DEAD_BALLOT);
  const asking = bridge.request('future:decision', { slot: 1 });
  await settled();
  bridge.futures.runSteps();
  expect(await asking).toMatchObject({ value: { otherwise: 'Y', seq: run.world!.chosen.get(1)!.seq + 1 } });
});

it('a click joins the last step, unless that step has a note', async () => {
  const { byHand, notes } = await opened(DEAD_BALLOT);
  async function countAfter(voter: number): Promise<number> {
    await byHand.take({ type: 'prepare', node: 1, round: 9, to: [voter] });
    await settled();
    return byHand.count;
  }
  expect([await countAfter(1), await countAfter(2)]).toEqual([8, 8]);
  notes.write();
  await notes.save('Will n3 promise?', ['Yes', 'No']);
  await settled();
  expect([await countAfter(3), notes.isAsking]).toEqual([9, false]);
});

it.each([true, false])(
  'a branch with other steps has its own notes, also in a file (presented: %s)',
  async (isPresented) => {
    const { run, bridge, branches, byHand, notes, noteAt } = await opened(WITH_QUESTION);
    const texts = () => notes.list.map(({ text }) => text);
    const script = texts();
    await noteAt(5);
    run.keepsBranch = isPresented;
    await Promise.all([byHand.take({ type: 'crash', nodes: [3] }), settled()]);
    await settled();
    notes.write();
    await notes.save('An aside', []);
    bridge.picked = 'detour.synod';
    await bridge.request('run:save', { as: true });
    await Promise.all([run.switchRun('Open', bridge.request('run:open', undefined)), settled()]);
    await settled();
    expect(texts()).toEqual([script[0], 'An aside']);
    await Promise.all([branches.switchTo(branches.list[0]!), settled()]);
    await settled();
    expect(texts()).toEqual(script);
  },
);

it('a note at a step stays out of a branch that left before By hand began', async () => {
  const { run, branches } = await scene({ us: 100_000 });
  const [notes, byHand] = [useNotes(), useByHand()];
  const crash = () => byHand.take({ type: 'crash', nodes: [3] });
  for (const act of [() => run.fork(run.liveSeq), byHand.enter, crash, notes.write, () => notes.save('Down', [])]) {
    await Promise.all([act(), settled()]);
    await settled();
  }
  expect(notes.list).toMatchObject([{ step: 1 }]);
  await Promise.all([branches.switchTo(branches.list[0]!), settled()]);
  await settled();
  expect(notes.list).toEqual([]);
});

it('the votes on a question show only at its step and the next', async () => {
  const { notes, noteAt } = await opened(WITH_QUESTION);
  notes.vote(0);
  await noteAt(7);
  expect([notes.tally?.votes, notes.isTallyAway]).toEqual([[1, 0], false]);
  await noteAt(5);
  expect(notes.isTallyAway).toBe(true);
});

it('the votes on a question go when the question is undone', () => {
  const notebook = createNotebook({ waitsFor: () => true });
  const [question, other] = ['Will n2 catch up?', 'Why?'].map((text, at) => ({
    at,
    seq: 0,
    text,
    answers: ['yes', 'no'],
  }));
  notebook.load([question, other]);
  notebook.tally.value = { question: notebook.list.value[0], votes: [0, 1] };
  notebook.update([question]);
  expect(notebook.tally.value?.votes).toEqual([0, 1]);
  notebook.update([]);
  expect(notebook.tally.value).toBeNull();
});
