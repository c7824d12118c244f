/**
 * Making the window's content larger and smaller with the keyboard. The menu cannot have these keys: it knows `Ctrl`
 * and `+` only where that is the key with `=` on it, and not on a German or Swedish keyboard, nor on the keypad.
 */
import type { Input, WebContents } from 'electron';

/** What the keys and the menu ask for. */
export type Zoom = 'in' | 'out' | 'reset';

/** Electron's levels: each makes everything a fifth larger. Half a level at a time gives 110 %, 120 %, 131 %. */
const STEP = 0.5;
/** 58 % and 249 %. */
const LEVEL_MIN = -3;
const LEVEL_MAX = 5;

/** What a key press asks for; `null`: nothing that concerns the size. */
export function zoomOf(
  input: Pick<Input, 'type' | 'key' | 'code' | 'control' | 'meta' | 'alt' | 'shift'>,
  mac: boolean,
): Zoom | null {
  const { type, key, code, control, meta, alt, shift } = input;
  if (type !== 'keyDown' || alt || (mac ? control || !meta : meta || !control)) return null;
  if (key === '+' || code === 'NumpadAdd') return 'in';
  if (key === '-' || code === 'NumpadSubtract') return 'out';
  // The plus of a US keyboard has this key, and nobody presses Shift for it.
  if (key === '=' && !shift) return 'in';
  return !shift && (key === '0' || code === 'Digit0' || code === 'Numpad0') ? 'reset' : null;
}

/** Makes everything in the window larger or smaller. */
export function zoom(contents: WebContents, how: Zoom): void {
  const level = how === 'reset' ? 0 : contents.getZoomLevel() + (how === 'in' ? STEP : -STEP);
  contents.setZoomLevel(Math.min(LEVEL_MAX, Math.max(LEVEL_MIN, level)));
}

/** Listens for the keys, wherever the focus is. */
export function zoomWithKeys(contents: WebContents): void {
  contents.on('before-input-event', (event, input) => {
    const how = zoomOf(input, process.platform === 'darwin');
    if (how === null) return;
    event.preventDefault();
    zoom(contents, how);
  });
}
