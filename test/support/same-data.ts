/** Cyclic data reaches this depth, and is left to vitest. */
const DEPTH_MAX = 50;

/**
 * Whether both are plain data (primitives, objects, arrays, bytes, maps and sets) with the same content.
 * If so, they are equal for every matcher; if not, they may still be.
 */
export function isSameData(a: unknown, b: unknown, depth = 0): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null || depth > DEPTH_MAX) return false;
  const prototype = Object.getPrototypeOf(a);
  if (prototype !== Object.getPrototypeOf(b)) return false;
  if (prototype === Uint8Array.prototype) return Buffer.compare(a as Uint8Array, b as Uint8Array) === 0;
  if (prototype === Map.prototype || prototype === Set.prototype) {
    if (!isSameData([...(a as Set<unknown>)], [...(b as Set<unknown>)], depth + 1)) return false;
  } else if (prototype === Array.prototype ? (a as []).length !== (b as []).length : prototype !== Object.prototype)
    return false;
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)];
  if (keys.length !== otherKeys.length || hasSymbols(a) || hasSymbols(b)) return false;
  return keys.every((key) => Object.hasOwn(b, key) && isSameData(a[key as never], b[key as never], depth + 1));
}

const hasSymbols = (value: object): boolean => Object.getOwnPropertySymbols(value).length > 0;
