import { describe, expect, it } from 'vitest';
import type { RunEvent, EventBody } from '#cluster/events/events.ts';
import { isMember } from '#cluster/members/membership.ts';
import { applyEvent, createWorld, type World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { membershipOf } from '#view/model/members.ts';
import { islandStatus } from '#view/model/network/islands.ts';
import { tablesOf } from '#renderer/panels/database/tables.ts';
import { votersOf } from '#view/model/voters.ts';
import { leaderOf } from '#view/model/leader.ts';
import { addText, removeText } from '#view/model/member-texts.ts';
import { nextServerNumber } from '#view/model/members.ts';

const founders = [1, 2, 3];

function worldAfter(...bodies: readonly EventBody[]): World {
  const world = createWorld(createHeader(protocolNamed('multipaxos'), { nodes: 3, clients: 1, seed: 1 }));
  const up = [1, 2, 3, 16].map((node): EventBody => ({ type: 'start', node, incarnation: 1, disk: 'new' }));
  [...up, ...bodies].forEach((body, seq) => applyEvent(world, { ...body, seq, at: seq * 1000 } as RunEvent));
  return world;
}

const leads = (node: number, round: number): EventBody => ({ type: 'lead', node, rank: { round, node }, on: true });
const decided: EventBody = { type: 'members', node: 1, slot: 12, members: [1, 2, 3, 4] };
const applied = (to: number): EventBody => ({ type: 'apply', node: 1, from: 1, to, by: 'log' });
const focus = { slot: 0, picked: false, now: 0, leaving: new Map([[3, 'waits for a leader']]) };

describe('members', () => {
  it('the members are the initial servers until a membership change is decided', () => {
    expect(membershipOf(worldAfter())).toEqual({ members: founders, next: null });
  });

  it('the members change only at the slot where the decided change takes effect', () => {
    const before = membershipOf(worldAfter(decided, applied(10)));
    expect(before).toEqual({ members: founders, next: { slot: 12, members: [1, 2, 3, 4] } });
    expect(isMember(before, 4)).toBe(true);
    expect(membershipOf(worldAfter(decided, applied(11)))).toEqual({ members: [1, 2, 3, 4], next: null });
  });

  it("a new member counts towards an island's quorum only once the change has taken effect", () => {
    const added: EventBody = { type: 'added', node: 4, groups: [[1, 2, 3, 4, 16]] };
    const up: EventBody = { type: 'start', node: 4, incarnation: 1, disk: 'new' };
    const counted = (...more: readonly EventBody[]) => islandStatus(worldAfter(added, up, ...more), [1, 2, 3, 4]);
    expect(counted()).toMatchObject({ countShort: '3/3', needed: '2 needed' });
    expect(counted(decided, applied(10))).toMatchObject({ countShort: '3/3', needed: '2 needed' });
    expect(counted(decided, applied(11))).toMatchObject({ countShort: '4/4', needed: '3 needed' });
    const further: EventBody = { type: 'members', node: 1, slot: 30, members: [2, 3, 4] };
    expect(votersOf(worldAfter(added, up, decided, applied(22), further))).toEqual([1, 2, 3, 4]);
    expect(votersOf(worldAfter(added, up, decided, applied(29), further))).toEqual([2, 3, 4]);
  });

  it('a preview describes the effect of adding a server', () => {
    const now = membershipOf(worldAfter());
    expect(addText(worldAfter(), now, 4)).toBe('n4 joins and catches up · then it is a member: 4 members, majority 3');
  });

  it('a preview describes the effect of removing a server', () => {
    const now = membershipOf(worldAfter());
    expect(removeText(worldAfter(), now, [3])).toBe('removes n3 once there is a leader · then 2 members, majority 2');
    expect(removeText(worldAfter(leads(1, 1)), now, [2, 3])).toBe(
      'n2 and n3 leave through the log · then 1 member, majority 1',
    );
    expect(removeText(worldAfter(), now, [5])).toBe('removes n5 at once: not a member');
    expect(removeText(worldAfter(), now, [1, 2, 3])).toBe('the last server cannot be removed');
  });
});

describe('the next server', () => {
  it('a new server gets an unused number, and reuses one only when none is left', () => {
    expect(nextServerNumber([1, 2, 4], new Set([1, 2, 3, 4]))).toBe(5);
    const all = Array.from({ length: 15 }, (_, i) => i + 1);
    expect(nextServerNumber(all.slice(0, 14), new Set(all))).toBe(15);
    expect(nextServerNumber(all, new Set(all))).toBeNull();
  });
});

describe('leaders', () => {
  it('two leaders show their ballots, and the older one is marked as outdated', () => {
    const world = worldAfter(leads(1, 1), leads(2, 3));
    const card = (node: number) => cardOf(world, world.nodes.get(node)!, focus);
    expect(card(1)).toMatchObject({ leading: true, term: '1.1', outdated: 'n2 leads in ballot 3.2' });
    expect(card(2)).toMatchObject({ leading: true, term: '3.2', outdated: '' });
    expect(card(1).name).toContain('leading in ballot 1.1, outdated: n2 leads in ballot 3.2');
    expect(card(3)).toMatchObject({ leading: false, memberStatus: 'leaving', leaving: 'waits for a leader' });
  });

  it('a leader stops leading when it crashes', () => {
    const world = worldAfter(leads(1, 1), { type: 'crash', node: 1, point: 'now', error: '' });
    expect(leaderOf(world)).toBeNull();
    expect(cardOf(world, world.nodes.get(1)!, focus).leading).toBe(false);
  });

  it('leaders are ordered by ballot, not by start time or island', () => {
    const apart: EventBody = { type: 'partition', groups: [[1], [2, 3, 16]] };
    // Delayed promises make n2 believe that it leads after n1 has started with a higher ballot.
    const world = worldAfter(leads(1, 4), leads(2, 3), apart);
    expect(leaderOf(world)).toMatchObject({ node: 1, rank: { round: 4, node: 1 } });
    expect(tablesOf(world).servers.map(({ leads, deposed }) => [leads, deposed])).toEqual([
      [true, false],
      [false, true],
      [false, false],
    ]);
    expect(cardOf(world, world.nodes.get(2)!, focus).outdated).toBe('n1 leads in ballot 4.1');
  });
});
