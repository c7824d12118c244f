/**
 * Hold mode: virtual time is stopped, and pending packets and timers wait in a list. The user delivers or fires one
 * with an ordinary command; its immediate effects run, and time stays stopped. `run.holding` is the mode's flag.
 */
import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { CommandPlace } from '../../src/contract/index.ts';
import { nameOf, packetLabel, type MessageKind, type NodeId } from '../../src/kit/protocol.ts';
import { latencyText } from '../../src/util/format.ts';
import { isBlocked } from '../../src/view/model/links.ts';
import { useRun } from './run.ts';

export interface HoldEntry {
  readonly key: string;
  /** Exactly one of `packet` (an id) and `timer` is set. */
  readonly packet: number | null;
  readonly timer: { readonly node: NodeId; readonly name: string } | null;
  readonly kind: MessageKind | null;
  readonly title: string;
  /** The route or node, such as `n1 → n2` or `n3`. */
  readonly where: string;
  /** The due time as text, such as `in 120 ms` or `held`. */
  readonly when: string;
  readonly due: number;
}

const ROWS_MAX = 200;

export const useHold = defineStore('hold', () => {
  const run = useRun();

  /** The pending packets and timers by due time. Held packets come last, in send order. */
  const waiting = computed<readonly HoldEntry[]>(() => {
    const { world, protocol, frameNow } = run;
    if (!run.holding || world === null) return [];
    const when = (due: number): string => `in ${latencyText(Math.max(0, due - frameNow))}`;
    const packets = [...world.packets.values()]
      .filter((packet) => packet.from !== packet.to && !isBlocked(world, packet))
      .map((packet): HoldEntry => {
        const kind = protocol.messages[packet.kind] ?? null;
        return {
          key: `p${packet.packet}`,
          packet: packet.packet,
          timer: null,
          kind,
          title: packetLabel(protocol, packet),
          where: `${nameOf(packet.from)} → ${nameOf(packet.to)}`,
          when: packet.held ? 'held' : packet.waits ? 'waits' : when(packet.due),
          due: packet.held || packet.waits ? Infinity : packet.due,
        };
      });
    const timers = [...world.nodes.values()].flatMap(({ node, up, timers }) =>
      [...(up ? timers : [])].map(([name, { due }]): HoldEntry => {
        const timer = { node, name };
        return {
          key: `t${node} ${name}`,
          packet: null,
          timer,
          kind: null,
          title: protocol.describeTimer(name),
          where: nameOf(node),
          when: when(due),
          due,
        };
      }),
    );
    return [...packets, ...timers].sort((a, b) => (a.due === b.due ? 0 : a.due - b.due)).slice(0, ROWS_MAX);
  });

  async function hold(): Promise<void> {
    if (run.playing) await run.setPlayback({ playing: false });
    run.holding = true;
  }

  async function release(): Promise<void> {
    run.holding = false;
    if (run.world?.holding === true) await run.command({ type: 'hold', on: false }, 'Release the packets');
    await run.setPlayback({ playing: true });
  }

  function deliver({ packet, timer, title }: HoldEntry): Promise<CommandPlace | null> {
    if (packet !== null) return run.command({ type: 'packet', packet, action: 'deliver' }, `Deliver the ${title}`);
    const { node, name } = timer!;
    return run.command({ type: 'fire', node, timer: name }, `Fire the timer of ${nameOf(node)}`);
  }

  return { waiting, hold, release, deliver };
});
