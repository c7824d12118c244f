/** Hints for actions that users expect to be types of commands. */
const HEAL =
  'To end a partition, put all servers in one group, such as "type: partition, groups: [[n1, n2, n3]]". "type: mend" restores cut links';
const ISOLATE = 'To cut a server off, give it a group of its own, such as "type: partition, groups: [[n1], [n2, n3]]"';

const hints = new Map<unknown, string>([
  ['heal', HEAL],
  ['reconnect', HEAL],
  ['cut-off', ISOLATE],
  ['isolate', ISOLATE],
  ...['deliver', 'drop', 'duplicate'].map(
    (action) => [action, `Write "type: packet, action: ${action}", with the number of the "packet"`] as const,
  ),
]);

/** Returns a sentence to append to the error about the value at `path`, or '' if there is none. */
export function commandHint(path: readonly PropertyKey[], value: unknown): string {
  return path.at(-3) === 'commands' && path.at(-1) === 'type' && hints.has(value) ? `. ${hints.get(value)}` : '';
}
