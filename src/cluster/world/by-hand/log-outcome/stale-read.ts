import { describeResult } from '#protocols/log-service/operation.ts';
import { valueMissedByRead, type PlacedOperation } from '#protocols/log-service/stale-reads.ts';
import type { OperationWorld, World } from '../../world-types.ts';

/** Says in its step that a read is stale; otherwise `null`. @param result the answer to `asked`, as JSON */
export function staleReadSentence(world: World, asked: OperationWorld, result: string): string | null {
  const read = parsed({ ...asked, result });
  if (read.operation.type !== 'get') return null;
  const value = valueMissedByRead(read, [...world.operations.values()].map(parsed).reverse());
  if (value === null) return null;
  return `That read is stale, and not linearizable: ${describeResult({ type: 'value', value })} was written before it began.`;
}

function parsed({ seq, untilSeq, operation, result }: OperationWorld): PlacedOperation {
  return { seq, untilSeq, operation: JSON.parse(operation), result: JSON.parse(result ?? 'null') };
}
