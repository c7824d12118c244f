/** Maps a ballot such as `3.1` to a number that sorts in ballot order. */
export function rank(ballot: string): number {
  const [round = 0, node = 0] = ballot.split('.').map(Number);
  return round * 100 + node;
}
