import { describe, expect, it } from 'vitest';
import { valueMissedByRead } from '#protocols/log-service/stale-reads.ts';
import type { Operation, OperationResult } from '#protocols/log-service/operation.ts';

describe('stale-read detection', () => {
  const asked = (operation: Operation, result: OperationResult | null, seq: number, until: number | null) => ({
    operation,
    result,
    seq,
    untilSeq: until ?? undefined,
  });
  const put = (value: string, from: number, until: number | null) =>
    asked({ type: 'put', key: 'x', value }, until === null ? null : { type: 'done' }, from, until);
  const get = (value: string | null, from: number) =>
    asked({ type: 'get', key: 'x' }, { type: 'value', value }, from, from + 1);

  it('stale-read detection flags a read that no order of writes explains', () => {
    expect(valueMissedByRead(get('a', 30), [put('b', 10, 20), put('a', 1, 2)])).toBe('b');
    expect(valueMissedByRead(get(null, 30), [put('b', 10, 20)])).toBe('b');
  });

  it('stale-read detection accepts a read that some order of writes explains', () => {
    expect(valueMissedByRead(get('b', 30), [put('b', 10, 20), put('a', 1, 2)])).toBeNull();
    // The writes overlapped, so either may have come first.
    expect(valueMissedByRead(get('a', 30), [put('b', 10, 20), put('a', 1, 15)])).toBeNull();
    // A pending write may take effect at any time.
    expect(valueMissedByRead(get('a', 30), [put('b', 10, 20), put('a', 1, null)])).toBeNull();
    // The write of b had not finished when the read began.
    expect(valueMissedByRead(get('a', 15), [put('b', 10, 20), put('a', 1, 2)])).toBeNull();
    // The write of a is no longer in the history.
    expect(valueMissedByRead(get('a', 30), [put('b', 10, 20)])).toBeNull();
  });

  it('an earlier read proves a write, unless that read is the stale one', () => {
    expect(valueMissedByRead(get('a', 30), [get('b', 20), put('b', 10, null), put('a', 1, 2)])).toBe('b');
    expect(valueMissedByRead(get('b', 30), [get('a', 20), put('b', 10, 11), put('a', 1, 2)])).toBeNull();
  });

  it('stale-read detection counts the writes of committed transactions only', () => {
    const write = asked({ type: 'write', transaction: 7, key: 'x', value: 'b' }, { type: 'done' }, 5, 6);
    const commit = asked({ type: 'commit', transaction: 7 }, { type: 'done' }, 10, 20);
    expect(valueMissedByRead(get('a', 30), [commit, write, put('a', 1, 2)])).toBe('b');
    expect(valueMissedByRead(get('a', 30), [write, put('a', 1, 2)])).toBeNull();
  });
});
