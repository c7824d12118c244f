import { afterEach, expect, test, vi } from 'vitest';
import { useComparison } from '#renderer/features/experiments/store.ts';
import { clear, scene, settled } from '../../support/mounting.ts';

afterEach(clear);

test('a seek ignores older updates and follows newer ones', async () => {
  const { bridge } = await scene();
  const comparison = useComparison();
  comparison.info = { comparison: 1 } as never;
  vi.spyOn(bridge, 'request').mockResolvedValueOnce({ ok: true, value: 1 } as never);
  const after = async (at: number, seeks: number) => {
    bridge.emit('compared', {
      comparison: 1,
      at,
      end: 9000,
      seeks,
      playback: { playing: false },
      measured: [],
      faults: [],
    } as never);
    await settled();
    return comparison.at;
  };
  await comparison.seek(0);
  expect([await after(9000, 0), await after(0, 1), await after(500, 1)]).toEqual([0, 0, 500]);
});
