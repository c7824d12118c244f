import type { Speed } from '#cluster/events/frames.ts';

export function speedText(speed: Speed): string {
  if (speed === 'max') return 'Max';
  const whole = 1 / speed;
  if (speed < 1 && Math.abs(whole - Math.round(whole)) < 1e-9) return `1/${Math.round(whole)}×`;
  return `${Number(speed.toFixed(2))}×`;
}
