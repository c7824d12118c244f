/** Reads the text that events store for a log's command. It is the inverse of `textOf` in command.ts. */
import { actorNamed } from '../kit/actors.ts';
import type { Face } from '../kit/face/face.ts';
import { blankOf, count, optional, QUOTED, stored } from '../kit/sentences/template.ts';
import { NO_OP, operationIn, plainCommand, sortOf, wordOf, type LogCommand, type Member } from './command.ts';
import type { Operation } from './operation.ts';

const word = blankOf<string>(String.raw`${QUOTED}|[^\s":]+`, wordOf, (text) =>
  text.startsWith('"') ? JSON.parse(text) : text,
);
const [KEY, VALUE, TRANSACTION] = [word('key'), word('value'), count('transaction')];

const operations = Object.entries({
  begin: stored`begin`,
  write: stored`write ${KEY} = ${VALUE} in #${TRANSACTION}`,
  commit: stored`commit #${TRANSACTION}`,
  abort: stored`abort #${TRANSACTION}`,
  get: stored`get ${KEY}`,
  put: stored`put ${KEY} = ${VALUE}`,
  cas: stored`cas ${KEY}: ${optional('', word('expected'), 'nothing')} → ${VALUE}`,
} satisfies Record<Operation['type'], unknown>);

function readMembers(text: string): Member[] {
  return [...text.matchAll(/n(\d+)(?:@(\d+))?/g)].map(([, node, diskId = 1]) => ({
    node: Number(node),
    diskId: Number(diskId),
  }));
}

/** A text of no other form is the name of a command in a scenario's given state. */
export function readCommand(value: string): LogCommand {
  const sort = sortOf(value);
  if (sort === 'no-op') return NO_OP;
  if (sort === 'members') {
    const [members = [], old] = value.split(' and ').map(readMembers);
    return { type: 'members', members, ...(old && { old }) };
  }
  const request = operationIn(value);
  const [name = '', session] = request?.session.split('.') ?? [];
  const client = actorNamed(name);
  if (request !== null && client !== null)
    for (const [type, form] of operations) {
      const args = form.read(request.text);
      if (args === null) continue;
      const operation = { type, ...args } as Operation;
      return { type: 'operation', client, session: Number(session), sequence: request.sequence, operation };
    }
  return { type: 'no-op', name: value };
}

/** Words the text that an event stores for a command. */
export const commandOfClient = (value: string): string => plainCommand(readCommand(value));

/** Like `readCommand`, but returns `null` if the protocol's values are the user's own text, whatever they look like. */
export function commandIn(
  { readableValue, isOpaque }: Pick<Face, 'readableValue' | 'isOpaque'>,
  value: string,
): LogCommand | null {
  return readableValue === undefined || isOpaque ? null : readCommand(value);
}
