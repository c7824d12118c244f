import type { Page } from '@playwright/test';
import type { ScreenPoint } from './app.ts';

/** Moves an emulated finger along `path`, and lifts it once `before` has resolved. */
export async function touch(page: Page, path: readonly ScreenPoint[], before?: () => Promise<void>): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const send = (type: 'touchStart' | 'touchMove' | 'touchEnd', ...touchPoints: ScreenPoint[]) =>
    session.send('Input.dispatchTouchEvent', { type, touchPoints });
  // No event waits for the one before, which on a slow machine would make a long press of any touch.
  const sent = path.map((point, i) => send(i === 0 ? 'touchStart' : 'touchMove', point));
  await before?.();
  await Promise.all([...sent, send('touchEnd')]);
  await session.detach();
}
