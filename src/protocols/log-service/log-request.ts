import { integerField, mismatch, objectField, oneOfField } from '../kit/fields.ts';
import { actorNamed, nameOf, NODES_MAX, ProtocolError, type NodeId } from '../kit/protocol.ts';
import { describePrompt, type Prompt } from './hand/standing.ts';
import { checkOperation, operationRulesOf } from './database/database.ts';
import { describeOperation, readModes, type Operation, type ReadMode } from './operation.ts';

export type LogRequest<Config> =
  /** To a client: performs the user's operation, asking `server` first. */
  | { readonly type: 'operate'; readonly operation: Operation; readonly server?: NodeId; readonly reads?: ReadMode }
  /** To a server: proposes a membership change. */
  | { readonly type: 'change-members'; readonly add: readonly NodeId[]; readonly remove: readonly NodeId[] }
  | { readonly type: 'campaign' }
  | Prompt
  /** Sent to every node. The change is not saved: the cluster gives a restarted node the current configuration. */
  | { readonly type: 'configure'; readonly config: Config };

/**
 * Validates a request.
 * @param others the protocol's additional request types, for the error message
 * @throws ProtocolError naming the invalid field
 */
export function checkLogRequest<Config>(
  given: unknown,
  engine: number,
  config: (given: unknown) => Config,
  others: readonly string[] = [],
): LogRequest<Config> {
  const { type } = objectField('request', given, null);
  switch (type) {
    case 'operate': {
      const { operation, server, reads } = objectField('request', given, ['type', 'operation', 'server', 'reads']);
      return {
        type,
        operation: checkOperation(operation, 'request.operation', operationRulesOf(engine)),
        ...(server !== undefined && { server: serverField('request.server', server) }),
        ...(reads !== undefined && { reads: oneOfField('request.reads', reads, readModes) }),
      };
    }
    case 'change-members': {
      const { add, remove } = objectField('request', given, ['type', 'add', 'remove']);
      return { type, add: nodeList('request.add', add), remove: nodeList('request.remove', remove) };
    }
    case 'campaign':
      objectField('request', given, ['type']);
      return { type };
    case 'configure':
      return { type, config: config(objectField('request', given, ['type', 'config']).config) };
  }
  const names = ['operate', 'change-members', 'campaign', ...others].map((name) => JSON.stringify(name)).join(', ');
  throw new ProtocolError('request.type', mismatch(`${names} or "configure"`, type));
}

function nodeList(field: string, given: unknown): readonly NodeId[] {
  if (given === undefined) return [];
  if (!Array.isArray(given) || given.length > NODES_MAX) {
    throw new ProtocolError(field, mismatch(`a list of at most ${NODES_MAX} servers`, given, { takes: 'list' }));
  }
  const nodes = given.map((item: unknown, i) => serverField(`${field}.${i}`, item));
  return [...new Set(nodes)].sort((a, b) => a - b);
}

export function serverField(field: string, given: unknown): NodeId {
  const named = typeof given === 'string' ? actorNamed(given) : given;
  return integerField(field, named ?? given, 1, NODES_MAX, ' (a server)');
}

/** Returns `null` for `configure`, which each protocol describes itself. */
export function describeLogRequest(request: LogRequest<unknown>): string | null {
  switch (request.type) {
    case 'operate':
      return `request ${describeOperation(request.operation)}${request.server ? ` from ${nameOf(request.server)}` : ''}`;
    case 'change-members':
      return describeChange(request.add, request.remove, '');
    case 'campaign':
      return 'start an election';
    case 'prompt':
      return describePrompt(request);
    case 'configure':
      return null;
  }
}

/** @param s the verb ending: `s` for a statement, empty for an imperative */
export function describeChange(add: readonly NodeId[], remove: readonly NodeId[], s: 's' | ''): string {
  const parts = [];
  if (add.length > 0) parts.push(`add${s} ${add.map(nameOf).join(', ')}`);
  if (remove.length > 0) parts.push(`remove${s} ${remove.map(nameOf).join(', ')}`);
  return parts.join(' and ') || `change${s} no members`;
}
