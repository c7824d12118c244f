/** The law *Past*: whatever the window says at a past place equals what it says when the run ends there. */
import { afterEach, describe, expect, it } from 'vitest';
import { exportFormats } from '#view/exports/names.ts';
import { protocols } from '#protocols/kits.ts';
import { createRandom, nextItem } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { slowUnless } from '#test/support/tiers.ts';
import { MODES, sampleRun } from '#test/support/random/sampled-run.ts';
import { begin, outlook, said } from '../support/laws.ts';
import { clear, flushThrottled, scene, settled } from '../support/mounting.ts';

afterEach(clear);

describe.each(protocols.map(({ name }) => name))('%s', (protocol) => {
  for (const mode of MODES)
    for (let seed = 1; seed <= breadth(1, 3); seed++)
      it(
        `${mode}, a past place says what the run says when it ends there (seed ${seed})`,
        slowUnless(protocol === 'paxos' && mode === 'By hand'),
        async () => {
          const random = createRandom(seed);
          const { header, until, places } = sampleRun(random, protocol, mode);
          expect(places).not.toEqual([]);
          const on = await scene();
          for (const seq of places) {
            const format = nextItem(random, exportFormats);
            await begin(on, header, until);
            const script = header.script!.slice(
              0,
              on.bridge.cluster.run().journal.filter((one) => one.seq < seq).length,
            );
            on.timeline.seek(seq);
            await flushThrottled();
            expect(on.run.past?.seq).toBe(seq);
            const past = await said(on, format);
            // A script's later steps are taken away. Its timed commands stay, since every future must obey them.
            await begin(on, mode === 'timed' ? header : { ...header, script }, until, seq);
            expect(past).toEqual(await said(on, format));
          }
          // Even within a step, no answer may cite the deciding vote before the window shows it.
          await begin(on, header, until);
          for (const { seq, slot } of [...on.run.world!.chosen.values()].slice(0, 1)) {
            for (const place of [seq, seq + 1]) {
              on.timeline.seek(place);
              await settled();
              expect((await outlook(on, slot)).answer!.outcomes.some(({ id }) => id === null)).toBe(place > seq);
            }
          }
        },
      );
});
