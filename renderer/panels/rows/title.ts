import type { AnyProtocol } from '../../../src/kit/protocol.ts';
import { faceOf } from '../../../src/protocols/kits.ts';

/** The label of the rows' tab. */
export function rowsTitle(protocol: Pick<AnyProtocol, 'name' | 'leaders'>): string {
  return protocol.leaders ? 'Logs' : faceOf(protocol).table.title;
}
