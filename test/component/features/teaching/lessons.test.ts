import { afterEach, describe, expect, it } from 'vitest';
import { headlineOf } from '#view/model/headline/headline.ts';
import { headCountText, islandStatus } from '#view/model/network/islands.ts';
import ColumnDetail from '#renderer/panels/rows/ColumnDetail.vue';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import { captionOf } from '#view/stage/captions.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import StageNews from '#renderer/stage/StageNews.vue';
import { useChecks } from '#renderer/stores/checks.ts';
import { useSelection } from '#renderer/stores/selection.ts';
import { tallyIn } from '#protocols/log-service/members/joint.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';
import { unfoldLine, unfoldStory } from '../../support/unfold-story.ts';
import { opened, fullHeadline } from '../../support/headline.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

afterEach(clear);

async function playedTo(name: string, seconds: number): Promise<TestScene> {
  const on = await opened(name);
  await play(on, seconds * SECOND);
  return on;
}

it('a proposer that had to adopt a value still names the vote that forced it, after that vote was replaced', async () => {
  const on = await playedTo('adopted-value', 5);
  const reasons = new Set<string>();
  for (let step = 0; step < 30; step++) {
    await play(on, 0.1 * SECOND);
    const { instead, proposalText } = cardOf(on.run.world!, on.run.world!.nodes.get(5)!, {
      slot: 1,
      picked: false,
      now: 0,
      leaving: new Map(),
    });
    if (instead !== '') reasons.add(proposalText.replace(/n\d/, 'n'));
  }
  expect([...reasons]).toEqual(['because n voted red in 1.1', 'because red had a vote in 1.1']);
});

describe('the headline', () => {
  it.each([
    ['bridge', 10, 'Blue is chosen in instance 2. Everybody knows it.'],
    ['leader-without-votes', 9, 'n2 leads, but no island can choose. 2 of the 5 members run, and 4 are needed.'],
    ['figure-8', 14.5, 'n5 leads in term 2 but has been deposed. It has not heard that n1 has led since, in term 3.'],
    ['figure-8', 13, '3 of 5 have entry 2, but it is not committed. It is from term 1.'],
    ['one-said-no', 4, 'Red is aborted. Everybody knows it. n3 said no.'],
    ['coordinator-gone', 9, 'n2 said yes, waits for n1. It can neither commit nor abort'],
  ])('the headline describes %s at %i s', async (name, seconds, text) => {
    expect(fullHeadline(await playedTo(name, seconds))).toContain(text);
  });

  it('the headline explains why a vote did not arrive', async () => {
    const on = await scene();
    await on.run.switchRun(
      'New',
      on.bridge.request('session:new', { protocol: 'twophase', nodes: 3, seed: 7, client: { enabled: false } }),
    );
    await on.run.command({ type: 'partition', groups: [[1, 2], [3]] });
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
    await play(on, 4 * SECOND);
    expect(fullHeadline(on)).toBe(
      'Red is aborted. n1 and n2 know it. The coordinator timed out: its prepare never reached n3.',
    );
  });

  it('the headline mentions no election before one has started', async () => {
    const on = await scene();
    await on.run.switchRun('New', on.bridge.request('session:new', { protocol: 'zab', nodes: 3, seed: 7 }));
    await play(on, 8 * SECOND);
    await on.run.command({ type: 'crash', node: on.run.world!.terms.at(-1)!.node });
    await play(on, 1000);
    expect(fullHeadline(on)).toMatch(/^Nobody leads\. No server is looking/);
  });

  it('the headline distinguishes two long values that differ in the middle', async () => {
    const { run } = await playedTo('majority', 6);
    const [value, other] = ['Bob', 'Alice'].map(
      (name) => `transfer one hundred coins to ${name} before the end of the month`,
    );
    const chosen = new Map([
      [1, { ...run.world!.chosen.get(1)!, value, conflict: { value: other }, alsoChosen: [other] } as never],
    ]);
    expect(headlineOf({ ...run.world!, chosen }, 1, false).why).toMatch(/^"…Alice .*" and "…Bob /);
    chosen.set(1, { ...run.world!.chosen.get(1)!, value } as never);
    expect(headlineOf({ ...run.world!, chosen }, 1, false, false, false, [value!, other!]).lead).toMatch(/^"…Bob /);
  });

  it('the headline follows a proposal for a slot below the highest', async () => {
    const on = await scene({ seed: 3 });
    await on.run.command({ type: 'client', settings: { enabled: false } });
    await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 5 });
    await play(on, 6 * SECOND);
    await on.run.command({ type: 'propose', node: 2, value: 'blue', slot: 2 });
    await play(on, 0.2 * SECOND);
    expect(fullHeadline(on)).toMatch(/^n2 wants blue\./);
    await play(on, 6 * SECOND);
    expect(fullHeadline(on)).toMatch(/^Blue is chosen in instance 2\./);
  });

  it('the headline shortens a long value but not the sentence around it', async () => {
    const on = await scene({ seed: 3 });
    await on.run.command({ type: 'client', settings: { enabled: false } });
    await on.run.command({ type: 'propose', node: 1, value: '🙂'.repeat(40), slot: 1 });
    await play(on, 0.1 * SECOND);
    expect(headlineOf(on.run.world!, 1, false).rest).toBe(`n1 wants ${'🙂'.repeat(14)}…${'🙂'.repeat(13)}.`);
    await play(on, 6 * SECOND);
    expect(headlineOf(on.run.world!, 1, false).lead).toBe(`"${'🙂'.repeat(14)}…${'🙂'.repeat(13)}" is chosen.`);
  });
});

it('the headline credits a committed entry to the leader’s own term and the voting rule', async () => {
  const { run } = await playedTo('figure-8', 2);
  expect(headlineOf(run.world!, 1, true).why).toMatch(
    /a majority in the leader’s own term\. Each rejects any candidate whose log lacks it, so entry 1 is never replaced\.$/,
  );
});

describe('the story', () => {
  it.each([
    ['majority', 2, 'wants red'],
    ['split-vote', 2, 'n1 n2 n3 are asked to start an election'],
    ['broken-memory', 7, 'restarted'],
    ['lost-promise', 1, 'Loss 100 % on n2 → n1'],
    ['raft-deaf-leader', 21, 'CheckQuorum: on'],
    ['stale-read', 20, 'That is stale: new was written before the read began.'],
    ['lying-disk', 7, 'went back on its promise'],
    ['broken-memory', 4, 'red is only believed to be chosen'],
    ['lost-disk', 14, 'members n1 n2 n3 (new disk)'],
    ['figure-8', 20, 'discards its old entry 2'],
    ['zab-broken-connection', 16, 'follows n3'],
  ])('the story describes %s at %i s', async (name, seconds, text) => {
    await playedTo(name, seconds);
    show(StoryPanel);
    await unfoldStory();
    expect(one('.story').textContent).toContain(text);
  });
});

it('the story groups packets that were dropped by hand', async () => {
  const on = await scene({ seed: 3 });
  await on.run.command({ type: 'propose', node: 1, value: 'red', slot: 1 });
  await play(on, 0.1 * SECOND);
  for (const { packet } of [...on.run.world!.packets.values()].filter(({ kind }) => kind === 0).slice(0, 2))
    await on.run.command({ type: 'packet', packet, action: 'drop' });
  await play(on, 1000);
  show(StoryPanel);
  await settled();
  expect((await unfoldLine('Dropped by hand: 2 packets')).match(/prepare/g)).toHaveLength(2);
});

describe('an island', () => {
  it('an island still counts a server that lost its disk towards the cluster size', async () => {
    const { run } = await playedTo('lost-disk', 12.6);
    expect(headCountText(islandStatus(run.world!, run.actors))).toBe('2 of 3 acceptors, 2 needed');
  });

  it("a Raft island counts a new member as soon as the change is in the leader's log", async () => {
    const { run } = await playedTo('one-server-at-a-time', 5.2);
    expect(headCountText(islandStatus(run.world!, [1, 2]))).toBe('2 of 4 members, 3 needed: one more would do');
  });

  it('an island with a leader needs only a phase-2 quorum', async () => {
    const { run } = await playedTo('leader-with-one-follower', 5);
    expect([[1], [2]].map((nodes) => islandStatus(run.world!, nodes).missing)).toEqual([1, 3]);
  });

  it('even a short island caption says whether the island can decide', async () => {
    const { run } = await playedTo('majority-and-minority', 7);
    expect(run.world!.groups.map((nodes) => captionOf(islandStatus(run.world!, nodes), 12, 100).verdict)).toEqual([
      'Can choose',
      'Cannot choose',
    ]);
  });
});

it.each([
  [[[1, 2, 3]], [1, 4], { have: 1, goal: 2 }],
  [
    [
      [1, 2, 3],
      [1, 4, 5],
    ],
    [1],
    { have: 1, goal: 3 },
  ],
  [
    [
      [1, 2, 3],
      [1, 4, 5],
    ],
    [1, 4, 5],
    { have: 3, goal: 4 },
  ],
  [
    [
      [1, 2, 3],
      [1, 2, 4],
    ],
    [1],
    { have: 1, goal: 2 },
  ],
])('a Raft tally needs a majority of each of %j, given votes %j', (groups, given, tally) => {
  expect(tallyIn(groups, given)).toEqual(tally);
});

it('expectations show their earlier state at a past moment', async () => {
  const on = await playedTo('zab-minority', 19);
  const states = () =>
    on.timeline.expectations.filter(({ text }) => /^(n4 leads|c1 answered)/.test(text)).map(({ state }) => state);
  on.bridge.flushTimeline();
  expect(states()).toEqual(['met', 'met']);
  on.timeline.seek(20);
  await eventually(() => expect(states()).toEqual(['open', 'open']));
});

it('resuming playback dismisses a violation', async () => {
  const on = await playedTo('lying-disk', 0.1);
  const checks = useChecks();
  await on.run.setPlayback({ playing: false });
  await play(on, 6.5 * SECOND);
  expect(checks.undismissed[0]?.check).toBe('PromisedNeverFalls');
  await on.run.setPlayback({ playing: true });
  await settled();
  expect(checks.undismissed).toEqual([]);
});

it('a violation that arrives just as playback starts is still shown', async () => {
  const on = await playedTo('lying-disk', 0.1);
  const checks = useChecks();
  await on.run.setPlayback({ playing: false });
  await settled();
  const playing = on.run.setPlayback({ playing: true });
  checks.known = [{ seq: 9, at: 9, slot: 1, check: 'Agreement', text: 'two values' }] as never;
  await playing;
  await settled();
  expect(checks.undismissed).toHaveLength(1);
});

it('the screen reader status is cleared for a new run', SLOW, async () => {
  const on = await playedTo('majority', 0.1);
  show(StageNews);
  await play(on, 4 * SECOND);
  await eventually(() => expect(one('[role="status"]').textContent).toContain('red is chosen'));
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'even-split' }));
  await play(on, 1000);
  expect(one('[role="status"]').textContent).not.toContain('red');
});

it.each(['multipaxos', 'raft', 'zab'])(
  'the slot table of %s marks the chosen command in readable form',
  SLOW,
  async (protocol) => {
    const on = await scene();
    await on.run.switchRun('New', on.bridge.request('session:new', { protocol, nodes: 3, seed: 7 }));
    await play(on, 12 * SECOND);
    useSelection().selectSlot([...on.run.world!.chosen.values()].find(({ value }) => /^c\d/.test(value))!.slot);
    show(ColumnDetail);
    await settled();
    expect(document.querySelector('.value.chosen')?.textContent).toMatch(/\bc\d: /);
  },
);
