import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';

/** The label of the rows' tab. */
export function rowsTitle(protocol: Pick<AnyProtocol, 'name' | 'leaders'>): string {
  return protocol.leaders ? 'Logs' : faceOf(protocol).table.title;
}
