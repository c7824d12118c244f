import type { ProtocolVariant } from '#protocols/kit/kit.ts';
import { kits } from '#protocols/kits.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';

export interface AtlasRow extends ProtocolVariant {
  readonly protocol: string;
}

export const allRows: readonly AtlasRow[] = kits.flatMap(
  ({ machine: { name: protocol, title, leaders, clients }, variants }) => {
    if (!leaders || clients === 0) return [];
    const own = variants ?? [{ name: protocol, title, config: {}, checksQuorum: true }];
    return own.map((variant) => ({ ...variant, protocol }));
  },
);

/**
 * Returns the named rows in poster order. A protocol's name selects all its variants.
 * @throws ProtocolError for an unknown name
 */
export function rowsNamed(names: readonly string[]): readonly AtlasRow[] {
  for (const name of names) {
    if (allRows.some((row) => isNamed(row, name))) continue;
    const known = [...new Set(allRows.map(({ protocol }) => protocol)), ...allRows.map((row) => row.name)];
    throw new ProtocolError(
      'protocols',
      `there is no protocol with a leader called ${JSON.stringify(name)}; there are ${[...new Set(known)].join(', ')}`,
    );
  }
  return allRows.filter((row) => names.some((name) => isNamed(row, name)));
}

const isNamed = (row: AtlasRow, name: string): boolean => row.name === name || row.protocol === name;
