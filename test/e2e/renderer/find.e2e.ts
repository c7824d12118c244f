import { expect, test } from '../fixtures.ts';
import { sample } from '#test/support/breadth.ts';

for (const [name, title] of sample(
  [
    ['paxos', 'Single-decree Paxos'],
    ['multipaxos', 'Multi-Paxos'],
    ['raft', 'Raft'],
    ['zab', 'ZAB'],
  ] as const,
  0,
)) {
  test(`"Find or do" focuses settings of ${name} without scrolling the window @slow`, async ({ person }) => {
    const { page } = person;
    await person.begin({ protocol: name, nodes: 3, seed: 1, client: {} });
    await expect(page.getByRole('button', { name: `${title}, 3 nodes` })).toBeVisible();
    await expect(page.locator('.stage.ready')).toBeVisible();
    const field = page.getByRole('combobox', { name: 'Find or do' });
    const settings = page.getByRole('option').filter({ has: page.getByText('Setting', { exact: true }) });
    await page.keyboard.press('ControlOrMeta+k');
    await field.fill('setting');
    await expect(settings.first()).toBeVisible();
    const names = await settings.locator('.title').allTextContents();
    expect(names).toEqual(expect.arrayContaining(['Loss', 'Bandwidth']));
    await page.keyboard.press('Escape');
    const reached = new Set<string>();
    const tried = sample(names, 0, Math.floor(names.length / 2), names.length - 1);
    // Goes through the settings in reverse, so that the first search must open both the column and a collapsed group.
    for (const setting of tried.toReversed()) {
      await expect(field).toHaveCount(0);
      await page.evaluate(() => (document.activeElement as HTMLElement).blur());
      await page.keyboard.press('ControlOrMeta+k');
      await field.fill(`setting ${setting}`);
      await settings.getByText(setting, { exact: true }).click();
      const focused = page.getByRole('complementary', { name: 'Settings' }).locator(':focus');
      await expect(focused, setting).toBeInViewport();
      reached.add(
        await focused.evaluate((control) => `${control.id} ${control.parentElement!.ariaLabel} ${control.ariaLabel}`),
      );
      expect((await page.getByRole('banner').boundingBox())!.y, setting).toBe(0);
    }
    expect(reached.size).toBe(tried.length);
  });
}
