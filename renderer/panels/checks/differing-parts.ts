/** Splits each of two lines into common prefix, differing middle and common suffix. */
export function differingParts(first: string, second: string): [string, string, string][] {
  const [a, b] = [first, second].map((line): string[] => line.match(/[\w.]+|[^]/gu) ?? []) as [string[], string[]];
  const shortest = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < shortest && a[start] === b[start]) start++;
  while (start + end < shortest && a.at(-1 - end) === b.at(-1 - end)) end++;
  return [a, b].map((tokens) => [
    tokens.slice(0, start).join(''),
    tokens.slice(start, tokens.length - end).join(''),
    tokens.slice(tokens.length - end).join(''),
  ]);
}
