import { expect, it } from 'vitest';
import { incidentLines } from '#cluster/checks/incident/incident.ts';
import { noServiceIn } from '#cluster/checks/incident/no-service.ts';
import { wrongReplyIn } from '#cluster/checks/incident/wrong-reply.ts';
import { checkHistory } from '#cluster/checks/linearizability/check.ts';
import { clientViewOf } from '#features/fuzz/program/explain.ts';
import { primaryCopy, programRun } from '#test/support/programs/memory-programs.ts';

function incidentOf({ events, cluster }: ReturnType<typeof programRun>) {
  const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
  const { history, trail } = clientViewOf({ events, end });
  const verdict = checkHistory(history);
  return verdict.type === 'violation'
    ? wrongReplyIn(history.calls, verdict.failure, trail)
    : noServiceIn(history.calls, trail, end);
}

/** c1 sends one operation a second, and the given server sends the given reply. Times are cut to whole seconds. */
function explain(...steps: [operation: string, server: number, reply: object][]): string[] {
  const run = programRun(
    'lock-step',
    (io) => (message) => io.reply(message, steps[Math.floor(message.now! / 1000)]![2]),
    { config: { load: { sessions: 0 } } },
  );
  for (const [operation, server] of steps) {
    run.cluster.command({ type: 'request', node: 16, request: { type: 'operate', operation, server } });
    run.play(1);
  }
  return incidentLines(incidentOf(run)!).map((line) => line.replace(/\.\d{3} s/, ' s'));
}

const written = { type: 'write_ok' };
const read = (value: number) => ({ type: 'read_ok', value });

it('a stale read is told with both writes, and later wrong replies are left out', () => {
  expect(
    explain(
      ['put 1 = 1', 1, written],
      ['put 1 = 4', 2, written],
      ['put 2 = 5', 2, written],
      ['get 1', 3, read(1)],
      ['get 2', 1, read(9)],
    ),
  ).toEqual([
    'n3 gave c1 a wrong reply: key 1 is 1.',
    'c1’s write of 1 to key 1 was confirmed by n1 at 0 s.',
    'c1’s write of 4 to key 1 was confirmed by n2 at 1 s.',
    'At 3 s n3 answered c1’s read of key 1: key 1 is 1.',
  ]);
});

it('a read of a refused write is told with the refusal', () => {
  expect(explain(['put 1 = 4', 2, { type: 'error', code: 11 }], ['get 1', 3, read(4)])[1]).toBe(
    'c1’s write of 4 to key 1 was refused by n2 at 0 s: error 11.',
  );
});

it('a forwarded request is attributed to the server that replied', () => {
  const run = programRun('wall-clock', primaryCopy());
  run.play(3);
  run.cluster.command({ type: 'crash', node: 1, point: 'now' });
  run.play(7);
  // Silence during a fault is no incident.
  expect(incidentOf(run)).toBeNull();
  run.cluster.command({ type: 'restart', node: 1, disk: 'kept' });
  run.play(3);
  const incident = incidentOf(run)!;
  expect(incident.servers).toEqual([1]);
  expect(incidentLines(incident)).toContain('n1 restarted at 10.000 s.');
});
