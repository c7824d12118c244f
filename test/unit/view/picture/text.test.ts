import stringWidth from 'string-width';
import { expect, it } from 'vitest';
import { abridged, shortened } from '#view/model/words.ts';
import { fitted } from '#view/picture/shapes.ts';
import { columnsOf } from '#util/graphemes.ts';

it.each(['🎉', '👨‍👩‍👧', '🇳🇿', 'e\u0301'])('text is never cut inside %s', (letter) => {
  const text = letter.repeat(40);
  for (const cut of [shortened(text, 8), abridged(text, 8), fitted(text, 10, 90)])
    expect(cut.replaceAll(letter, '')).toBe('…');
});

it.each(['Zoe\u0308', '日本語ｶﾅＡ', '한국어', 'Привет', 'हिन्दी', '👨‍👩‍👧🇳🇿❤️✓', 'a\u200bb'])(
  'columnsOf agrees with string-width for %s',
  (text) => {
    expect(columnsOf(text)).toBe(stringWidth(text));
  },
);
