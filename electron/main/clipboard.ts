/** What a person copies. The page itself may not use the clipboard. */
import { clipboard, ClipboardItem, nativeImage, type NativeImage } from 'electron';
import type { WindowOutput } from '../../src/contract/contract.ts';

/** As it is in versions of Electron before 45. */
interface OlderClipboard {
  readonly writeImage?: (image: NativeImage) => void;
}

export async function copyIt(what: WindowOutput<'copy'>): Promise<null> {
  const older = clipboard as OlderClipboard;
  if ('text' in what) await clipboard.writeText(what.text);
  else if (older.writeImage !== undefined) older.writeImage(nativeImage.createFromBuffer(Buffer.from(what.png)));
  else
    await clipboard.write([
      new ClipboardItem({ 'image/png': new Blob([Buffer.from(what.png)], { type: 'image/png' }) }),
    ]);
  return null;
}
