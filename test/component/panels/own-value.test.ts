import { describe, expect, it } from 'vitest';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { useOwnValue } from '#renderer/stores/own-value.ts';
import { leaderOf } from '#view/model/leader.ts';
import { eventually } from '#test/support/eventually.ts';
import { opened } from '../support/headline.ts';
import { play, scene } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;

describe("the user's own value", () => {
  it('is open, then chosen or lost, and open again in the past', async () => {
    const on = await scene({ seed: 3 });
    const own = useOwnValue();
    await on.run.command({ type: 'client', settings: { enabled: false } });
    await play(on, SECOND);
    expect(own.current).toBeNull();
    await on.run.command({ type: 'propose', node: 1, value: 'kiwi' });
    await play(on, 1000);
    const asked = on.run.world!.seq;
    await play(on, 5 * SECOND);
    expect(own.current).toMatchObject({
      text: 'kiwi',
      slot: 1,
      fate: 'chosen',
      sentence: 'Kiwi is chosen in instance 1',
    });
    await on.run.command({ type: 'propose', node: 2, value: 'plum', slot: 1 });
    await play(on, SECOND);
    expect(own.current).toMatchObject({ fate: 'lost', sentence: 'Plum lost instance 1 to kiwi' });
    useTimeline().seek(asked);
    await eventually(() => expect(own.current).toMatchObject({ text: 'kiwi', slot: 1, fate: 'open' }));
  });

  it.each(['raft', 'zab', 'multipaxos'])(
    'stays open at a cut-off leader of %s until the heal',
    SLOW,
    async (protocol) => {
      const on = await scene({ protocol, seed: 3, us: 12 * SECOND });
      const own = useOwnValue();
      const away = [leaderOf(on.run.world!)!.node, on.run.clients[0]!];
      await on.run.command({ type: 'partition', groups: [away, on.run.actors.filter((one) => !away.includes(one))] });
      const request = { type: 'operate', operation: { type: 'put', key: 'x', value: '42' }, server: away[0] };
      await on.run.command({ type: 'request', node: away[1]!, request });
      await play(on, SECOND);
      expect(own.current!.sentence).toMatch(new RegExp(`^x = 42 is [a-z ]+ ${own.current!.slot} on n${away[0]}, not `));
      await on.run.command({ type: 'partition', groups: [[...on.run.actors]] });
      await play(on, 25 * SECOND);
      expect(own.current!.fate).toBe('chosen');
      expect(on.run.world!.chosen.get(own.current!.slot!)!.value).toContain('x = 42');
    },
  );

  it("is never a lesson's value", async () => {
    const on = await scene();
    await useLesson().open('lesson-2');
    await useLesson().act({ type: 'show' });
    await play(on, SECOND);
    expect(on.run.world!.userRequests).toHaveLength(1);
    expect(useOwnValue().current).toBeNull();
  });

  it.each(['sleeping-proposer', 'broken-commit-index'])('is never a value of the scenario %s', async (name) => {
    await play(await opened(name), 5 * SECOND);
    expect(useOwnValue().current).toBeNull();
  });
});
