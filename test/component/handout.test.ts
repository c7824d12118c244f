/** The page of a handout, with its script. */
import { expect, it } from 'vitest';
import { playedOf } from '../../src/picture/handout/data.ts';
import { pageOf } from '../../src/picture/handout/page.ts';
import { traced } from '../support/traced.ts';

const SECOND = 1_000_000;

it('does not tell what follows a question before the run has come to it', () => {
  const { trace, world, protocol } = traced({
    seed: 1,
    until: 9 * SECOND,
    commands: [[100_000, { type: 'propose', node: 1, value: 'red', slot: 1 }]],
  });
  const run = playedOf({
    ...{
      title: 'Red',
      protocol,
      chosenWord: 'chosen',
      actors: [1, 2, 3, 4, 5],
      trace,
      chosen: world.chosen.values(),
      from: 0,
    },
    lines: [
      { at: 100_000, text: 'before' },
      { at: 2 * SECOND, text: 'the answer' },
    ],
    notes: [{ at: SECOND, seq: 0, text: 'Which?', answers: ['red', 'blue'] }],
  });
  document.body.innerHTML = new DOMParser().parseFromString(pageOf([{ name: 'One', run }]), 'text/html').body.innerHTML;
  new Function(document.querySelector('script:not(#data)')!.textContent!)();
  const told = () =>
    [...document.querySelectorAll('#lines li:not([hidden]) button')].map(({ lastChild }) => lastChild!.textContent);
  expect(told()).toEqual(['before', 'Question: Which?']);

  const time = document.querySelector<HTMLInputElement>('input[type="range"]')!;
  time.value = time.max;
  time.dispatchEvent(new Event('input'));
  expect(told()).toEqual(['before', 'Question: Which?', 'the answer']);
  expect(document.querySelector('#now')!.textContent).toBe('red is chosen');
});
