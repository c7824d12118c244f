import { expect, it, vi } from 'vitest';
import { ref } from 'vue';
import { useChartPointer } from '#renderer/chart/use-chart-pointer.ts';

function chart() {
  const calls = { pan: vi.fn<() => void>(), zoom: vi.fn<() => void>(), pick: vi.fn<() => void>() };
  return { ...calls, ...useChartPointer({ field: ref(document.createElement('div')), act: () => false, ...calls }) };
}

const finger = (pointerId: number, clientX: number) =>
  new PointerEvent('pointerdown', { pointerId, clientX, clientY: 0, pointerType: 'touch' });

it('a tap on a chart picks, and keeps its tooltip until the focus leaves', () => {
  const { press, release, leave, blur, pick, pointer } = chart();
  for (const handle of [press, release, leave]) handle(finger(1, 50));
  expect(pick).toHaveBeenCalledOnce();
  expect(pointer.value).toEqual({ x: 50, y: 0 });
  blur();
  expect(pointer.value).toBeNull();
});

it('two fingers zoom a chart, and neither pan nor pick', () => {
  const { press, move, release, pan, zoom, pick } = chart();
  press(finger(1, 50));
  press(finger(2, 100));
  move(finger(2, 150));
  release(finger(2, 150));
  release(finger(1, 50));
  expect(zoom.mock.calls).toEqual([[2, 50]]);
  expect(pan).not.toHaveBeenCalled();
  expect(pick).not.toHaveBeenCalled();
});
