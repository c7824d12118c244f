import { afterEach, describe, expect, it } from 'vitest';
import { latestVotes } from '#renderer/features/experiments/latest-votes.ts';
import { capital } from '#util/format.ts';
import { headlineOf } from '#view/model/headline.ts';
import { captionOf } from '#view/stage/captions.ts';
import { countTexts, islandStatus, shownStatus } from '#view/model/islands.ts';
import { leaderOf } from '#view/model/leader.ts';
import { isStuck } from '#view/model/why/stuck.ts';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import { cardOf } from '#view/stage/nodes/cards.ts';
import StageHeadline from '#renderer/stage/StageHeadline.vue';
import { faceOf } from '#protocols/kits.ts';
import { sentencesOf } from '#protocols/paxos/machine/sentences.ts';
import { eventually } from '#test/support/eventually.ts';
import { one, play, scene, settled, show, flushThrottled, type TestScene } from '../../support/mounting.ts';
import { unfoldStory } from '../../support/unfold-story.ts';
import { opened, fullHeadline } from '../../support/headline.ts';
import { clearStage } from '../../stage/stage-scene.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clearStage);

async function quiet(): Promise<TestScene> {
  const on = await scene({ seed: 3 });
  await on.run.command({ type: 'client', settings: { enabled: false } });
  await play(on, SECOND);
  return on;
}

async function twoPhase(): Promise<TestScene> {
  const on = await scene();
  await on.run.switchRun(
    'New',
    on.bridge.request('session:new', { protocol: 'twophase', nodes: 3, seed: 7, client: { enabled: false } }),
  );
  await play(on, SECOND);
  return on;
}

const ask = (on: TestScene, node: number, value: string) => on.run.command({ type: 'propose', node, value, slot: 1 });
const headline = (on: TestScene) => fullHeadline(on, 1);
const acts = () => [...document.querySelectorAll('.story .act')].map(({ textContent }) => textContent);
const told = () =>
  [...document.querySelectorAll('.story .entries li')].map((entry) =>
    [...entry.querySelectorAll('.title, .detail')].map(({ textContent }) => textContent),
  );

describe('the headline', () => {
  it('the headline follows a value from proposal through votes and decision to learning', async () => {
    const on = await quiet();
    expect(headlineOf(on.run.world!, 0, false).rest).toBe('Nothing has been proposed yet.');
    await ask(on, 1, 'red');
    const told: string[] = [];
    for (let step = 0; step < 60 && !told.at(-1)?.includes('Everybody knows it'); step++) {
      await play(on, 100_000);
      const now = headline(on);
      if (now !== told.at(-1)) told.push(now);
    }
    expect(told[0]).toMatch(/^n1 wants red\. It asks for promises in ballot 1\.1, and has [01] of 3 promises\.$/);
    expect(told).toContainEqual(
      expect.stringMatching(
        /^n1 needs (one|two|three) more votes?\. .* voted for red in ballot 1\.1\. A quorum is 3 of 5\.$/,
      ),
    );
    expect(told.at(-1)).toMatch(
      /^Red is chosen\. Everybody knows it\. .* accepted it in ballot 1\.1: 3 of 5 are a majority\. Any two majorities share a node, so instance 1 gets no other value\.$/,
    );
  });

  it("the headline counts the votes cast, while the proposer's ring counts those received", SLOW, async () => {
    const on = await quiet();
    await ask(on, 1, 'red');
    const cards = () =>
      [...on.run.world!.nodes.values()].map((node) =>
        cardOf(on.run.world!, node, { slot: 1, picked: false, now: 0, leaving: new Map() }),
      );
    await play(on, SECOND);
    for (let step = 0; step < 200 && cards().filter(({ vote }) => vote !== '').length < 2; step++) await play(on, 5000);
    expect(headline(on)).toMatch(/^n1 needs one more vote\. n1 and n\d have voted for red/);
    expect(cards()[0]!.proposalText).toBe('heard 1 of 3 votes');
  });

  it('the headline names a candidate for leadership and its promises', SLOW, async () => {
    const on = await scene({ seed: 7 });
    await on.run.switchRun('New', on.bridge.request('session:new', { protocol: 'multipaxos', nodes: 5, seed: 7 }));
    await play(on, 1000);
    for (let step = 0; step < 100 && headline(on).startsWith('Nobody leads'); step++) await play(on, 50_000);
    expect(headline(on)).toBe('n3 wants to lead. It asks for promises in ballot 1.3, and has 1 of 3 promises.');
    expect(latestVotes(on.run.world!)).toMatchObject({ stage: 'promised', given: [3], needed: 3 });
    expect(on.run.face.election!(on.run.world!.nodes.get(3)!.view!.replica!)).toMatchObject({ have: 1, goal: 3 });
    await play(on, 2 * SECOND);
    expect(headline(on)).toMatch(/^n3 leads with ballot/);
  });

  it('the headline explains the outcome of a transaction, and what blocks the next one', async () => {
    const on = await twoPhase();
    await ask(on, 1, 'red');
    await play(on, 4 * SECOND);
    expect(headline(on)).toBe('Red is committed. Everybody knows it. Every participant said yes.');
    const why = (): string => headlineOf(on.run.world!, 2, false).why;
    await on.run.command({ type: 'cut', links: [{ from: 1, to: 2 }] });
    await play(on, SECOND);
    expect(why()).toBe('2 of 2 participants, links cut.');
    await on.run.command({ type: 'partition', groups: [[1], [2, 3]] });
    await play(on, SECOND);
    expect(why()).toBe('The largest island has 2 of 2 participants, no coordinator.');
  });

  it('the headline says that a scenario will propose, and then reports its violation', SLOW, async () => {
    const on = await opened('broken-heedless');
    await play(on, 1000);
    show(StageHeadline, { slotNumber: 0 });
    await on.run.setPlayback({ playing: false });
    await eventually(() => expect(one('.why').textContent).toContain('The scenario proposes a value as it plays.'));
    await play(on, 6.1 * SECOND);
    expect(one('.now').textContent).toBe('n3 proposed a value that its promises do not allow.');
  });

  it('the headline reports a frozen proposer', async () => {
    const on = await opened('sleeping-proposer');
    await play(on, 2.2 * SECOND);
    expect(headline(on)).toMatch(/^n1 wants red, but is frozen\./);
  });

  it('the headline counts both majorities of a joint configuration', async () => {
    const on = await opened('joint-consensus');
    await play(on, 5.2 * SECOND);
    const status = (...nodes: number[]) => islandStatus(on.run.world!, nodes);
    expect(countTexts(status(1, 2, 3, 4, 5))[0]).toBe('3 of 3 old and 3 of 3 new members, a majority of each needed');
    expect([status(1, 2, 4), status(1, 2, 3), status(1, 4, 5)].map(({ able }) => able)).toEqual([true, false, false]);
  });

  it('the headline does not count a crashed node among the learners', async () => {
    const on = await quiet();
    await on.run.command({ type: 'crash', node: 5, point: 'now' });
    await ask(on, 1, 'red');
    await play(on, 8 * SECOND);
    expect(headline(on)).toMatch(/^Red is chosen\. Every running node knows it\./);
  });

  it('the headline says what the largest island lacks when none can choose', async () => {
    const on = await quiet();
    await on.run.command({ type: 'partition', groups: [[1, 2], [3, 4], [5]] });
    await settled();
    expect(headline(on)).toBe(
      'No island can choose. The largest island has 2 of 5 acceptors, 3 needed: one more would do.',
    );
  });

  it('the headline names the leader of a replicated log', async () => {
    const on = await scene({ protocol: 'multipaxos', seed: 3, us: 12 * SECOND });
    expect(headline(on)).toMatch(/^n\d leads with ballot \d\.\d\. \d+ slots are chosen/);
  });

  describe.each(['multipaxos', 'raft', 'zab'])('in %s', (protocol) => {
    it('the headline reports a leader that receives no replies on an island that could decide', SLOW, async () => {
      const on = await scene({ protocol, seed: 3, us: 12 * SECOND });
      const { node } = leaderOf(on.run.world!)!;
      expect(isStuck(on.run.world!)).toBe(false);
      await on.run.command({ type: 'cut-pattern', pattern: 'deaf', nodes: [node] });
      await settled();
      expect(headline(on)).toMatch(
        /^n\d leads.* Too few replies reach it: it hears 1 of 5 \w+, counting itself; 3 needed\.$/,
      );
      expect(islandStatus(on.run.world!, on.run.actors).verdict).toBe(`n${node} leads, but hears no quorum`);
      expect(isStuck(on.run.world!)).toBe(true);
    });

    it('an island’s caption promises no decision once cuts leave its leader without a quorum', SLOW, async () => {
      const on = await scene({ protocol, seed: 3, us: 12 * SECOND });
      const { node } = leaderOf(on.run.world!)!;
      const [first, second, third] = on.run.nodes.filter((one) => one !== node);
      async function captionAfter(...pairs: number[][]): Promise<string> {
        const links = pairs.flatMap(([a, b]) => [
          { from: a, to: b },
          { from: b, to: a },
        ]);
        await on.run.command({ type: 'cut', links });
        await settled();
        return shownStatus(on.run.world!, on.run.actors).verdict;
      }
      expect(await captionAfter([first, second], [node, first], [node, second])).toMatch(/^can (choose|commit)/);
      expect(await captionAfter([node, third], [first, third], [second, third])).toBe(
        `n${node} leads, but hears no quorum`,
      );
      expect(captionOf(islandStatus(on.run.world!, on.run.actors), 12, 100).verdict).toBe(`n${node} is stuck`);
    });

    it('the headline does not lower the count of decided slots after a change of leader', SLOW, async () => {
      const on = await scene({ protocol, seed: 3, config: { load: { sessions: 3, pause: 0 } }, us: 12 * SECOND });
      const before = on.run.world!.chosenCount;
      await on.run.command({ type: 'crash', node: leaderOf(on.run.world!)!.node, point: 'now' });
      await settled();
      for (let step = 0; step < 300 && leaderOf(on.run.world!) === null; step++) await play(on, 100_000);
      const count = Number(/(\d+) \w+ are (chosen|committed)/.exec(headline(on))?.[1]);
      expect(count).toBeGreaterThanOrEqual(before);
      expect(count).toBe(on.run.world!.chosen.size);
    });
  });
});

describe('the story', () => {
  it('the story does not capitalise a node name at the start of a sentence', async () => {
    const on = await opened('quorums-that-miss');
    await play(on, 6 * SECOND);
    show(StoryPanel);
    await eventually(() => expect(document.body.textContent).toContain('n1 and n2 accepted it in ballot 1.1.'));
    expect(document.body.textContent).not.toMatch(/N\d/);
    expect(['n1 voted', 'c2 asks', 'nobody'].map(capital)).toEqual(['n1 voted', 'c2 asks', 'Nobody']);
  });

  it.each(['red', 'a "b", not its own "c"'])(
    'the story explains why a proposer abandons its value for %s',
    async (value) => {
      const on = await quiet();
      show(StoryPanel);
      await on.run.command({
        type: 'partition',
        groups: [
          [1, 2, 3],
          [4, 5],
        ],
      });
      await ask(on, 1, value);
      for (let step = 0; step < 200 && !headline(on).includes('Nobody knows'); step++) await play(on, 20_000);
      await on.run.command({ type: 'crash', node: 1, point: 'now' });
      await on.run.command({ type: 'partition', groups: [[1], [2, 4, 5], [3]] });
      await ask(on, 4, 'blue');
      await play(on, 2 * SECOND);
      await flushThrottled();
      expect(told()).toContainEqual([
        `n4 must propose ${value}`,
        `n2 reported its vote for ${value} in ballot 1.1. n4 wanted blue.`,
      ]);
      expect(told()).toContainEqual(['You ask n4 for blue', `n4 has heard 1 of 3 votes for ${value}, not for blue.`]);
    },
  );

  it.each([3, 4, 8])('the story rewords the note of engine %i about an abandoned value', (engine) => {
    const note = sentencesOf({ engine }).mustPropose(
      { ballot: { round: 1, node: 1 }, value: 'red' },
      { round: 2, node: 4 },
      'blue',
      1,
    );
    expect(faceOf({ name: 'paxos' }).rewordNote!(note)).toBe(
      'gives up blue: a promise reports a vote for red in ballot 1.1, so red may be chosen already',
    );
  });

  it.each([
    ['paxos', quiet, ['You ask n1 for red', 'Red is chosen', 'You ask n1 for blue', 'Blue is chosen']],
    ['twophase', twoPhase, ['You ask n1 for red', 'Red is committed', 'You ask n1 for blue', 'Blue is committed']],
  ])('the story keeps two decisions of %s apart', async (_, begin, titles) => {
    const on = await begin();
    show(StoryPanel);
    for (const [slot, value] of [
      [1, 'red'],
      [2, 'blue'],
    ] as const) {
      await on.run.command({ type: 'propose', node: 1, value, slot });
      await play(on, 5 * SECOND);
    }
    await flushThrottled();
    const groups = [...document.querySelectorAll('.story .entries li')];
    expect(groups.map((group) => group.querySelector('.title')!.textContent)).toEqual(titles);
    expect(groups.map(({ textContent }) => /blue/i.test(textContent))).toEqual([false, false, true, true]);
  });

  it("the story places a server's later note after the events that preceded it", async () => {
    const on = await opened('zab-new-members');
    show(StoryPanel);
    await play(on, 12 * SECOND);
    await unfoldStory();
    const groups = [...document.querySelectorAll('.act, .entry')].map(({ textContent }) => textContent);
    const placeOf = (words: string): number => groups.findLastIndex((text) => text.includes(words));
    expect(placeOf(' added')).toBeGreaterThan(0);
    expect(placeOf('started a membership change')).toBeGreaterThan(placeOf(' added'));
  });

  it('the story lists proposals, faults and decisions, and seeks to a clicked line', async () => {
    const on = await quiet();
    show(StoryPanel);
    await ask(on, 1, 'red');
    await play(on, 5 * SECOND);
    await on.run.command({
      type: 'partition',
      groups: [
        [1, 2, 3],
        [4, 5],
      ],
    });
    await on.run.command({ type: 'crash', node: 1, point: 'now' });
    await play(on, SECOND);
    await unfoldStory();
    expect(acts().at(-1)).toBe('n1 n2 n3 | n4 n5; n1 crashed');
    expect(told()).toEqual([
      ['You ask n1 for red'],
      ['Red is chosen', expect.stringMatching(/^n1, n\d and n\d accepted it in ballot 1\.1\.$/)],
    ]);
    document.querySelector<HTMLButtonElement>('.story .entries li button')!.click();
    await settled();
    expect(on.run.past).not.toBeNull();
  });
});

it("the story folds the automatic client's earlier values", async () => {
  const on = await scene({ seed: 3, us: SECOND });
  await play(on, 60 * SECOND);
  show(StoryPanel);
  await flushThrottled();
  expect(told()[0]).toEqual([`Instances 1 to ${on.run.world!.chosenCount - 2} are chosen`]);
  expect(told().length).toBeLessThanOrEqual(4);
});

describe('the story of a log', () => {
  const about = (title: RegExp) => told().filter(([first]) => title.test(first!));

  it("the story summarises a client's retries in one entry, until the reply", SLOW, async () => {
    const on = await scene({ protocol: 'raft', seed: 3, us: 8 * SECOND });
    show(StoryPanel);
    for (const node of [1, 2, 3]) await on.run.command({ type: 'crash', node, point: 'now' });
    await play(on, 40 * SECOND);
    await flushThrottled();
    expect(about(/c1.* no answer$/)).toHaveLength(1);
    expect(acts().at(-1)).toBe('n1, n2 and n3 crashed');
    for (const node of [1, 2, 3]) await on.run.command({ type: 'restart', node, disk: 'kept' });
    await play(on, 25 * SECOND);
    await flushThrottled();
    expect(about(/no answer$/)).toEqual([]);
  });

  it("the story tells the reply to the user's write after its commit", async () => {
    const on = await scene({ protocol: 'raft', seed: 7, config: { load: { sessions: 0 } }, us: 12 * SECOND });
    show(StoryPanel);
    const request = { type: 'operate', operation: { type: 'put', key: 'x', value: '42' } };
    await on.run.command({ type: 'request', node: on.run.clients[0]!, request });
    await play(on, 8 * SECOND);
    await flushThrottled();
    expect(
      told()
        .slice(-3)
        .map(([title]) => title),
    ).toEqual(['You send x = 42', 'x = 42 is committed', 'c1 gets a reply: done']);
  });

  it('the story reports a membership change once, and the removed server', async () => {
    const on = await scene({ protocol: 'raft', nodes: 3, seed: 9, config: { load: { sessions: 0 } }, us: 12 * SECOND });
    show(StoryPanel);
    await on.run.command({
      type: 'request',
      node: leaderOf(on.run.world!)!.node,
      request: { type: 'change-members', add: [], remove: [3] },
    });
    await play(on, 4 * SECOND);
    await on.run.command({ type: 'remove', node: 3 });
    await play(on, SECOND);
    await unfoldStory();
    expect(about(/^(Members|From)/).map(([title]) => title)).toEqual(['Members n1 n2 are committed']);
    expect(acts().filter((act) => act.includes('n3'))).toEqual(['n3 removed']);
  });
});
