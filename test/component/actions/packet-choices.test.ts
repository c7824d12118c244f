import { expect, it } from 'vitest';
import { choicesFor } from '#renderer/actions/packet-actions.ts';
import type { PacketWorld } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';

const runOf = (name: string, world: object) => ({ protocol: protocolNamed(name), world, allows: () => true });

it.each([
  { protocol: 'zab', to: 2, offered: false },
  { protocol: 'zab', to: 16, offered: true },
  { protocol: 'raft', to: 2, offered: true },
  { protocol: 'raft', to: 16, transport: 'tcp', offered: false },
])(
  'a packet can be duplicated only if it does not travel on an ordered connection: $protocol, to $to',
  ({ protocol, to, offered, transport }) => {
    const choices = choicesFor(runOf(protocol, { transport }), { from: 1, to, held: false } as PacketWorld);
    expect(choices.some(({ action }) => action === 'duplicate')).toBe(offered);
  },
);

it('a request to a program cannot be duplicated', () => {
  const packet = { from: 16, to: 1, held: false, body: Uint8Array.of(1) as Uint8Array } as PacketWorld;
  expect(choicesFor(runOf('program', {}), packet).map(({ action }) => action)).not.toContain('duplicate');
});
