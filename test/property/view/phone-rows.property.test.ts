/** On a phone, the rows show every vote that a question needs, and every mark that a lesson names. */
import { describe, expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import type { World } from '#cluster/world/world.ts';
import type { RunPosition } from '#features/teaching/lesson/position.ts';
import type { RehearsedStep } from '#features/teaching/lesson/rehearsal.ts';
import { preparePractice } from '#features/teaching/practice/prepare.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { faceIn } from '#view/model/cluster.ts';
import { hasWords } from '#view/stage/rows/attempts/block.ts';
import { drawRows } from '#view/stage/rows/draw-rows.ts';
import { rowsTable, type RowsTable } from '#view/stage/rows/table.ts';
import { breadth } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';
import { replayed } from '#test/support/traced.ts';
import { stepsOf } from '../../unit/features/teaching/lesson/learner.ts';

/** The table's box on screens of 360 × 640 and 390 × 664, and on a laptop. */
const PHONES = [
  { width: 360, height: 205 },
  { width: 390, height: 215 },
];
const SIZES = [...PHONES, { width: 1010, height: 200 }];

function worldAt({ run, end }: RunPosition): World {
  const cluster = new InlineCluster(run.header, { observe: true });
  finish(replayTo(cluster, run.journal, end));
  return replayed(run.header, cluster).world;
}

const piecesOf = (table: RowsTable): string[] =>
  Object.values(drawRows(table)).flatMap((layers) => layers.flatMap(([, , draw]) => draw()));
const textOf = (markup: string): string => markup.replace(/<[^>]*>/g, '');

/** Returns the servers' votes that are not in sight in words, with their rank and value. */
function hiddenVotes({ before, point }: RehearsedStep): string[] {
  const world = worldAt(before);
  const face = faceIn(world);
  const selected = Number(/slot (\d+)/.exec(point.join())?.[1]) || null;
  return SIZES.flatMap((size) => {
    const table = rowsTable(world, { ...size, selected, withholds: true, unfolds: true });
    const pieces = piecesOf(table);
    const drawn = (mark: string): string => textOf(pieces.filter((piece) => piece.includes(mark)).join());
    if (table.width > size.width || (table.isNarrow && table.height > size.height)) return `all at ${size.width}`;
    return table.rows.flatMap(({ node, slots }) =>
      [...slots.values()].flatMap((view) => {
        const vote = face.held(view);
        if (vote === null || view.chosen !== null) return [];
        const rank = face.rank(vote.rank!).text;
        const own = drawn(`data-log-cell="${node}:${view.slot}"`);
        const isInBallot = drawn(`data-attempt-cell="${view.slot}:${rank}:2:${node}"`).includes(vote.value);
        return isInBallot || (own.includes(vote.value) && own.includes(rank))
          ? []
          : `${vote.value} in ${rank} of n${node} at ${size.width}`;
      }),
    );
  });
}

describe.each(['paxos', 'multipaxos', 'raft'])('practice for %s', (protocol) => {
  it.each(Array.from({ length: breadth(2, 30) }, (_, i) => 7 + i))('seed %i shows every vote', SLOW, (seed) => {
    const { steps } = finish(preparePractice({ protocol, seed, questions: 10 }));
    expect(steps.flatMap(hiddenVotes)).toEqual([]);
  });
});

describe.each(Object.entries(lessonTexts).filter(([, text]) => /^protocol: paxos$/m.test(text)))('%s', (_, text) => {
  it('every question shows every vote, and the table has the marks that an explanation names', SLOW, () => {
    const steps = stepsOf(text);
    expect(steps.filter(({ kind }) => kind === 'predict').flatMap(hiddenVotes)).toEqual([]);
    for (const { explain, after } of steps) {
      const world = worldAt(after);
      for (const size of PHONES) {
        const table = rowsTable(world, size);
        const markup = piecesOf(table).join(' ');
        if (/\bthe arrow\b/.test(explain)) expect(markup, explain).toContain('data-thread');
        if (/\bheading\b/.test(explain)) expect(table.unfolded[0]!.columns.some(hasWords), explain).toBe(true);
        for (const [, quoted, marked] of explain.matchAll(/table (?:says “(.*?)”|marks [^.]* as (\w+))/g))
          expect(textOf(markup), explain).toContain(quoted ?? marked);
      }
    }
  });
});
