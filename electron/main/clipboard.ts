/** The main process accesses the clipboard for the page, which has no clipboard permission. */
import { clipboard, ClipboardItem, nativeImage, type NativeImage } from 'electron';
import type { CoreOutput } from '#session/contract/contract.ts';

/** The clipboard API before Electron 44. */
interface LegacyClipboard {
  readonly writeImage?: (image: NativeImage) => void;
}

export async function copyToClipboard(what: CoreOutput<'copy'>): Promise<null> {
  const older = clipboard as LegacyClipboard;
  if ('text' in what) await clipboard.writeText(what.text);
  else if (older.writeImage !== undefined) older.writeImage(nativeImage.createFromBuffer(Buffer.from(what.png)));
  else
    await clipboard.write([
      new ClipboardItem({ 'image/png': new Blob([Buffer.from(what.png)], { type: 'image/png' }) }),
    ]);
  return null;
}
