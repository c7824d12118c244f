/** The accessibility check finds a planted fault, and no false ones. */
import { violationsOn } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';

test('the accessibility check finds only the planted faint text during playback and theme changes @long', async ({
  synod,
}) => {
  const { page } = synod;
  await synod.withMotion();
  await synod.playAt(1);
  await page.evaluate(() => {
    const faint = Object.assign(document.createElement('p'), { textContent: 'Faint words' });
    faint.style.cssText = 'position: fixed; z-index: 99; top: 300px; left: 8px; color: #bbb; background: #fff';
    document.querySelector('main')!.append(faint);
  });
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await violationsOn(page)).toMatchObject([
      { id: 'color-contrast', nodes: [{ html: expect.stringContaining('Faint words') }] },
    ]);
  }
});
