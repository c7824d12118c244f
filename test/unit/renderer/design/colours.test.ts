/** Checks both themes against the WCAG 2.2 contrast ratios: 4.5 for text, 3 for graphics. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TINT } from '#view/stage/rows/draw-cell.ts';
import { rivalInks, solidOf } from '#view/picture/value-palette.ts';
import { lightInk } from '#view/picture/svg.ts';

const css = readFileSync('renderer/design/colours.css', 'utf8');

type Theme = Readonly<Record<string, string>>;

function variables(block: string): Theme {
  return Object.fromEntries(
    [...block.matchAll(/--([\w-]+):\s*(#[0-9a-f]{6});/g)].map(([, name, value]) => [name!, value!]),
  );
}

const [light, dark] = css.split(":root[data-theme='dark']").map(variables) as [Theme, Theme];
const themes: [string, Theme][] = [
  ['light', light],
  ['dark', dark],
];

function luminance(colour: string): number {
  const [r, g, b] = [1, 3, 5].map((at) => {
    const share = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as [number, number, number];
  return 0.2126 * r + 0.7152 * g + 0.0722 * b;
}

function contrast(a: string, b: string): number {
  const [low, high] = [luminance(a), luminance(b)].sort((x, y) => x - y) as [number, number];
  return (high + 0.05) / (low + 0.05);
}

type Triple = readonly [number, number, number];

/**
 * Matrices for normal vision, protanopia, deuteranopia and tritanopia (Machado, Oliveira, Fernandes 2009, severity 1).
 */
const visionMatrices: readonly (readonly Triple[])[] = [
  [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
];

const times = (rows: readonly Triple[], [r, g, b]: Triple): Triple =>
  rows.map((row) => row[0] * r + row[1] * g + row[2] * b) as unknown as Triple;

/** Returns the simulated colour in Oklab, where distance reflects perceived difference. */
function simulatedOklab(colour: string, eye: readonly Triple[]): Triple {
  const linear = [1, 3, 5].map((at) => {
    const share = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  }) as unknown as Triple;
  const shown = times(eye, linear).map((share) => Math.min(1, Math.max(0, share))) as unknown as Triple;
  const cones = times(
    [
      [0.4122214708, 0.5363325363, 0.0514459929],
      [0.2119034982, 0.6806995451, 0.1073969566],
      [0.0883024619, 0.2817188376, 0.6299787005],
    ],
    shown,
  ).map(Math.cbrt) as unknown as Triple;
  return times(
    [
      [0.2104542553, 0.793617785, -0.0040720468],
      [1.9779984951, -2.428592205, 0.4505937099],
      [0.0259040371, 0.7827717662, -0.808675766],
    ],
    cones,
  );
}

const backgrounds = ['bg', 'surface', 'surface-2', 'sunken'];
const hues = Object.keys(light).filter((name) => name.startsWith('hue-'));
const values = Object.keys(light).filter((name) => name.startsWith('value-'));

describe.each(themes)('%s theme', (_name, theme) => {
  it.each(['text', 'text-2', 'text-3'])('%s has enough contrast on every background', (text) => {
    for (const ground of backgrounds)
      expect(contrast(theme[text]!, theme[ground]!), ground).toBeGreaterThanOrEqual(4.5);
  });

  it.each(['accent', 'danger', 'warn', 'ok'])(
    '%s has enough contrast on its soft background and on a surface',
    (name) => {
      const text = theme[name === 'accent' ? 'accent-text' : name]!;
      expect(contrast(text, theme[`${name}-soft`]!)).toBeGreaterThanOrEqual(4.5);
      expect(contrast(text, theme.surface!)).toBeGreaterThanOrEqual(4.5);
    },
  );

  it('text has enough contrast on the accent colour, also on hover', () => {
    expect(contrast(theme['on-accent']!, theme.accent!)).toBeGreaterThanOrEqual(4.5);
    expect(contrast(theme['on-accent']!, theme['accent-strong']!)).toBeGreaterThanOrEqual(4.5);
  });

  it.each([...hues, 'gossip'])('%s has enough contrast with its label, the sea and an island', (name) => {
    expect(contrast(theme[name]!, theme['on-node']!)).toBeGreaterThanOrEqual(4.5);
    for (const ground of ['sea', 'island'])
      expect(contrast(theme[name]!, theme[ground]!), ground).toBeGreaterThanOrEqual(3);
  });

  it.each(hues)('%s has enough contrast as log text', (name) => {
    for (const ground of ['surface', 'surface-2'])
      expect(contrast(theme[name]!, theme[ground]!), ground).toBeGreaterThanOrEqual(4.5);
  });

  it('the hues of terms stay distinguishable with every type of colour blindness', () => {
    const terms = hues.slice(0, 8).map((name) => theme[name]!);
    for (const eye of visionMatrices) {
      for (const [i, one] of terms.entries()) {
        for (const other of terms.slice(0, i)) {
          const [a, b] = [simulatedOklab(one, eye), simulatedOklab(other, eye)];
          expect(Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]), `${one} and ${other}`).toBeGreaterThan(0.04);
        }
      }
    }
  });

  it.each(values)('%s is readable as text, and under the text of a vote', (name) => {
    for (const ground of [...backgrounds, 'sea', 'island', 'chosen-soft'])
      expect(contrast(theme[name]!, theme[ground]!), ground).toBeGreaterThanOrEqual(4.5);
    const { fill, text } = solidOf(`--${name}`);
    expect(contrast(theme[fill.slice(2)]!, theme[text.slice(2)]!)).toBeGreaterThanOrEqual(4.5);
  });

  it.each([
    ['any two values', values.map((name) => `--${name}`), visionMatrices.slice(0, 1)],
    ['red and blue, with any colour blindness,', ['--value-red', '--value-blue'], visionMatrices],
    ['four unnamed values, with any colour blindness,', [...rivalInks(['W', 'X', 'Y', 'Z']).values()], visionMatrices],
  ])('the votes for %s look different', (_, inks, eyes) => {
    for (const eye of eyes) {
      const seen = inks.map((ink) => simulatedOklab(theme[solidOf(ink).fill.slice(2)]!, eye));
      for (const [i, a] of seen.entries())
        for (const [k, b] of seen.slice(0, i).entries())
          expect(Math.hypot(a[0] - b[0], a[1] - b[1], a[2] - b[2]), `${inks[i]} and ${inks[k]}`).toBeGreaterThan(0.04);
    }
  });

  it('the theme repeats no hue', () => expect(new Set(hues.map((name) => theme[name])).size).toBe(hues.length));

  it('each theme defines the same colour variables as the light theme', () =>
    expect(Object.keys(theme)).toEqual(Object.keys(light)));
});

it('exports give values and terms the colours of the light theme', () => {
  for (const name of Object.keys(light).filter((one) => /^(value-|paint-|hue-|chosen)/.test(one)))
    expect(lightInk(`--${name}`)).toBe(light[name]);
});

it.each(themes)('a cell of the rows is legible in every hue, also on water, in the %s theme', (_, theme) => {
  const ink = Number(/currentColor (\d+)%/.exec(readFileSync('renderer/panels/rows/ServerRows.vue', 'utf8'))![1]) / 100;
  const mix = (a: string, b: string, share: number): string => {
    const [from, to] = [a, b].map((name) => Buffer.from(theme[name]!.slice(1), 'hex')) as [Buffer, Buffer];
    return `#${Buffer.from(from.map((part, i) => Math.round(part * share + to[i]! * (1 - share)))).toString('hex')}`;
  };
  for (const hue of Object.keys(theme).filter((name) => /^(hue-\d+|value-\w+|chosen|danger|text-3)$/.test(name)))
    for (const ground of ['surface', 'sea'])
      expect(contrast(mix(hue, 'text', ink), mix(hue, ground, TINT)), hue).toBeGreaterThanOrEqual(4.5);
});
