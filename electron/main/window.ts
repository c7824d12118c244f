import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { BrowserWindow, nativeTheme, screen, type Rectangle } from 'electron';
import type { DocumentState } from '#session/files/document.ts';
import { APP_PAGE } from './security/asset.ts';
import { zoomWithKeys } from './zoom.ts';
import { visibleText } from '#util/printable.ts';

const SIZE = { width: 1440, height: 900 };
/** The minimum window size. It fits 1024 × 600, and 1366 × 768 at 125 %, with a task bar and title bar. */
const SIZE_MIN = { width: 360, height: 480 };
/** The page's background in each theme, to avoid a flash before the first paint. */
const BACKGROUND = { light: '#f5f7f7', dark: '#0e1214' };
const SAVE_AFTER_MS = 400;
/** Upper bound for a saved size or coordinate, px. */
const COORDINATE_MAX = 20_000;
/** At least this much of a remembered window must be on a screen, px. */
const VISIBLE_MIN = 100;

interface WindowBounds extends Rectangle {
  readonly maximized: boolean;
}

export function openWindow(outDir: string, boundsFile: string): BrowserWindow {
  const bounds = readBounds(boundsFile);
  const { workAreaSize: screenSize } = screen.getPrimaryDisplay();
  const window = new BrowserWindow({
    width: Math.min(SIZE.width, screenSize.width),
    height: Math.min(SIZE.height, screenSize.height),
    ...(bounds !== null && { x: bounds.x, y: bounds.y, width: bounds.width, height: bounds.height }),
    minWidth: SIZE_MIN.width,
    minHeight: SIZE_MIN.height,
    title: 'Synod',
    icon: join(outDir, 'main', 'icon.png'),
    show: false,
    autoHideMenuBar: true,
    backgroundColor: nativeTheme.shouldUseDarkColors ? BACKGROUND.dark : BACKGROUND.light,
    webPreferences: {
      preload: join(outDir, 'preload', 'preload.cjs'),
      sandbox: true,
      contextIsolation: true,
      nodeIntegration: false,
      nodeIntegrationInWorker: false,
      nodeIntegrationInSubFrames: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
      navigateOnDragDrop: false,
      safeDialogs: true,
    },
  });
  if (bounds?.maximized === true) window.maximize();
  window.show();
  // The page must not replace the title that `showDocument` sets.
  window.on('page-title-updated', (event) => event.preventDefault());
  rememberBounds(window, boundsFile);
  zoomWithKeys(window.webContents);
  void window.loadURL(APP_PAGE);
  return window;
}

export function showDocument(window: BrowserWindow, { title, path, edited }: DocumentState): void {
  const name = visibleText(path === null ? title : basename(path));
  window.setTitle(`${edited ? '• ' : ''}${name === '' ? '' : `${name} – `}Synod`);
  if (process.platform !== 'darwin') return;
  window.setRepresentedFilename(path ?? '');
  window.setDocumentEdited(edited);
}

function readBounds(file: string): WindowBounds | null {
  try {
    const bounds: unknown = JSON.parse(readFileSync(file, 'utf8'));
    return isBounds(bounds) && screen.getAllDisplays().some((display) => overlaps(display.workArea, bounds))
      ? bounds
      : null;
  } catch {
    // The file is missing or damaged: use the default bounds.
    return null;
  }
}

/** Validated by hand, because loading a schema library would delay the window. */
function isBounds(given: unknown): given is WindowBounds {
  if (typeof given !== 'object' || given === null) return false;
  const { x, y, width, height, maximized } = given as { readonly [K in keyof WindowBounds]?: unknown };
  const isIntegerIn = (value: unknown, min: number, max: number): boolean =>
    Number.isSafeInteger(value) && min <= (value as number) && (value as number) <= max;
  return (
    isIntegerIn(x, -COORDINATE_MAX, COORDINATE_MAX) &&
    isIntegerIn(y, -COORDINATE_MAX, COORDINATE_MAX) &&
    isIntegerIn(width, SIZE_MIN.width, COORDINATE_MAX) &&
    isIntegerIn(height, SIZE_MIN.height, COORDINATE_MAX) &&
    typeof maximized === 'boolean'
  );
}

function overlaps(area: Rectangle, bounds: Rectangle): boolean {
  const width = Math.min(area.x + area.width, bounds.x + bounds.width) - Math.max(area.x, bounds.x);
  const height = Math.min(area.y + area.height, bounds.y + bounds.height) - Math.max(area.y, bounds.y);
  return width >= VISIBLE_MIN && height >= VISIBLE_MIN;
}

function rememberBounds(window: BrowserWindow, file: string): void {
  let timer: NodeJS.Timeout | undefined;
  const save = (): void => {
    clearTimeout(timer);
    timer = undefined;
    if (window.isDestroyed()) return;
    const bounds: WindowBounds = { ...window.getNormalBounds(), maximized: window.isMaximized() };
    try {
      mkdirSync(dirname(file), { recursive: true });
      // Write in place, since Windows may refuse a rename. `readBounds` ignores a half-written file.
      writeFileSync(file, JSON.stringify(bounds));
    } catch {
      // A full or read-only disk: the window opens at its usual place next time.
    }
  };
  const saveSoon = (): void => {
    clearTimeout(timer);
    timer = setTimeout(save, SAVE_AFTER_MS);
  };
  window.on('resize', saveSoon);
  window.on('move', saveSoon);
  window.on('close', () => {
    if (timer !== undefined) save();
  });
}
