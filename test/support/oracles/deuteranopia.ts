/**
 * Judges colours as a deuteranope sees them (Viénot, Brettel, Mollon 1999), by their CIEDE2000 difference. About 1 is
 * just noticeable.
 */
import { readFileSync } from 'node:fs';
import { solidOf } from '#view/picture/value-palette.ts';

/** The least differences. Lines and text must be dark on a light ground, which leaves them less room than areas. */
const LEAST = { line: 7, area: 9 };

const themes = readFileSync('renderer/design/colours.css', 'utf8')
  .split(":root[data-theme='dark']")
  .map((block) => new Map([...block.matchAll(/(--[\w-]+): (#\w{6});/g)].map(([, token, hex]) => [token!, hex!])));

type Lab = readonly [number, number, number];

function seen(hex: string): Lab {
  const [r, g, b] = [...Buffer.from(hex.slice(1), 'hex')].map((byte) =>
    byte <= 10 ? byte / 255 / 12.92 : ((byte / 255 + 0.055) / 1.055) ** 2.4,
  ) as [number, number, number];
  const [yellow, blue] = [0.29275 * r + 0.70725 * g, Math.min(1, Math.max(0, b + 0.02234 * (g - r)))];
  const [x, y, z] = [0.8101, 0.9278, 0.1272]
    .map((share) => share * yellow + (1 - share) * blue)
    .map((part) => (part > 0.008856 ? Math.cbrt(part) : 7.787 * part + 16 / 116)) as [number, number, number];
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)];
}

export function ciede2000([l1, a1, b1]: Lab, [l2, a2, b2]: Lab): number {
  const { sqrt, hypot, atan2, sin, cos, exp, PI } = Math;
  const degree = PI / 180;
  const vivid = (chroma: number): number => sqrt(chroma ** 7 / (chroma ** 7 + 25 ** 7));
  const stretch = 1.5 - vivid((hypot(a1, b1) + hypot(a2, b2)) / 2) / 2;
  const [c1, c2] = [hypot(a1 * stretch, b1), hypot(a2 * stretch, b2)];
  const [h1, h2] = [atan2(b1, a1 * stretch), atan2(b2, a2 * stretch)];
  const turn = ((h2 - h1 + 3 * PI) % (2 * PI)) - PI;
  const [l, c, h] = [(l1 + l2) / 2 - 50, (c1 + c2) / 2, (h1 + turn / 2 + 2 * PI) % (2 * PI)];
  const t =
    1 -
    0.17 * cos(h - 30 * degree) +
    0.24 * cos(2 * h) +
    0.32 * cos(3 * h + 6 * degree) -
    0.2 * cos(4 * h - 63 * degree);
  const dl = (l2 - l1) / (1 + (0.015 * l * l) / sqrt(20 + l * l));
  const dc = (c2 - c1) / (1 + 0.045 * c);
  const dh = (2 * sqrt(c1 * c2) * sin(turn / 2)) / (1 + 0.015 * c * t);
  const rotation = -2 * vivid(c) * sin(60 * degree * exp(-(((h / degree - 275) / 25) ** 2)));
  return sqrt(dl * dl + dc * dc + dh * dh + rotation * dc * dh);
}

/** Names the pairs of design tokens that look too alike, as lines or as areas, in either theme. */
export function confusedPairs(inks: readonly string[]): string[] {
  const isConfused = (pair: readonly string[], least: number): boolean =>
    themes.some((theme) => ciede2000(seen(theme.get(pair[0]!)!), seen(theme.get(pair[1]!)!)) < least);
  return inks
    .flatMap((ink, i) => inks.slice(0, i).map((other) => [other, ink]))
    .filter(
      (pair) =>
        isConfused(pair, LEAST.line) ||
        isConfused(
          pair.map((ink) => solidOf(ink).fill),
          LEAST.area,
        ),
    )
    .map((pair) => pair.join(' and '));
}
