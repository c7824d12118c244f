// @module-tag slow
import { expect, it } from 'vitest';
import { readEvents } from '#cluster/events/event-log.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { mutantsOf, protocols } from '#protocols/kits.ts';
import { breadth } from '#test/support/breadth.ts';

function errorsIn(protocol: string, mutant: string | null, seed: number): string[] {
  const { header, until } = sampleFuzzRun({ protocol, mutant }, seed);
  const run = new InlineCluster(header);
  const mark = run.scheduler.log.mark();
  while (run.scheduler.log.seq < breadth(3000, Infinity) && run.runNextSlice(until));
  return [...readEvents(run.scheduler.log.since(mark)!)].flatMap((event) =>
    event.type === 'crash' && event.error !== '' ? [event.error] : [],
  );
}

it.each(protocols.map(({ name }) => name))('%s never fails one of its own assertions', (protocol) => {
  [null, ...mutantsOf(protocol).map(({ name }) => name)].forEach((mutant, seed) => {
    const broken = errorsIn(protocol, mutant, seed).filter((error) => error.includes('broken invariant'));
    expect(broken, `${mutant ?? 'unbroken'}, seed ${seed}`).toEqual([]);
  });
});
