/** What the log and the story say of a restarted server's disk is true by a count from the exported events. */
import { describe, expect, it } from 'vitest';
import { protocols } from '#protocols/kits.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { slowUnless } from '#test/support/tiers.ts';
import { wholeStory } from '#test/support/view/whole-story.ts';
import { periodsIn, type Timed } from '#test/unit/cluster/results/periods.ts';

const fault = (lies: string) => ({ type: 'fault', node: 2, fault: 'lying-disk', settings: { lies } });

/** The commands before n2's crash, and the disk that it restarts with. */
const PASTS: readonly ((at: number) => [Timed[], string])[] = [
  () => [[[0, fault('yes')]], 'kept'],
  (at) => [[[at, fault('yes')]], 'kept'],
  (at) => [[[0, fault('yes')], [at, fault('no')]], 'kept'],
  () => [[], 'erased'],
  (at) => [[[at, fault('yes')]], 'last-lost'],
]; // prettier-ignore

describe.each(protocols)('$name', (protocol) => {
  it(
    'a restart is intact only if it lost no save, and a server without a vote is told',
    slowUnless(protocol.name === 'raft'),
    () => {
      const seen = new Set<string>();
      for (let seed = 0; seed < breadth(PASTS.length, 100); seed++) {
        const [before, disk] = PASTS[seed % PASTS.length]!(nextInteger(createRandom(seed), 1, 4));
        const proposals = protocol.leaders ? [] : [1, 5].map((at): Timed => [at, { type: 'propose', node: 1 }]);
        const restart: Timed[] = [
          [11, { type: 'crash', node: 2 }],
          [12, { type: 'restart', node: 2, disk }],
        ];
        const fields = { protocol: protocol.name, nodes: 3, seed, until: '12.1 s' };
        const { periods, events } = periodsIn([...before, ...proposals, ...restart], fields);
        const own = events.filter(({ node }) => node === 2);
        const start = own.findLast(({ type }) => type === 'start');
        let [lies, lost] = [false, 0];
        for (const { type, settings, records } of own.filter(({ seq }) => seq < start.seq))
          if (type === 'fault') lies = settings.lies === 'yes';
          else if (type === 'save') lost = lies ? lost + Math.sign(records.length) : 0;
        // The server's own view: the first thing that it saves on an empty disk is that it has no vote.
        const saved = own.find(({ type, seq }) => type === 'save' && seq > start.seq)?.records ?? [];
        const isNew = saved.some((record) => protocol.describeSaved(record).includes('its disk is new'));

        const story = wholeStory(periods.at(-1)!, protocol, true).join(' ');
        const where = `seed ${seed}: ${start.text}. ${story}`;
        expect(start.text.includes('intact'), where).toBe(disk === 'kept' && lost === 0);
        if (disk === 'kept' && lost > 0) expect(start.text, where).toContain(`without ${lost} save`);
        expect(story.includes('n2 came back empty, and so without a vote'), where).toBe(isNew);
        expect(Number(/n2 came back without (\d+) save/.exec(story)?.[1] ?? 0), where).toBe(isNew ? 0 : lost);
        seen.add(isNew ? 'empty' : lost > 0 ? 'lost' : 'intact');
      }
      expect([...seen].sort()).toEqual([...(protocol.membership ? ['empty'] : []), 'intact', 'lost']);
    },
  );
});
