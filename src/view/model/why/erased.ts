/** Servers whose votes do not count because their disks were erased. */
import type { World } from '#cluster/world/world.ts';
import { ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import { phrase } from '#protocols/kit/face/claim.ts';
import { type NodeId } from '#protocols/kit/protocol.ts';
import type { DiagramLog } from '#view/picture/diagram/trace.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { namesOf } from './reason.ts';
import { readCommand } from '#protocols/log-service/read-command.ts';

/** Whether a server had lost its disk before event `before`, and no membership change had readmitted it. */
export function isErased(trace: DiagramLog, world: World, node: NodeId, before: number): boolean {
  if (!protocolNamed(world.protocol).membership || world.engine < ENGINE_LOG_RULES) return false;
  const erasure = trace.erasures.findLast((one) => one.node === node && one.seq < before);
  if (erasure === undefined) return false;
  const readmits = (value: string): boolean => {
    const command = readCommand(value);
    const members = command.type === 'members' ? [...command.members, ...(command.old ?? [])] : [];
    return members.some((member) => member.node === node && member.diskId > 1);
  };
  return !trace.signs.some(
    ({ type, seq, text }) => type === 'voted' && seq > erasure.seq && seq < before && readmits(text),
  );
}

export const lostDisks = phrase('erased', ({ nodes }) =>
  nodes.length === 1
    ? `${namesOf(nodes)} lost its disk, so its vote cannot count until a leader readmits it`
    : `${namesOf(nodes)} lost their disks, so their votes cannot count until a leader readmits them`,
);
