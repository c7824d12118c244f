import { waitsForDisk } from '#cluster/disk/saves.ts';
import type { World } from '#cluster/world/world.ts';
import type { RoleState } from '#protocols/kit/face/narrator.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { isClient, nameOf, type AnyProtocol, type ClientView, type NodeId } from '#protocols/kit/protocol.ts';
import { kitNamed } from '#protocols/kits.ts';
import { plural } from '#util/plural.ts';

/** Returns a line of state for each role of a node. A node that is down shows its disk. */
export function roleStates(world: World, protocol: AnyProtocol, node: NodeId): readonly RoleState[] {
  const { view = null, up = false } = world.nodes.get(node) ?? {};
  const noun = isClient(node) ? 'client' : 'server';
  if (view === null) return [{ role: noun, text: up ? 'has not started' : 'only its disk remains' }];
  const status = !up ? 'only its disk remains' : view.client ? clientText(view.client) : namedText(view.status);
  const own = isClient(node) ? undefined : kitNamed(protocol.name).narrator?.state?.(view, up);
  return [
    ...(!up && own?.length ? [{ role: 'memory', text: 'lost; only its disk remains' }] : []),
    ...(own?.length ? own : [{ role: view.roles[0] ?? noun, text: status }]),
    ...(waitsForDisk(world.saves, node) ? [{ role: 'disk', text: 'the node waits for a save' }] : []),
  ];
}

function clientText({ waiting: [oldest], waitingCount, done }: ClientView): string {
  const answered = `has had ${plural(done, 'answer')}`;
  if (oldest === undefined) return `idle; ${answered}`;
  const more = waitingCount > 1 ? ` and ${waitingCount - 1} more` : '';
  return `waits for ${nameOf(oldest.server)}: ${oldest.text}${more}; ${answered}`;
}
