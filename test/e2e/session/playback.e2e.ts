import { expect, test } from '../fixtures.ts';

test('a run that pauses again right after Play shows as paused @slow', async ({ synod }) => {
  const button = synod.page.locator('[data-action="play-pause"]');
  // Frames are some ms apart. In most rounds the run plays and pauses between two of them.
  for (let round = 0; round < 10; round++) {
    const reached = await button.evaluate(async (play: HTMLElement) => {
      const advance = () => window.synod.request('playback:advance', { by: 100_000 });
      await advance();
      play.click();
      await window.synod.request('session:info', undefined);
      const answer = await advance();
      return answer.ok ? answer.value : answer.error;
    });
    await expect(synod.page.getByRole('timer')).toHaveAttribute('data-us', String(reached));
    await expect(button).toHaveAccessibleName('Play');
  }
});
