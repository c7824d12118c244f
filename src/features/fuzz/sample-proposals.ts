import type { RunHeader } from '#cluster/setup/run.ts';
import type { TimedCommand } from '#cluster/script/scripted.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger, nextItem, shuffled, type Random } from '#util/random.ts';
import { protocolNamed } from '#protocols/kits.ts';
import type { LivenessPhase } from './liveness-phase.ts';

interface Proposals {
  /** Proposals use slots 1 to `slots`; 0 for protocols with clients. */
  readonly slots: number;
  readonly script: readonly TimedCommand[];
}

export function sampleProposals(random: Random, header: RunHeader, times: (random: Random) => number): Proposals {
  const proposers = proposersOf(header);
  if (proposers === null) return { slots: 0, script: [] };
  const slots = nextInteger(random, 1, 3);
  const script = Array.from({ length: slots }, (_, i) => i + 1).flatMap((slot) => {
    return Array.from({ length: nextInteger(random, 1, 4) }, (_, i): TimedCommand => {
      const command = { type: 'propose', node: nextItem(random, proposers), slot, value: `v${slot}.${i + 1}` } as const;
      return { at: times(random), command };
    });
  });
  return { slots, script };
}

export function lateProposals(
  random: Random,
  header: RunHeader,
  { core, at, quietAt }: LivenessPhase,
  slots: number,
): TimedCommand[] {
  const proposers = (proposersOf(header) ?? []).filter((node) => core.includes(node));
  return shuffled(random, proposers).map((node) => {
    const slot = nextInteger(random, 1, slots + 1);
    const command = { type: 'propose', node, slot, value: `late${slot}.${node}` } as const;
    return { at: nextInteger(random, at, quietAt - 1), command };
  });
}

function proposersOf({ protocol: name, config, nodes }: RunHeader): readonly NodeId[] | null {
  const protocol = protocolNamed(name);
  return protocol.propose === null ? null : protocol.proposers(config, nodes);
}
