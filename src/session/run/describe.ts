import { sentence } from '#view/text/log.ts';
import type { DescribeEvent } from '#cluster/replayer/replayer-client.ts';
import { protocolNamed } from '#protocols/kits.ts';

export const describeEvent: DescribeEvent = ({ event, packet }, header) =>
  sentence(protocolNamed(header.protocol), { event, packet, group: 'notes', nodes: [] });
