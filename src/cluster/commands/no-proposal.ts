import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Command } from './commands.ts';

/** For a `propose` in a protocol that has none, names the command that writes its value; otherwise `null`. */
export function whyNoProposal({ propose, title }: AnyProtocol, command: Command): string | null {
  if (command.type !== 'propose' || propose !== null) return null;
  const value = /^[\w.-]+$/.test(command.value ?? '') ? command.value : 'VALUE';
  return `servers of ${title} take requests from clients; ask a client, with "type: request, node: c1, request: { type: operate, operation: put x = ${value} }"`;
}
