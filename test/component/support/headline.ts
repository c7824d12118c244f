import { headlineOf } from '#view/model/headline/headline.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { scene, type TestScene } from './mounting.ts';

export async function opened(name: string): Promise<TestScene> {
  const on = await scene();
  if (!(await on.run.switchRun('Open', on.bridge.request('library:open', { name }))))
    throw new Error(`the library has no ${name}`);
  return on;
}

export function fullHeadline({ run }: TestScene, slot = slotInFocus(run.world!, null)): string {
  const { lead, rest, why } = headlineOf(run.world!, slot, false);
  return `${lead} ${rest} ${why}`.trim();
}
