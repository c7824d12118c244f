import { messageOf, type AnyProtocol, type NodeSetup, type Saved } from '#protocols/kit/protocol.ts';
import { withReleasedWording } from '#util/released-wording.ts';

export function errorText(error: unknown, { engine }: NodeSetup<unknown>): string {
  const text = messageOf(error, engine);
  return error instanceof Error && error.name !== '' ? `${error.name}: ${text}` : text;
}

export function unsavedText(protocol: AnyProtocol, records: readonly Saved[]): string {
  return `${records.map((record) => withReleasedWording(() => protocol.describeSaved(record))).join('; ')} could not be saved`;
}
