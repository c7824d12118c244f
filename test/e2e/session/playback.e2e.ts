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

test('Play or Pause and a change of speed do not undo each other when they are sent together @slow', async ({
  synod,
}) => {
  for (const [playing, speed] of [
    [true, 2],
    [false, 4],
    [true, 8],
    [false, 1],
  ] as const) {
    await synod.page.evaluate(
      (changes) => Promise.all(changes.map((change) => window.synod.request('playback:set', change))),
      [{ playing }, { speed }],
    );
    await expect(synod.page.getByRole('button', { name: `Speed: ${speed}×` })).toBeVisible();
    await expect(synod.page.locator('[data-action="play-pause"]')).toHaveAccessibleName(playing ? 'Pause' : 'Play');
    expect((await synod.request('session:info', undefined))!.playback).toEqual({ playing, speed });
  }
});
