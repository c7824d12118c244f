import type { World } from '#cluster/world/world.ts';
import { pluralOf } from '#util/plural.ts';
import { hasLogSteps } from '../../model/by-hand/acting-server.ts';
import { widthBound } from '#view/picture/shapes.ts';
import { faceIn } from '../../model/cluster.ts';
import { windowOf } from '../../model/server-rows.ts';
import { quorumsOf } from '../../model/voters.ts';
import { line, span } from '../svg/markup.ts';
import { hasLog } from './cells.ts';

export const LEGEND_HEIGHT = 24;

type Item = readonly [sign: string, meaning: string];

/** Explains the signs of the rows, most important first. @param click the verb for the pointer in use */
export function rowsLegend(world: World, click = 'Click'): Item[] {
  const { words, entries, isOpaque, outcome, phases } = faceIn(world);
  const isLog = hasLog(world);
  const unknown = `The server does not ${isOpaque ? 'report' : 'know'} that it is ${words.chosen}.`;
  const attempts: Item[] =
    phases === undefined
      ? []
      : [
          [
            'Dashed or a dot',
            'A promise, in the colour of the vote that it reports, if any. It is faint if it did not arrive in time.',
          ],
          [
            'Outline or a ring',
            isLog ? 'A vote.' : 'A vote, in its value’s colour. Filled, or a tick: the server has learned the value.',
          ],
          ['Arrow', `From a vote to the promise that reported it, and so forced the value of a later ${words.rank}.`],
          [
            '× and –',
            `Beside dots and rings, a lost request and a refused one. ${click} the ${words.rank} to see it in words.`,
          ],
          ['+5', `Five folded ${pluralOf(words.rank)}. ${click} to see them.`],
        ];
  const byHand: Item[] = [
    ['Bar before a name', 'Ask and Copy act for this leader or candidate.'],
    [
      'Frame',
      `The shown step has written the entry. Red: overwritten or removed. Grey: now known to be ${words.chosen}.`,
    ],
    ['Small arrow', `The leader’s log differs here. ${click} to copy it.`],
    ['Small tick', `The leader does not know of this copy. ${click} to confirm it.`],
  ];
  const items: (Item | false)[] = [
    ...(isLog ? [] : attempts),
    words.rank !== '' &&
      (isLog || phases === undefined) && [
        'Number',
        `The ${words.rank} of the ${entries || isOpaque ? 'entry' : 'server’s own vote'}${isLog ? `. Each ${words.rank} has its colour` : ''}.`,
      ],
    (isLog || phases === undefined) && ['Outline', unknown],
    outcome !== undefined
      ? ['Heading', 'Blue with a tick is committed, orange is aborted. A grey fold may hold both.']
      : [
          'Heading with a tick',
          isOpaque && !world.attempts?.slots.size
            ? `A server reported it as ${words.chosen}.`
            : `It is ${words.chosen}, known or not.`,
        ],
    ...(hasLogSteps(world) ? byHand : []),
    [
      'Shaded row',
      `The server’s island has no ${isOpaque && quorumsOf(world).type === 'majority' ? 'majority' : 'quorum'}.`,
    ],
    isLog && [
      'Underline',
      `The ${words.rank}’s colour, under a value that ${phases === undefined ? '' : 'has a rival or '}names its own.`,
    ],
    isLog && !isOpaque && ['Repeat of 5', 'A client’s retry entered the log again. It has no effect.'],
    ['Dashed line', 'The rows above and below it are on different islands.'],
    ['1…8', `Folded columns. ${click} to see them.`],
    isLog && phases !== undefined && ['A column', `${click} it to see its ${pluralOf(words.rank)}.`],
    ...(isLog ? attempts : []),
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
export function drawLegendLine(world: World, top: number, width: number): string {
  const items = rowsLegend(world).map((item) => item.join(': '));
  const marks = faceIn(world).entries === undefined ? '' : '● match index, ▲ next index';
  const text = [...items.slice(0, 2), marks].join(' ').trim();
  const size = Math.max(8, Math.min(11, (width - 48) / widthBound(text, 1)));
  return line(24, top + LEGEND_HEIGHT / 2, size, { fill: '--text-2' }, span(text));
}
