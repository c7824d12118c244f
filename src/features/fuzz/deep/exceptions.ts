/**
 * Reports exceptions in nodes. They only cause a crash, which the cluster tolerates, so they would otherwise go
 * unnoticed.
 */
import type { EventLog } from '#cluster/events/event-log.ts';
import { eventTypes } from '#cluster/events/events.ts';
import { readEvent } from '#cluster/events/packed-events.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { Reader } from '#util/codec.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { NO_EXCEPTION } from '../checks.ts';
import { isDiskFull } from '#cluster/events/crash-text.ts';

const CRASH = eventTypes.indexOf('crash');

export function watchExceptions(log: EventLog, report: (violation: Violation) => void, verb = 'threw'): void {
  log.addReader({
    take(bytes, from, to) {
      if (bytes[from] !== CRASH) return;
      const event = readEvent(new Reader(bytes, from, to), log.seq - 1, 0);
      if (event.type !== 'crash' || event.error === '' || isDiskFull(event.error)) return;
      report({
        check: NO_EXCEPTION,
        slot: 0,
        text: `${nameOf(event.node)} ${verb} ${event.exception?.error ?? event.error}`,
        events: [event.seq],
      });
    },
  });
}
