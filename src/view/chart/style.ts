import { FONT } from '../picture/svg.ts';

export interface ChartFrame {
  readonly ink: (token: string) => string;
  readonly width: number;
  /** Height reserved for a title above the chart and for notes below it, px. */
  readonly top: number;
  readonly bottom: number;
}

/** Ordered so that neighbours differ in both themes. Red comes last, since it marks a violation. */
export const COLOURS = [1, 3, 9, 5, 2, 11, 7, 8, 4, 10, 12, 6].map((hue) => `--hue-${hue}`);
export const SYMBOLS = ['circle', 'rect', 'diamond', 'roundRect'];

export const textStyle = ({ ink }: ChartFrame) => ({ fontFamily: `Inter Variable, ${FONT}`, color: ink('--text-2') });

export function axisStyle(name: string, { ink }: ChartFrame) {
  return {
    name,
    nameLocation: 'middle',
    nameGap: 32,
    nameTextStyle: { color: ink('--text'), fontWeight: 600 },
    axisLine: { onZero: false, lineStyle: { color: ink('--line-strong') } },
    axisTick: { show: false },
    axisLabel: { color: ink('--text-2'), hideOverlap: true },
    splitLine: { lineStyle: { color: ink('--line') } },
  } as const;
}
