/** What the window writes, as numbers that can be compared. */

/** Round and node of a ballot written `3.1`, to compare: higher ballots have higher ranks. */
export function rank(ballot: string): number {
  const [round = 0, node = 0] = ballot.split('.').map(Number);
  return round * 100 + node;
}

/** A time written `01:02.345`, in ms. */
export function clockMs(text: string): number {
  const [minutes, seconds] = text.split(':');
  return Math.round(Number(minutes) * 60_000 + Number(seconds) * 1000);
}
