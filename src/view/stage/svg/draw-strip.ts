/** The strip of decisions as SVG. The sizes follow StageStrip.vue. */
import { solidOf } from '#view/picture/value-palette.ts';
import type { FittedStrip } from '../strip.ts';
import { BOLD, CENTRED, element, line, span } from './markup.ts';

const HEIGHT = 22;

/** Draws the strip from the origin to the right, centred on its height. */
export function drawStrip({ heading, chips }: FittedStrip, size: number): string {
  const drawn = chips.map(({ slot, kind, text, ink, x, width }) => {
    const solid = {
      value: solidOf(ink),
      repeat: { fill: '--island', text: '--text-2' },
      conflict: { fill: '--danger-soft', text: ink },
    }[kind];
    const look = { fill: solid.fill, stroke: ink, 'stroke-dasharray': kind === 'repeat' ? '3 2' : undefined };
    return element(
      'g',
      { 'data-decision': slot },
      element('rect', { x, y: -HEIGHT / 2, width, height: HEIGHT, rx: 5, ...look }),
      line(x + width / 2, 0, size, { ...CENTRED, fill: solid.text }, span(String(slot)), span(text, BOLD)),
    );
  });
  return [line(0, 0, size, BOLD, span(heading)), ...drawn].join('');
}
