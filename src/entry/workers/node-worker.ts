import { protocolOf } from '#protocols/kits.ts';
import type { NodeWorkerData } from '#cluster/threads/messages.ts';
import { serveNode } from '#cluster/threads/node-server.ts';
import { withThreadData } from '#cluster/threads/spares.ts';

withThreadData((data: NodeWorkerData) => serveNode(data, protocolOf));
