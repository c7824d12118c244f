/** Says what follows a trace, where its author may expect otherwise. These are no warnings: the run is as specified. */
import { isHandCommand } from '#cluster/commands/commands.ts';
import { moveNames, type ChallengeMove } from '#cluster/commands/moves.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { arrivalsOf } from '#cluster/world/arrivals.ts';
import type { World } from '#cluster/world/world.ts';
import { listText } from '#protocols/kit/face/listing.ts';
import { nameOf } from '#protocols/kit/protocol.ts';

/** Names the commands that look as if they ran before or during the trace. */
export function lateCommandNotes({ script = [] }: RunHeader): string[] {
  const last = script.findLastIndex((one) => 'at' in one && one.at === 0 && one.command.type === 'step');
  const late = script.slice(last + 1).filter((one) => 'at' in one && one.at === 0 && !isHandCommand(one.command));
  if (last < 0 || late.length === 0) return [];
  const types = listText([...new Set(late.map(({ command }) => `"${command.type}"`))]);
  return [
    `Commands follow the trace, so ${types} at 0 s did not affect its steps. ` +
      'To split the network during the trace, use the step "partition"',
  ];
}

/**
 * Says what leaving By hand sets in motion. Call before that event is applied.
 * @param moves those that the notes may advise
 */
export function releaseNotes(world: World, moves: readonly ChallengeMove[] = moveNames): string[] {
  return [...messageNotes(world, moves.includes('drop')), ...retryNotes(world, moves.includes('crash'))];
}

function retryNotes({ operations, steps }: World, mayCrash: boolean): string[] {
  const open = [...operations.values()].filter(({ result, lost }) => result === null && !lost);
  const [first, ...others] = new Set(open.map(({ client }) => nameOf(client)));
  if (first === undefined || steps.length === 0) return [];
  return [
    `After step ${steps.length}, ${listText([first, ...others])} will retry what is unanswered, so it can still take effect` +
      (mayCrash ? `. To stop a client, end the trace with "${first} crashes"` : ''),
  ];
}

function messageNotes(world: World, mayDrop: boolean): string[] {
  const { steps, holding } = world;
  const count = arrivalsOf(world, ({ held }) => held).length;
  if (count === 0 || steps.length === 0 || holding) return [];
  const [messages, them] = count === 1 ? ['1 waiting message', 'it'] : [`${count} waiting messages`, 'them'];
  return [
    `After step ${steps.length} the cluster runs by itself, so ${messages} can now arrive` +
      (mayDrop ? `. To lose ${them}, end the trace with "drop all"` : ''),
  ];
}
