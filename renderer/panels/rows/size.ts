/** The height at which the rows of this many servers need no scrolling, px. */
export function preferredRowsHeight(servers: number): number {
  return Math.min(264, 45 + 31 * servers);
}
