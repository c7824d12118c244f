import { expect, test } from 'vitest';
import { zoomOf, type Zoom } from '#electron/main/zoom.ts';

const none = { type: 'keyDown' as const, control: true, meta: false, alt: false, shift: false };

test.each<[string, { key: string; code: string; shift?: boolean }, Zoom | null]>([
  ['US: Ctrl and the key with + on it', { key: '=', code: 'Equal' }, 'in'],
  ['US: with Shift', { key: '+', code: 'Equal', shift: true }, 'in'],
  ['German', { key: '+', code: 'BracketRight' }, 'in'],
  ['Swedish', { key: '+', code: 'Minus' }, 'in'],
  ['keypad', { key: '+', code: 'NumpadAdd' }, 'in'],
  ['German, minus', { key: '-', code: 'Slash' }, 'out'],
  ['keypad, minus', { key: '-', code: 'NumpadSubtract' }, 'out'],
  ['zero', { key: '0', code: 'Digit0' }, 'reset'],
  ['French: à is above the 0', { key: 'à', code: 'Digit0' }, 'reset'],
  ['keypad without Num Lock', { key: 'Insert', code: 'Numpad0' }, 'reset'],
  ['German: Shift and 0 is =', { key: '=', code: 'Digit0', shift: true }, null],
  ['another key', { key: 'e', code: 'KeyE' }, null],
])('a key maps to the right zoom action (%s)', (_what, input, zoom) => {
  expect(zoomOf({ ...none, ...input }, false)).toBe(zoom);
  expect(zoomOf({ ...none, ...input, control: false }, false)).toBeNull();
  expect(zoomOf({ ...none, ...input, control: false, meta: true }, true)).toBe(zoom);
  expect(zoomOf({ ...none, ...input, type: 'keyUp' as never }, false)).toBeNull();
});
