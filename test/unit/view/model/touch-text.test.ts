import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { challenges } from '#protocols/challenges.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { moveControls } from '#renderer/features/teaching/move-controls.ts';
import { touchText } from '#view/model/touch-text.ts';

const NEEDS_MOUSE_OR_KEYS = /[Cc]lick|[Hh]over|\b[Pp]ress|keyboard|\b(Shift|Ctrl|Space|Tab|Enter|Esc)\b/;
const NAMES_A_PLACE = /(at|on) the (right|left|top|bottom)\b|table below|“(Instance|Messages|More|Library|Links)/;

it.each([
  ['Right-click n1 and choose “Crash”. By keyboard, press 1 and then C.', 'Tap n1 and choose “Crash”.'],
  [
    'Now right-click n1, choose "Propose a value", and enter red.',
    'Now tap n1, choose “Menu”, then “Propose a value”, and enter red.',
  ],
  ['By keyboard, type 1.5. Right-click it, or click a packet.', 'Touch and hold it, or tap a packet.'],
])('rewords “%s” for a finger', (text, expected) => expect(touchText(text)).toBe(expected));

it.each(Object.entries({ ...lessonTexts, ...challenges }))(
  '%s can be followed with a finger, in any layout',
  (_, file) => {
    parse(file, (field, value) => {
      if (typeof value !== 'string') return value;
      const shown = ['say', 'hint', 'explain'].includes(String(field)) ? touchText(value) : value;
      expect(shown).not.toBe('');
      expect(shown).not.toMatch(NEEDS_MOUSE_OR_KEYS);
      expect(value).not.toMatch(NAMES_A_PLACE);
      return value;
    });
  },
);

it('a challenge’s card names no key and no mouse', () => {
  expect(JSON.stringify(moveControls)).not.toMatch(NEEDS_MOUSE_OR_KEYS);
});
