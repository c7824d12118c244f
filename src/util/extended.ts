/**
 * Returns `{ ...base, ...more }`, for objects that are made often. In Node 20, a literal that begins with a spread and
 * then adds a field gives each object a hidden class of its own, which slows its making and all code that reads it.
 * Where the order of fields is free, putting a plain field first has the same effect.
 */
export function extended<Base extends object, const More extends object>(
  base: Base,
  more: More,
): Omit<Base, keyof More> & More {
  return Object.assign({}, base, more);
}
