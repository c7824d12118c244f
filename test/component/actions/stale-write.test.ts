import { afterEach, expect, it } from 'vitest';
import { useStaleWrite } from '#renderer/actions/stale-write.ts';
import { leaderOf } from '#view/model/leader.ts';
import { clear, play, scene } from '../support/mounting.ts';

const SECOND = 1_000_000;

afterEach(clear);

it.each([
  ['raft', 'busy'],
  ['multipaxos', 'down'],
  ['zab', 'busy'],
  ['raft', 'cut'],
])(
  'a cut-off leader of %s takes a write while the clients are %s, and loses it on healing',
  async (protocol, clients) => {
    const on = await scene({ protocol, seed: 3, us: 14 * SECOND });
    const { run } = on;
    const { leader, send } = useStaleWrite();
    const old = leaderOf(run.world!)!.node;
    const others = run.actors.filter((node) => node !== old);
    expect(leader.value).toBeNull();
    if (clients === 'cut')
      await run.command({
        type: 'cut',
        links: others.flatMap((to) => [
          { from: old, to },
          { from: to, to: old },
        ]),
      });
    else await run.command({ type: 'partition', groups: [[old], others] });
    if (clients === 'down') for (const node of run.clients) await run.command({ type: 'crash', node });
    await play(on, 1000);
    expect(leader.value).toBe(old);

    await send();
    await play(on, SECOND);
    const slots = () => run.world!.nodes.get(old)!.view!.slots;
    const stale = slots().find((slot) => run.face.held(slot)?.value.endsWith('x = 42'))!;
    expect(stale.chosen).toBeNull();

    if (clients === 'down') await run.command({ type: 'restart', node: run.clients[1]! });
    await play(on, 35 * SECOND);
    await run.command(clients === 'cut' ? { type: 'mend' } : { type: 'partition', groups: [[...run.actors]] });
    await play(on, 12 * SECOND);
    expect(leader.value).toBeNull();
    expect(slots().find(({ slot }) => slot === stale.slot)!.chosen!.value).not.toContain('x = 42');
  },
);

it('a leader whose followers have crashed is not cut off', async () => {
  const on = await scene({ protocol: 'raft', seed: 3, us: 14 * SECOND });
  const leader = leaderOf(on.run.world!)!.node;
  for (const node of on.run.nodes) if (node !== leader) await on.run.command({ type: 'crash', node });
  await play(on, 1000);
  expect(useStaleWrite().leader.value).toBeNull();
});
