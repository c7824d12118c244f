/** The disk format of log commands. The readers throw a ProtocolError that names a damaged record. */
import { damagedRecord, type Json } from '../kit/protocol.ts';
import { NO_OP, type LogCommand, type Member } from './command.ts';
import { checkOperation } from './database/database.ts';

export function commandJson(command: LogCommand): Json {
  switch (command.type) {
    case 'no-op':
      return command.name === undefined ? null : { name: command.name };
    case 'members':
      return command.old === undefined
        ? membersJson(command.members)
        : { members: membersJson(command.members), old: membersJson(command.old) };
    case 'operation': {
      const { client, session, sequence, operation } = command;
      return { client, session, sequence, operation: { ...operation } };
    }
  }
}

export function readCommand(key: string, json: Json | undefined): LogCommand {
  if (json === null) return NO_OP;
  if (Array.isArray(json)) return { type: 'members', members: readMembers(key, json) };
  const { client, session, sequence, operation, members, old, name } = fieldsOf(key, json);
  if (typeof name === 'string') return { type: 'no-op', name };
  if (members !== undefined) return { type: 'members', members: readMembers(key, members), old: readMembers(key, old) };
  return {
    type: 'operation',
    client: count(key, client),
    session: count(key, session),
    sequence: count(key, sequence),
    operation: checkOperation(operation, `stored.${key}.operation`),
  };
}

export function membersJson(members: readonly Member[]): Json {
  return members.map(({ node, diskId }) => [node, diskId]);
}

export function readMembers(key: string, json: Json | undefined): Member[] {
  return listOf(key, json).map((member) => {
    const [node, diskId] = listOf(key, member);
    return { node: count(key, node), diskId: count(key, diskId) };
  });
}

export function fieldsOf(key: string, json: Json | undefined): { readonly [key: string]: Json } {
  if (typeof json !== 'object' || json === null || Array.isArray(json)) throw damagedRecord(key);
  return json as { readonly [key: string]: Json };
}

export function listOf(key: string, json: Json | undefined): readonly Json[] {
  if (!Array.isArray(json)) throw damagedRecord(key);
  return json;
}

export function count(key: string, json: Json | undefined): number {
  if (!Number.isSafeInteger(json) || (json as number) < 0) throw damagedRecord(key);
  return json as number;
}
