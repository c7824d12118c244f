/**
 * A layered map with cheap snapshots. Writes go to the top layer; a snapshot freezes that layer, so snapshots share
 * unchanged data. Frozen layers are merged until each is at least twice the size of the one above, as in a
 * log-structured merge tree (O'Neil et al. 1996). A snapshot's amortised cost follows the changes since the last.
 */

/** Writes on top of the lower layers; null deletes. Immutable once frozen. */
export type DiskLayer = ReadonlyMap<string, string | null>;

export class LayeredMap {
  /** The frozen layers, lowest first. */
  private frozen: readonly DiskLayer[];
  private top = new Map<string, string | null>();

  constructor(layers: readonly DiskLayer[] = []) {
    this.frozen = layers;
  }

  get isEmpty(): boolean {
    return this.top.size === 0 && this.frozen.length === 0;
  }

  get(key: string): string | null {
    let value = this.top.get(key);
    for (let i = this.frozen.length - 1; value === undefined && i >= 0; i--) value = this.frozen[i]!.get(key);
    return value ?? null;
  }

  set(key: string, value: string | null): void {
    // A deletion needs no tombstone if there are no lower layers.
    if (value === null && this.frozen.length === 0) this.top.delete(key);
    else this.top.set(key, value);
  }

  clear(): void {
    this.frozen = [];
    this.top = new Map();
  }

  freeze(): readonly DiskLayer[] {
    if (this.top.size === 0) return this.frozen;
    const layers: DiskLayer[] = [...this.frozen, this.top];
    this.top = new Map();
    while (layers.length > 1 && layers.at(-1)!.size * 2 > layers.at(-2)!.size) {
      const above = layers.pop()!;
      layers.push(merge(layers.pop()!, above, layers.length === 0));
    }
    this.frozen = layers;
    return layers;
  }

  all(): Map<string, string> {
    const all = new Map<string, string>();
    for (const layer of [...this.frozen, this.top]) {
      for (const [key, value] of layer) {
        if (value === null) all.delete(key);
        else all.set(key, value);
      }
    }
    return all;
  }
}

/** @param lowest whether the result is the bottom layer, which needs no tombstones */
function merge(below: DiskLayer, above: DiskLayer, lowest: boolean): DiskLayer {
  const merged = new Map(below);
  for (const [key, value] of above) merged.set(key, value);
  if (lowest) for (const [key, value] of merged) if (value === null) merged.delete(key);
  return merged;
}
