/** Lets waiting messages and input be handled. Calls resolve in order, and without the delay of a timer. */
export const turn: () => Promise<void> =
  typeof setImmediate === 'function' ? () => new Promise((resume) => setImmediate(resume)) : browserTurn();

/**
 * Runs work to its end, with a turn after every `pausesPerTurn` of its pauses.
 * @returns its result, or `null` if the signal stopped it
 */
export async function finishInTurns<T>(
  work: Generator<unknown, T>,
  signal?: AbortSignal,
  pausesPerTurn = 1,
): Promise<T | null> {
  for (let pauses = 1; ; pauses++) {
    const { done, value } = work.next();
    if (done === true) return value;
    if (pauses % pausesPerTurn !== 0) continue;
    await turn();
    if (signal?.aborted) return null;
  }
}

function browserTurn(): () => Promise<void> {
  const { port1, port2 } = new MessageChannel();
  const waiting: (() => void)[] = [];
  port1.addEventListener('message', () => waiting.shift()!());
  port1.start();
  return () => new Promise((resume) => port2.postMessage(waiting.push(resume)));
}

/** Waits for `work`, but no longer than `ms`. */
export async function atMost(ms: number, work: Promise<unknown>): Promise<void> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  await Promise.race([work, new Promise((resume) => (timer = setTimeout(resume, ms)))]).finally(() =>
    clearTimeout(timer),
  );
}
