import { CLIENTS_MAX, NODES_MAX, type MessageKind } from '#protocols/kit/protocol.ts';

export interface Palette {
  readonly sea: string;
  readonly island: string;
  readonly line: string;
  readonly accent: string;
  readonly chosen: string;
  readonly danger: string;
  readonly ok: string;
  readonly warn: string;
  readonly frost: string;
  readonly text: string;
  /** The colour of packets without an owner. */
  readonly quiet: string;
  readonly families: Readonly<Record<MessageKind['family'], string>>;
  /** By actor number; index 0 is unused. */
  readonly nodes: readonly string[];
  readonly font: string;
  /** Resolves any design token. */
  colour(token: string): string;
}

const families = ['phase1', 'phase2', 'learn', 'refuse', 'other'] as const;

/** @param ink returns the value of a design token, such as `--text` */
export function paletteOf(ink: (token: string) => string): Palette {
  const token = (name: string): string => ink(`--${name}`);
  const cache = new Map<string, string>();
  return {
    colour: (name) => cache.get(name) ?? cache.set(name, ink(name)).get(name)!,
    sea: token('sea'),
    island: token('island'),
    line: token('line-strong'),
    accent: token('accent'),
    chosen: token('chosen'),
    danger: token('danger'),
    ok: token('ok'),
    warn: token('warn'),
    frost: token('frost'),
    text: token('text'),
    quiet: token('family-other'),
    families: Object.fromEntries(families.map((family) => [family, token(`family-${family}`)])) as Palette['families'],
    nodes: Array.from({ length: NODES_MAX + CLIENTS_MAX + 1 }, (_, node) => (node === 0 ? '' : token(`node-${node}`))),
    font: token('font-sans'),
  };
}
