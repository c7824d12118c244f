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
  /** The colour of packets such as gossip. */
  readonly quiet: string;
  readonly font: string;
  /** Resolves any design token. */
  colour(token: string): string;
}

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
    quiet: token('gossip'),
    font: token('font-sans'),
  };
}
