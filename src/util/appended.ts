/**
 * Returns a copy of a short list with one more item, and no spare room. `push` and a spread reserve 16 further places,
 * which the garbage collector must copy for as long as the list is kept.
 */
export function appended<T>(list: readonly T[], item: T): T[] {
  const longer = new Array<T>(list.length + 1);
  for (let at = 0; at < list.length; at++) longer[at] = list[at]!;
  longer[list.length] = item;
  return longer;
}
