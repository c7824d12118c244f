import type { RunHeader } from '#cluster/setup/run.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolOf } from '#protocols/kits.ts';
import { plural } from '#util/plural.ts';
import { Refusal } from '#util/refusal.ts';

/**
 * Returns a run whose script asks exactly `count` nodes to propose. The first proposers of the script stay. Each added
 * rival proposes a word of its own whenever the first proposer does, or at 0 s if the script has no proposal.
 * @throws Refusal if fewer nodes can propose, or a proposal waits for a condition.
 */
export function withRivals(header: RunHeader, count: number): RunHeader {
  const able = protocolOf(header).proposers(header.config, header.nodes);
  if (count > able.length)
    throw new Refusal(`only ${plural(able.length, 'node')} can propose. Add proposers to the scenario, or list fewer`);
  const script = [...(header.script ?? [])];
  // Conditions are armed one after another, so a copy would wait for the next occurrence.
  if (script.some((one) => 'when' in one && one.command.type === 'propose'))
    throw new Refusal('a proposal waits for a condition, which rivals cannot share. Give it a time with "at"');
  if (!script.some(({ command }) => command.type === 'propose'))
    script.push({ at: 0, command: { type: 'propose', node: able[0]! } });
  const written = script.flatMap(({ command }): NodeId[] => (command.type === 'propose' ? [command.node] : []));
  const rivals = [...new Set([...written, ...able])].slice(0, count);
  const added = rivals.filter((node) => !written.includes(node));
  return {
    ...header,
    script: script.flatMap((one): ScriptedCommand[] => {
      if (one.command.type !== 'propose') return [one];
      const { value: _, ...proposal } = one.command;
      if (proposal.node !== rivals[0]) return rivals.includes(proposal.node) ? [one] : [];
      return [one, ...added.map((node) => ({ ...one, command: { ...proposal, node } }))];
    }),
  };
}
