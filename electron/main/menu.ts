/** The application menu. Actions are forwarded to the page, which handles them like its own buttons. */
import type { MenuItemConstructorOptions } from 'electron';
import type { MenuAction } from '#entry/window/contract.ts';
import type { CoreMenuAction } from '#session/contract/menu-actions.ts';
import { dateText, recentText } from '#util/format.ts';
import { RECENT_MAX, type RecentRun } from '#cluster/replay/timeline.ts';

interface MenuEntry {
  readonly label: string;
  readonly action: MenuAction;
  readonly accelerator?: string | undefined;
}

/** What the features add: to *File*, after the ways to start a run, and to the end of *Run*. */
export type FeatureMenus = Readonly<Record<'file' | 'run', readonly MenuEntry[]>>;

interface MenuOptions {
  act(action: MenuAction): void;
  readonly features: FeatureMenus;
  readonly recent: readonly RecentRun[];
  /** The actions that the open lesson or challenge rules out. */
  readonly disabled: readonly string[];
  openRecent(id: string): void;
  /** Adds Reload and Developer Tools. */
  readonly developer: boolean;
}

export function menuTemplate(
  { act, features, recent, disabled, openRecent, developer }: MenuOptions,
  mac: boolean,
): MenuItemConstructorOptions[] {
  // Keys without a modifier are only displayed. The page handles them, because it knows when the user is typing.
  const itemOf = ({ label, action, accelerator }: MenuEntry): MenuItemConstructorOptions => ({
    label,
    enabled: !disabled.includes(action),
    click: () => act(action),
    // macOS would take such keys from text fields, so they are omitted there.
    ...(accelerator !== undefined &&
      (!mac || accelerator.includes('+')) && { accelerator, registerAccelerator: accelerator.includes('+') }),
  });
  const item = (label: string, action: CoreMenuAction, accelerator?: string) => itemOf({ label, action, accelerator });
  const separator: MenuItemConstructorOptions = { type: 'separator' };
  return [
    ...(mac ? [{ role: 'appMenu' } as const] : []),
    {
      label: '&File',
      submenu: [
        item('New Run…', 'new-run', 'CmdOrCtrl+N'),
        item('Start from a Given State…', 'given'),
        ...features.file.map(itemOf),
        item('Open…', 'open', 'CmdOrCtrl+O'),
        {
          label: 'Recent Runs',
          enabled: recent.length > 0,
          submenu: [
            ...recent.slice(0, RECENT_MAX).map((run) => ({ label: recentLabel(run), click: () => openRecent(run.id) })),
            ...(recent.length > RECENT_MAX ? [{ label: 'Older runs are under the run’s title', enabled: false }] : []),
          ],
        },
        separator,
        item('Save', 'save', 'CmdOrCtrl+S'),
        item('Save As…', 'save-as', 'CmdOrCtrl+Shift+S'),
        item('Save as Scenario…', 'save-scenario'),
        separator,
        { role: mac ? 'close' : 'quit' },
      ],
    },
    {
      label: '&Edit',
      submenu: [
        // These accelerators are only displayed, because undo in a text field must not undo the run.
        { ...item('Undo', 'undo', mac ? undefined : 'CmdOrCtrl+Z'), registerAccelerator: false },
        { ...item('Redo', 'redo', mac ? undefined : 'CmdOrCtrl+Shift+Z'), registerAccelerator: false },
        separator,
        // On macOS, ⌘Z works in a text field only if the menu has these roles. Outside a text field, the page handles
        // the key before the menu does.
        ...(mac
          ? ([
              { role: 'undo', label: 'Undo Typing' },
              { role: 'redo', label: 'Redo Typing' },
            ] as const)
          : []),
        { role: 'cut' },
        { role: 'copy' },
        { role: 'paste' },
        { role: 'selectAll' },
      ],
    },
    {
      label: '&Run',
      submenu: [
        item('Play or Pause', 'play-pause', 'Space'),
        item('One Step', 'step', '.'),
        item('One Phase', 'step-phase', '/'),
        item('By Hand, or Let It Run', 'by-hand'),
        separator,
        item('One Step Back', 'step-back', ','),
        item('Previous Mark', 'previous-mark', '<'),
        item('Next Mark', 'next-mark', '>'),
        item('Go Live', 'go-live', 'End'),
        separator,
        item('Fork Here', 'fork', 'F'),
        separator,
        ...features.run.map(itemOf),
      ],
    },
    {
      label: '&View',
      submenu: [
        item('Light or Dark', 'toggle-theme'),
        item('Reset Layout', 'reset-layout'),
        separator,
        { role: 'zoomIn' },
        { role: 'zoomOut' },
        { role: 'resetZoom' },
        { role: 'togglefullscreen' },
        ...(developer ? [separator, { role: 'reload' } as const, { role: 'toggleDevTools' } as const] : []),
      ],
    },
    ...(mac ? [{ role: 'windowMenu' } as const] : []),
    {
      role: 'help',
      submenu: [
        item('Manual', 'manual', 'F1'),
        item('Shortcuts', 'show-shortcuts', '?'),
        item('Report a Problem…', 'report-problem'),
        item('About Synod', 'about'),
      ],
    },
  ];
}

/** Doubles ampersands, because a single one would underline the next letter. */
function recentLabel(run: RecentRun): string {
  return `${run.name} (${recentText(run)}) ${dateText(run.saved)}`.replaceAll('&', '&&');
}
