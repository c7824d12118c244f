import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import { useMembers } from '#renderer/stores/members.ts';
import { one, play, settled, type TestScene } from '../support/mounting.ts';
import { clearStage, drag, stubStageLayout, node, placeOf, pointer, stage } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

const quiet = { load: { sessions: 0 } };

async function cluster(us = 12_000_000, config: object = quiet): Promise<TestScene> {
  const made = await stage(us, { protocol: 'multipaxos', config });
  expect(document.querySelector('.dock')).toBeNull();
  made.ui.membersShown = true;
  await settled();
  return made;
}

/** Stubs the position of the bin, since happy-dom has no layout. Returns its centre. */
function layBin(): { x: number; y: number } {
  const box = { left: 930, top: 60, right: 980, bottom: 110 };
  one('[data-bin]').getBoundingClientRect = () => box as DOMRect;
  return { x: 955, y: 85 };
}

async function until(made: TestScene, what: string, isSo: () => boolean): Promise<void> {
  for (let i = 0; i < 200; i++) {
    if (isSo()) return;
    await play(made, 500_000);
  }
  throw new Error(`never came: ${what}`);
}

describe('clients on the stage', () => {
  it('a client on the stage shows its pending request, and opens the Database panel', async () => {
    const made = await cluster();
    expect(node(16).classList).toContain('client');
    expect(node(16).getAttribute('aria-label')).toMatch(/^c1, client, up, island of/);
    await made.run.command({
      type: 'request',
      node: 16,
      request: { type: 'operate', operation: { type: 'put', key: 'x', value: '3' } },
    });
    await play(made, 1000);
    expect(node(16).textContent).toContain('x = 3 …');
    useActions().perform('propose', 16);
    expect(made.ui.lowerTab).toBe('database');
    expect(useActions().bind('propose', 1).title).toBe('Send it a request…');
    expect(useActions().bind('restart-erased', 16).blocked).not.toBeNull();
  });

  it('a client can be dragged off its island', async () => {
    const made = await cluster();
    await drag(16, { x: 900, y: 560 });
    expect(one('.preview').textContent).toContain('cuts 5 links');
    pointer('pointerup', one('.stage'), { x: 900, y: 560 });
    await settled();
    expect(made.run.world!.groups).toEqual([[1, 2, 3, 4, 5, 17], [16]]);
  });

  it('clients stay on the main island when a server is isolated', async () => {
    const made = await cluster();
    useActions().perform('isolate', 2);
    await settled();
    expect(made.run.world!.groups).toEqual([[1, 3, 4, 5, 16, 17], [2]]);
  });
});

describe('leaders on the stage', () => {
  it('leaders on the stage show their ballot, and the older of two is marked as outdated', SLOW, async () => {
    // Turns checkQuorum off, so that the first leader does not step down.
    const made = await cluster(undefined, { ...quiet, checkQuorum: false });
    const first = made.run.world!.terms.at(-1)!.node;
    expect(node(first).querySelector('.rank')!.textContent.trim()).toMatch(new RegExp(`^\\d+\\.${first}$`));
    await made.run.command({
      type: 'partition',
      groups: [[first, 16], [1, 2, 3, 4, 5, 17].filter((other) => other !== first)],
    });
    await until(made, 'a second leader', () => document.querySelectorAll('.leader').length === 2);
    expect(node(first).querySelector('.leader')!.classList).toContain('outdated');
    expect(node(first).getAttribute('aria-label')).toMatch(/leading in ballot \d+\.\d+, outdated: n\d leads in ballot/);
  });
});

describe('members', () => {
  it('the spare server joins when it is dropped on an island', async () => {
    const made = await cluster();
    pointer('pointerdown', one('.spare'), { x: 950, y: 40 });
    pointer('pointermove', one('.stage'), { x: 500, y: 300 });
    await settled();
    expect(one('.preview').textContent).toMatch(
      /^n6 joins and catches up · from about slot \d+ on it is a member: 6 members, majority 4$/,
    );
    pointer('pointerup', one('.stage'), { x: 500, y: 300 });
    await settled();
    expect(made.run.nodes).toEqual([1, 2, 3, 4, 5, 6]);
    expect(made.run.world!.groups).toEqual([[1, 2, 3, 4, 5, 6, 16, 17]]);
    await play(made, 1000);
    expect(node(6).textContent).toContain('joining');
    await until(made, 'n6 as a member', () => useMembers().membership.members.includes(6));
    await until(made, 'n6 with a vote', () => !node(6).textContent.includes('joining'));
    expect(useMembers().spare).toBe(7);
  });

  it('a server dropped on the bin is removed through the log, whether or not it is running', async () => {
    const made = await cluster();
    const leader = made.run.world!.terms.at(-1)!.node;
    const going = leader === 2 ? 3 : 2;
    await made.run.command({ type: 'crash', node: going });
    await settled();
    const bin = layBin();
    await drag(going, bin);
    expect(one('.preview').textContent).toMatch(
      new RegExp(`^n${going} leaves through the log · from about slot \\d+ on 4 members, majority 3$`),
    );
    expect(one('.bin').classList).toContain('on');
    pointer('pointerup', one('.stage'), bin);
    await settled();
    expect(node(going).textContent).toContain('leaving');
    await until(made, 'that it goes', () => !made.run.nodes.includes(going));
    expect(useMembers().membership.members).not.toContain(going);
    expect(document.querySelector(`[data-node="${going}"]`)).toBeNull();
    expect(useMembers().leaving.size).toBe(0);
  });

  it('a removal waits for a leader, and can be cancelled or forced', async () => {
    const made = await cluster(500_000);
    await useMembers().remove([3]);
    await settled();
    expect(node(3).getAttribute('aria-label')).toContain('leaving, waits for a leader');
    useActions().perform('keep-server', 3);
    await settled();
    expect(node(3).textContent).not.toContain('leaving');
    expect(useActions().bind('pull-out-server', 3)).toMatchObject({
      title: 'Remove n3 at once (unsafe)',
      blocked: null,
    });
    useActions().perform('pull-out-server', 3);
    await settled();
    expect(made.run.nodes).toEqual([1, 2, 4, 5]);
  });

  it('servers that are removed together leave one at a time', SLOW, async () => {
    const made = await cluster();
    const leader = made.run.world!.terms.at(-1)!.node;
    const [first, second] = [1, 2, 3, 4, 5].filter((one) => one !== leader) as [number, number];
    void useMembers().remove([first, second]);
    await until(made, 'that both go', () => made.run.nodes.length === 3);
    expect(made.run.nodes).not.toContain(first);
    expect(made.run.nodes).not.toContain(second);
  });

  it('replacing a member adds the new server before removing the old one', SLOW, async () => {
    const made = await cluster();
    const old = made.run.world!.terms.at(-1)!.node === 5 ? 4 : 5;
    await useMembers().replace(old);
    await settled();
    expect(useMembers().leaving.get(old)).toBe('waits for n6 to become a member');
    await until(made, 'that the old one goes', () => !made.run.nodes.includes(old));
    expect(useMembers().membership.members).toContain(6);
  });

  it('members cannot be changed in a protocol without membership changes', async () => {
    (await stage()).ui.membersShown = true;
    await settled();
    expect(document.querySelector('.dock')).toBeNull();
    expect(useActions().bind('add-server').blocked).toBe('This protocol cannot change its servers.');
    expect(placeOf(1).x).toBeGreaterThan(0);
  });
});
