import { afterEach, describe, expect, it } from 'vitest';
import ScenarioCard from '#renderer/panels/story/ScenarioCard.vue';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';
import { logLines, unfoldLine } from '../../support/unfold-story.ts';
import { opened, fullHeadline } from '../../support/headline.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clear);

async function begun(protocol: string, nodes: number, more = {}): Promise<TestScene> {
  const on = await scene();
  await on.run.switchRun('New', on.bridge.request('session:new', { protocol, nodes, seed: 7, ...more }));
  return on;
}

const texts = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
const cardsOf = ({ run }: TestScene, slot = 1) =>
  run.nodes.map((node) =>
    cardOf(run.world!, run.world!.nodes.get(node)!, { slot, picked: false, now: 0, leaving: new Map() }),
  );

describe('the story', () => {
  it('the story keeps a crash visible after a hundred entries, and seeks to the crash', SLOW, async () => {
    const on = await begun('raft', 5);
    await play(on, 9 * SECOND);
    await on.run.command({ type: 'crash', node: 1 });
    await play(on, 400 * SECOND);
    expect(on.run.world!.chosenCount).toBeGreaterThan(100);
    show(StoryPanel);
    await eventually(() => expect(texts('.act').at(-1)).toBe('n1 crashed'));
    one('.story .current .moment').click();
    await eventually(() =>
      expect(on.run.liveRows().at(on.run.past!.seq - 1)!.event).toMatchObject({ type: 'crash', node: 1 }),
    );
  });

  it('the story reports the same fault on several nodes once', async () => {
    const on = await begun('paxos', 5, { client: { enabled: false } });
    for (const node of [1, 2, 3, 4])
      await on.run.command({
        type: 'fault',
        node,
        fault: 'slow-disk',
        settings: { sync: node === 4 ? 2 * SECOND : SECOND },
      });
    await play(on, SECOND);
    show(StoryPanel);
    await settled();
    expect(texts('.story .act')).toEqual([
      'n1 has a disk that takes 1 s to sync (also n2 and n3); n4 has a disk that takes 2 s to sync',
    ]);
  });

  it('the story reports a fault each time that it hits the same node', async () => {
    const on = await begun('paxos', 3, { client: { enabled: false } });
    for (let i = 0; i < 3; i++) {
      await on.run.command({ type: 'fault', node: 1, fault: 'freeze', settings: { duration: SECOND } });
      await play(on, 3 * SECOND);
    }
    show(StoryPanel);
    await eventually(() => expect(texts('.story .act')).toHaveLength(3));
  });

  it('the story has one line for a proposal that is retried many times', async () => {
    const on = await begun('paxos', 3, { client: { enabled: false } });
    await on.run.command({ type: 'partition', groups: [[1], [2, 3]] });
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
    await play(on, 200 * SECOND);
    show(StoryPanel);
    await settled();
    expect(logLines().slice(-3).join('; ')).toMatch(
      /^You ask n1 for red; n1 prepares (\d+)\.1, its \1\w\w try; n1 promises \1\.1$/,
    );
    expect(await unfoldLine('You ask')).toMatch(/n1 has [01] of 2 promises, and is cut off from n2 and n3\./);
  });

  it('the story lists a conditional command of a scenario as next until it has run', async () => {
    const on = await opened('coordinator-gone');
    show(ScenarioCard);
    const next = () => texts('.lesson ul:first-of-type li');
    await play(on, 0.7 * SECOND);
    await eventually(() =>
      expect(next()).toEqual([
        expect.stringMatching(/^Crash of n1.*, after “2 yes sent”$/),
        expect.stringMatching(/^Restart of n1/),
      ]),
    );
    await play(on, 2 * SECOND);
    on.bridge.flushTimeline();
    await eventually(() => expect(next()).toEqual([expect.stringMatching(/^Restart of n1/)]));
    on.timeline.seek(8);
    await eventually(() => expect(next()).toContainEqual(expect.stringMatching(/^Crash of n1/)));
  });
});

describe('the order of the story', () => {
  it('the story tells why a node refuses a second proposal', async () => {
    const on = await begun('paxos', 3, { client: { enabled: false } });
    await on.run.command({ type: 'partition', groups: [[1], [2, 3]] });
    for (const value of ['red', 'blue']) await on.run.command({ type: 'propose', node: 1, value, slot: 1 });
    await play(on, 5 * SECOND);
    show(StoryPanel);
    await settled();
    expect(logLines().join('; ')).toMatch(
      /You ask n1 for red; .*You ask n1 for blue\. Blue was refused.*; n1 refuses a request/,
    );
    expect(await unfoldLine('refuses a request')).toContain('already proposing "red" in instance 1');
  });

  it('the story lists an upcoming partition before its healing', async () => {
    await play(await opened('zab-truncated'), 4.7 * SECOND);
    show(ScenarioCard);
    await eventually(() => expect(texts('.lesson ul:first-of-type li')[0]).toMatch(/^Partition/));
  });
});

describe('the headline', () => {
  it('the headline promises no safety in a broken protocol, even before a check fails', async () => {
    const on = await opened('broken-heedless');
    await play(on, 5.9 * SECOND);
    expect(fullHeadline(on)).toContain('2 of 3 are enough.');
    await play(on, 0.4 * SECOND);
    expect(fullHeadline(on)).toMatch(/^Red is chosen.* are enough\.$/);
  });

  it('the headline does not report starting nodes as down', async () => {
    const on = await scene({ seed: 7, us: SECOND });
    on.timeline.seek(1);
    await eventually(() => expect(on.run.past?.seq).toBe(1));
    expect(fullHeadline(on)).toBe('The nodes are starting. So far: 1 of 5.');
  });

  it('the headline reports a proposer that starts after the decision', SLOW, async () => {
    const on = await begun('paxos', 5, { client: { enabled: false } });
    await on.run.command({
      type: 'partition',
      groups: [
        [1, 2, 3],
        [4, 5],
      ],
    });
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
    await play(on, 3 * SECOND);
    await on.run.command({ type: 'propose', node: 4, value: 'blue', slot: 1 });
    await on.run.command({ type: 'partition', groups: [[1, 2, 3, 4, 5]] });
    const told = new Set<string>();
    for (let step = 0; step < 40; step++) told.add((await play(on, 0.1 * SECOND), fullHeadline(on, 1)));
    expect([...told]).toContainEqual(
      expect.stringMatching(
        /^Red is chosen\. n4 must ask for it too\. It wanted blue, but is bound by the vote of n[1-3]\./,
      ),
    );
    expect([...told].at(-1)).toContain('Everybody knows it.');
  });
});

it('a past moment includes every packet that was lost at that moment', async () => {
  const on = await opened('adopted-value');
  await play(on, 3 * SECOND);
  await on.timeline.seekTime(1.7 * SECOND);
  await eventually(() => expect(on.run.past?.losses.map(({ packet }) => packet.to)).toEqual([3, 4, 5, 3, 4, 5]));
});

it("the table of two-phase commit shows each node's vote or decision", async () => {
  const on = await opened('all-said-yes');
  await play(on, 5 * SECOND);
  const [said] = on.run.face.table.columns;
  expect(on.run.nodes.slice(0, 2).map((node) => said!.cell(on.run.world!.nodes.get(node)!, 1))).toMatchObject([
    { text: 'commit' },
    { text: 'yes' },
  ]);
});

describe('nodes', () => {
  it("two-phase commit nodes show the coordinator's proposal and tally, the votes and the outcome", async () => {
    const on = await opened('all-said-yes');
    await play(on, 1.2 * SECOND);
    expect(
      cardsOf(on)
        .map(({ proposal, proposalText, disc }) => [proposal, proposalText, disc.word])
        .slice(0, 2),
    ).toEqual([
      ['red', expect.stringMatching(/^0 of \d votes$/), ''],
      ['', '', 'yes'],
    ]);
    await play(on, 3 * SECOND);
    expect(cardsOf(on)[1]).toMatchObject({ chosen: 'commit red', disc: { state: 'filled', word: 'commit' } });
  });

  it('a crashed node shows no proposal', async () => {
    const on = await opened('coordinator-gone');
    await play(on, 5 * SECOND);
    expect(cardsOf(on)[0]).toMatchObject({ up: false, proposal: '', goal: 0 });
  });
});
