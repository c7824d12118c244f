import { expect, test } from '../fixtures.ts';
import { registry } from '../monkey/registry.ts';

test('the menu bar has one entry for each of its actions, of the core and of the features @slow', async ({ synod }) => {
  await expect.poll(() => synod.inMain(({ Menu }) => Menu.getApplicationMenu() !== null)).toBe(true);
  const sent = await synod.inMain(({ Menu, BrowserWindow }) => {
    const { webContents } = BrowserWindow.getAllWindows()[0]!;
    const actions: string[] = [];
    webContents.send = (_, action) => void actions.push(action);
    for (const entry of Menu.getApplicationMenu()!.items.flatMap(({ submenu }) => submenu!.items))
      if (entry.type === 'normal' && !entry.role) entry.click();
    Reflect.deleteProperty(webContents, 'send');
    return actions;
  });
  expect(sent.toSorted()).toEqual(registry().menuActions.toSorted());
});

test('the menu bar offers no way out of a challenge that can only be solved By hand @slow', async ({ synod }) => {
  const disabled = () =>
    synod.inMain(({ Menu }) =>
      (Menu.getApplicationMenu()?.items ?? [])
        .flatMap(({ submenu }) => submenu!.items)
        .filter(({ type, enabled }) => type === 'normal' && !enabled)
        .map(({ label }) => label),
    );
  await synod.request('learn:open', { name: 'overwrite-by-hand' });
  await expect.poll(disabled).toEqual(expect.arrayContaining(['Play or Pause', 'By Hand, or Let It Run']));
  await synod.request('session:new', { nodes: 3, seed: 1 });
  await expect.poll(disabled).toEqual([]);
});
