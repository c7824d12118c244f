import { protocolOf } from '#protocols/kits.ts';
import type { NodeWorkerData } from './messages.ts';
import { serveNode } from './node-server.ts';
import { withThreadData } from './spares.ts';

withThreadData((data: NodeWorkerData) => serveNode(data, protocolOf));
