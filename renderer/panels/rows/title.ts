import { faceOf, type AnyProtocol } from '../../../src/contract/index.ts';

/** The label of the rows' tab. */
export function rowsTitle(protocol: Pick<AnyProtocol, 'name' | 'leaders'>): string {
  return protocol.leaders ? 'Logs' : faceOf(protocol).table.title;
}
