/**
 * Frames from a change to the screen: it is laid out in the first, drawn beside the second, and shown with the third.
 */
const ON_ITS_WAY = 3;

/** Resolves when what has been changed by now is on the screen. */
export async function painted(): Promise<void> {
  for (let i = 0; i < ON_ITS_WAY; i++) await new Promise(requestAnimationFrame);
}

/** What waits for a frame of its own, in order. */
const queue = new Set<() => void>();

/**
 * Does the work right after one of the next frames, and nothing else of its kind with it: together they would miss a
 * frame.
 */
export function inOwnFrame(work: () => void): void {
  if (queue.size === 0) requestAnimationFrame(takeTurn);
  queue.add(work);
}

function takeTurn(): void {
  const [work] = queue;
  queue.delete(work!);
  if (queue.size > 0) requestAnimationFrame(takeTurn);
  setTimeout(work!);
}
