import { columnsOf, graphemesOf } from '#util/graphemes.ts';
import { visibleText } from '#util/printable.ts';

/** A drawing primitive for both canvas and SVG. Lengths are in px; colours are design tokens such as `--text`. */
export type Shape =
  | {
      readonly type: 'rect';
      readonly x: number;
      readonly y: number;
      readonly width: number;
      readonly height: number;
      readonly radius?: number;
      readonly fill?: string;
      readonly stroke?: string;
      readonly strokeWidth?: number;
      /** @default 1 */
      readonly opacity?: number;
      /**
       * The length of each dash and gap.
       * @default a solid line
       */
      readonly dash?: number;
    }
  | {
      readonly type: 'line';
      readonly points: readonly (readonly [x: number, y: number])[];
      readonly stroke: string;
      readonly width: number;
      readonly opacity?: number;
      readonly dash?: number;
    }
  /** An SVG path with its origin at (x, y). */
  | {
      readonly type: 'path';
      readonly path: string;
      readonly x: number;
      readonly y: number;
      /** Radians, clockwise. */
      readonly turn?: number;
      readonly fill?: string;
      readonly stroke?: string;
      readonly strokeWidth?: number;
      readonly opacity?: number;
    }
  | {
      readonly type: 'dot';
      readonly x: number;
      readonly y: number;
      readonly radius: number;
      readonly fill: string;
      readonly stroke?: string;
      readonly opacity?: number;
    }
  | {
      readonly type: 'text';
      readonly x: number;
      /** The vertical centre of the text. */
      readonly y: number;
      readonly text: string;
      readonly ink: string;
      readonly size: number;
      readonly bold?: boolean;
      /** @default start */
      readonly align?: 'start' | 'middle' | 'end';
      readonly opacity?: number;
    }
  /** Clips all following shapes, up to the next clip. */
  | { readonly type: 'clip'; readonly x: number; readonly y: number; readonly width: number; readonly height: number };

/** The estimated average letter width in ems, since text cannot be measured here. */
const LETTER = 0.54;

export function textWidth(text: string, size: number): number {
  return columnsOf(visibleText(text)) * size * LETTER;
}

/** Returns an upper bound on a text's width, since a file may be opened where the window's font is missing. */
export function widthBound(text: string, size: number, bold = false): number {
  return graphemesOf(visibleText(text)).reduce((sum, letter) => sum + emsOf(letter), 0) * size * (bold ? 1.13 : 1);
}

function emsOf(letter: string): number {
  if (" ijl.,:;'/I".includes(letter)) return 0.33;
  if ('frt-()!"'.includes(letter)) return 0.43;
  if ('mwMW@%…'.includes(letter)) return 1;
  if (/[a-z\d]/.test(letter)) return 0.63;
  return columnsOf(letter) > 1 ? 1.25 : 0.84;
}

/** Truncates a text with `…` to fit `room`. Returns '' if fewer than two letters fit. */
export function fitted(text: string, size: number, room: number, widthOf = textWidth): string {
  if (widthOf(text, size) <= room) return text;
  const letters = graphemesOf(text);
  let left = room - widthOf('…', size);
  const count = letters.findIndex((letter) => (left -= widthOf(letter, size)) < 0);
  return count < 2 ? '' : `${letters.slice(0, count).join('').trimEnd()}…`;
}
