/** A node as SVG, around the origin. The sizes follow the style sheets of StageNode.vue. */
import { isClient } from '#protocols/kit/protocol.ts';
import { widthBound } from '#view/picture/shapes.ts';
import type { NodeLook } from '../layout/look.ts';
import { plateRect, reachOf, type Side } from '../layout/plate.ts';
import type { NodeCard } from '../nodes/cards.ts';
import { figureOf, type Figure, type Tone } from '../nodes/figure.ts';
import { BOLD, CENTRED, element, line, translated, span, type Attributes } from './markup.ts';

const CROWN = 'M-5 4L-6 -3L-2.5 0L0 -5L2.5 0L6 -3L5 4Z';
const BADGE_TYPE = 10.5;
const INKS: Record<Exclude<Tone, 'proposal' | 'held'>, string> = {
  strong: '--text',
  quiet: '--text-2',
  danger: '--danger',
  warn: '--warn',
  chosen: '--chosen-text',
};
const PLAIN = { fill: '--surface', stroke: '--line-strong' };

/** Draws a node as SVG fragments that change independently of each other, in painting order. */
export function drawNode(card: NodeCard, look: NodeLook, side: Side): string[] {
  const figure = figureOf(card, look, true);
  const radius = reachOf(card.node, look.radius);
  return [
    drawDisc(card, figure, radius),
    drawRing(card, radius),
    drawPlate(card, figure, look, side),
    drawBadges(card, figure, radius, side),
    figure.tag === null ? '' : translated(0, radius + 3, badge(figure.tag.text, inkOf(card, figure.tag.tone))),
  ];
}

function inkOf({ proposalInk, heldInk }: NodeCard, tone: Tone): string {
  return tone === 'proposal' ? proposalInk || INKS.strong : tone === 'held' ? heldInk : INKS[tone];
}

function drawDisc(
  { node, up, starting, calm, frozen, memberStatus }: NodeCard,
  { name, nameSize, rank }: Figure,
  radius: number,
): string {
  const down = !up && !starting;
  const colour = down || calm || memberStatus === 'removed' ? '--text-3' : `--node-${node}`;
  const hollow = down || isClient(node) || (memberStatus !== '' && memberStatus !== 'leaving');
  const type = { ...BOLD, ...CENTRED, fill: frozen ? '--text' : hollow ? colour : '--on-node' };
  return element(
    'g',
    { 'data-node': node, class: down ? 'down' : undefined },
    element('rect', {
      x: -radius,
      y: -radius,
      width: 2 * radius,
      height: 2 * radius,
      rx: isClient(node) ? 0.6 * radius : radius,
      fill: frozen ? '--frost-soft' : hollow ? '--island' : colour,
      stroke: frozen ? '--frost' : memberStatus === 'leaving' ? '--warn' : colour,
      'stroke-width': 1.75,
      'stroke-dasharray': down || (memberStatus !== '' && memberStatus !== 'non-voting') ? '5 4' : undefined,
    }),
    line(0, rank === null ? 0 : -0.6 * rank.size, nameSize, type, span(name)),
    rank === null ? '' : line(0, 0.6 * nameSize, rank.size, { ...type, 'font-weight': 400 }, span(rank.text)),
  );
}

function drawRing({ decider, rival }: NodeCard, radius: number): string {
  const stroke = rival !== '' ? '--danger' : decider ? '--chosen' : null;
  return stroke === null ? '' : element('circle', { r: radius + 4.5, fill: 'none', stroke, 'stroke-width': 3 });
}

function drawPlate(card: NodeCard, { lines }: Figure, look: NodeLook, side: Side): string {
  const plate = plateRect(look, { node: card.node, x: 0, y: 0, side });
  if (plate === null || lines.length === 0) return '';
  const height = lines.length * look.lineHeight;
  const top = side === 'below' ? plate.top : side === 'above' ? plate.bottom - height : -height / 2;
  const [x, anchor] = side === 'left' ? [plate.right, 'end'] : side === 'right' ? [plate.left, 'start'] : [0, 'middle'];
  const halo = { stroke: '--island', 'stroke-width': 3, 'stroke-linejoin': 'round', 'paint-order': 'stroke' };
  const texts = lines.map(({ text, tone }, i) =>
    line(
      x,
      top + (i + 0.5) * look.lineHeight,
      look.fontSize,
      { fill: inkOf(card, tone), ...(tone !== 'quiet' && BOLD) },
      span(text),
    ),
  );
  return element('g', { 'text-anchor': anchor, ...halo }, ...texts);
}

function drawBadges(card: NodeCard, { faults, alias, hasCrown }: Figure, radius: number, side: Side): string {
  const corner = radius * Math.SQRT1_2 + 4;
  const badges = faults.map(({ state = '', text, unsafe }, i) => {
    const ink = unsafe ? '--danger' : state === 'frozen' ? '--frost' : '--warn';
    const x = (radius - 9 + badgeWidth(state + text) / 2) * (side === 'left' ? 1 : -1);
    return translated(x, 18 * i, badge(state + text, ink, { fill: `${ink}-soft`, stroke: ink, rx: 4 }));
  });
  if (alias !== '') {
    const ink = `--node-${card.node}`;
    badges.push(
      translated(0.6 * radius - 6 + badgeWidth(alias) / 2, 0.6 * radius + 12, badge(alias, ink, { stroke: ink })),
    );
  }
  if (card.restarts > 0)
    badges.push(
      translated(
        radius + 7 - badgeWidth(`↻${card.restarts}`) / 2,
        -0.6 * radius - 11,
        badge(`↻${card.restarts}`, card.diskText ? '--warn' : '--text-2'),
      ),
    );
  if (hasCrown) {
    const [ink, look] = card.outdated
      ? ['--text-3', { class: 'deposed', stroke: '--text-3', 'stroke-dasharray': '3 2' }]
      : ['--on-node', { class: 'leader', fill: '--text', stroke: '--island' }];
    const crown = element('path', { d: CROWN, fill: ink });
    badges.push(translated(-corner, -corner, element('circle', { r: 11, ...PLAIN, ...look }), crown));
  }
  return badges.join('');
}

function badge(text: string, ink: string, look: Attributes = {}): string {
  const width = badgeWidth(text);
  return [
    element('rect', { x: -width / 2, y: -9, width, height: 18, rx: 9, ...PLAIN, ...look }),
    line(0, 0, BADGE_TYPE, { ...BOLD, ...CENTRED, fill: ink }, span(text)),
  ].join('');
}

function badgeWidth(text: string): number {
  return text === '' ? 8 : widthBound(text, BADGE_TYPE, true) + 11;
}
