import type { World } from '../../../engine/cluster/world/world.ts';
import { faceIn } from '../../model/cluster.ts';
import { windowOf } from '../../model/server-rows.ts';
import { line, span } from '../svg/markup.ts';
import { hasLog } from './cells.ts';

export const LEGEND_HEIGHT = 24;

type Item = readonly [sign: string, meaning: string];

/** Explains the signs of the rows, most important first. */
export function rowsLegend(world: World): Item[] {
  const { words, entries, isOpaque, outcome } = faceIn(world);
  const isLog = hasLog(world);
  const unknown = `The server does not ${isOpaque ? 'report' : 'know'} that it is ${words.chosen}.`;
  const items: (Item | false)[] = [
    words.rank !== '' && [
      'Number',
      `The ${words.rank} of the ${entries || isOpaque ? 'entry' : 'server’s own vote'}, in its ${isLog ? 'leader' : words.proposer}’s colour.`,
    ],
    ['Dashed', isLog || words.rank === '' ? unknown : 'A promise without a vote.'],
    outcome !== undefined
      ? ['Heading', 'Teal is committed, amber is aborted. A grey fold may hold both.']
      : [
          'Teal heading',
          isOpaque ? `A server reported it as ${words.chosen}.` : `It is ${words.chosen}, known or not.`,
        ],
    ['Shaded row', `The server’s island has no ${isOpaque ? 'majority' : 'quorum'}.`],
    ['1…8', 'Folded columns. Click to see them.'],
    entries !== undefined && ['Corner', entries.replacedMeaning],
    entries !== undefined && ['● Match index', 'The selected leader knows that this log matches its own up to here.'],
    [...world.nodes.values()].some(({ view }) => view?.replica?.followers?.[0]?.next !== undefined) && [
      '▲ Next index',
      'The next entry that the selected leader will send to this server.',
    ],
    windowOf(world) > 0 && ['Dotted line', 'The selected leader can have commands in flight here.'],
  ];
  return items.filter((item) => item !== false);
}

/** The legend in one line, for exported pictures. */
export function drawLegendLine(world: World, top: number): string {
  const items = rowsLegend(world).map((item) => span(item.join(': ')));
  const marks = faceIn(world).entries === undefined ? '' : '● match index, ▲ next index';
  return line(24, top + LEGEND_HEIGHT / 2, 11, { fill: '--text-2' }, ...items.slice(0, 2), marks);
}
