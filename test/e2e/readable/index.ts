/** The check that any paused screen must pass: nothing is cut, covered, out of sight or contradicted. */
import { expect } from '@playwright/test';
import { sample } from '../../support/breadth.ts';
import { LAPTOP } from '../app.ts';
import type { Person } from '../person.ts';
import { clipped } from './clipped.ts';
import { contradictions } from './contradictions.ts';
import { overlapping } from './overlapping.ts';

/** Page sizes in px. `npm test` skips the largest, which is the slowest to draw and has the most room. */
export const SIZES = sample([[1920, 1080], [1024, 600], LAPTOP] as const, 1, 2);

/** The parts that every screen shows, unless the user hides them. */
export const FRAME = ['#stage', '.headline .now', '[data-logs]'];

/** Returns the parts that are not wholly in the window, and the discs that are off the stage or on each other. */
export function misplaced({ page }: Person, parts: readonly string[]): Promise<string[]> {
  return page.evaluate((selectors) => {
    const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();
    const isIn = (a: DOMRect, b: DOMRect) =>
      a.height > 0 && a.left > b.left - 1 && a.right < b.right + 1 && a.top > b.top - 1 && a.bottom < b.bottom + 1;
    const discs = [...document.querySelectorAll('[data-node] .disc')].map((disc) => {
      const box = disc.getBoundingClientRect();
      const r = box.width / 2;
      return { name: disc.firstElementChild!.textContent, box, r, x: box.x + r, y: box.y + r };
    });
    return [
      ...selectors.filter((selector) => !isIn(boxOf(selector), new DOMRect(0, 0, innerWidth, innerHeight))),
      ...discs.filter(({ box }) => !isIn(box, boxOf('#stage'))).map(({ name }) => `${name} off the stage`),
      ...discs.flatMap((a, i) =>
        discs
          .slice(0, i)
          .flatMap((b) => (Math.hypot(a.x - b.x, a.y - b.y) < a.r + b.r - 1 ? `${a.name} on ${b.name}` : [])),
      ),
    ];
  }, parts);
}

/** @param parts selectors of what must be in sight */
export async function faultsOf(person: Person, parts: readonly string[] = []): Promise<string[]> {
  // Tooltips cover text on purpose.
  await person.page.mouse.move(0, 0);
  await person.waitForStillStage();
  const kinds = {
    clipped: await clipped(person),
    overlap: await overlapping(person),
    misplaced: await misplaced(person, parts),
    contradiction: await contradictions(person),
  };
  return Object.entries(kinds).flatMap(([kind, faults]) => faults.map((fault) => `${kind}: ${fault}`));
}

export async function expectReadable(person: Person, what: string, parts?: readonly string[]): Promise<void> {
  expect.soft(await faultsOf(person, parts), what).toEqual([]);
}

export async function expectReadableAtAnySize(person: Person, what: string, parts = FRAME): Promise<void> {
  for (const [width, height] of SIZES) {
    await person.app.resize(width, height);
    await expectReadable(person, `${what}, ${width} × ${height}`, parts);
    await person.presenting(() => expectReadable(person, `${what}, presented at ${width} × ${height}`, parts));
  }
}
