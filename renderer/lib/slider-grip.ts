/** Tracks whether the user holds a slider, with the pointer or a key, so that a whole drag becomes one command. */

const MOVING_KEY = /^(Arrow|Page|Home$|End$)/;

/** The calls that wait for the release; `null` while no slider is held. */
let waiting: Set<() => void> | null = null;

/** Handles a slider's `pointerdown` and `keydown`. Bind it in the capture phase, before the slider moves. */
export function gripSlider(event: PointerEvent | KeyboardEvent): void {
  const isKey = 'key' in event;
  if (waiting !== null || (isKey && !MOVING_KEY.test(event.key))) return;
  const calls = (waiting = new Set<() => void>());
  const endings = isKey ? ['keyup', 'focusout'] : ['pointerup', 'pointercancel'];
  const release = (): void => {
    for (const type of endings) window.removeEventListener(type, release, true);
    window.removeEventListener('blur', release);
    waiting = null;
    for (const call of calls) call();
  };
  for (const type of endings) window.addEventListener(type, release, true);
  window.addEventListener('blur', release);
}

/** If a slider is held, arranges for one call at its release and returns true. */
export function deferToRelease(call: () => void): boolean {
  waiting?.add(call);
  return waiting !== null;
}
