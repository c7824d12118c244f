import type { MenuItemConstructorOptions } from 'electron';
import { expect, test, vi } from 'vitest';
import { menuTemplate } from '#electron/main/menu.ts';

test('on macOS, editing keys come from roles, and no menu entry takes a typing key', () => {
  const features = { file: [{ label: 'Lab', action: 'lab', accelerator: 'E' }], run: [] } as const;
  const menus = menuTemplate(
    { act: vi.fn<() => void>(), features, recent: [], disabled: [], openRecent: vi.fn<() => void>(), developer: false },
    true,
  );
  const entries = menus.flatMap((menu) => (menu.submenu as MenuItemConstructorOptions[] | undefined) ?? menu);
  expect(entries.map(({ role }) => role)).toEqual(
    expect.arrayContaining(['undo', 'redo', 'cut', 'copy', 'paste', 'selectAll', 'appMenu', 'windowMenu']),
  );
  for (const key of entries.flatMap(({ accelerator }) => accelerator ?? []))
    expect(key).toMatch(/^CmdOrCtrl\+.*[^ZXCVA]$/);
});
