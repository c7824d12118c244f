import type { ScreenPoint } from './app.ts';
import type { Person } from './person.ts';

/** Half the length of a knife stroke in px, short enough to cross only one link. */
const KNIFE_REACH = 9;

export async function onLink({ app }: Person, a: number, b: number, share = 0.5): Promise<ScreenPoint> {
  const from = await app.centre(a);
  const to = await app.centre(b);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/**
 * Holds K and draws a short stroke across one link, with node `a` on its left. `before` runs just before the release.
 */
export async function cutWithKnife(
  person: Person,
  a: number,
  b: number,
  { oneWay = false, before }: { oneWay?: boolean; before?: () => Promise<void> } = {},
): Promise<void> {
  const { app, page } = person;
  await person.waitForStillStage();
  const at = await onLink(person, a, b, 0.4);
  const from = await app.centre(a);
  const length = Math.hypot(at.x - from.x, at.y - from.y);
  const along = { x: (at.y - from.y) / length, y: -(at.x - from.x) / length };
  const { keyboard, mouse } = page;
  // Moves the focus out of any text field.
  await app.node(a).focus();
  await keyboard.down('k');
  await mouse.move(at.x - along.x * KNIFE_REACH, at.y - along.y * KNIFE_REACH);
  await mouse.down();
  if (oneWay) await keyboard.down('Shift');
  await mouse.move(at.x + along.x * KNIFE_REACH, at.y + along.y * KNIFE_REACH, { steps: 6 });
  await before?.();
  await mouse.up();
  if (oneWay) await keyboard.up('Shift');
  await keyboard.up('k');
}

export async function findPacket(person: Person, kind: string, from: number, to: number): Promise<void> {
  const { app, page } = person;
  await person.waitForStillStage();
  const a = await app.centre(from);
  const b = await app.centre(to);
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  const tip = page.getByRole('tooltip');
  for (let far = 30; far < length - 30; far += 6) {
    // Packets travel slightly to the right of the link's centre line.
    const x = a.x + ((b.x - a.x) * far - (b.y - a.y) * 4) / length;
    const y = a.y + ((b.y - a.y) * far + (b.x - a.x) * 4) / length;
    await page.mouse.move(x, y);
    await person.app.waitForPaint();
    if ((await tip.count()) > 0 && (await tip.first().innerText()).includes(`${kind} · n${from} → n${to}`)) return;
  }
  throw new Error(`no ${kind} from n${from} to n${to} is to be seen`);
}

export async function clickHere({ page }: Person): Promise<void> {
  await page.mouse.down();
  await page.mouse.up();
}

/**
 * Turns the wheel, and asks for frames until the page has seen the scroll. Chromium reports a scroll with the next
 * frame, and on a busy computer it sometimes draws none unasked.
 */
export async function turnWheel({ app, page }: Person, pixels: number): Promise<void> {
  await app.waitForPaint();
  const seen = await page.evaluateHandle(() => {
    const state = { hasScrolled: false };
    addEventListener('scroll', () => (state.hasScrolled = true), { capture: true, once: true });
    return state;
  });
  await page.mouse.wheel(0, pixels);
  await page.waitForFunction(({ hasScrolled }) => hasScrolled, seen, { polling: 'raf' });
}
