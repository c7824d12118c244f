/** The main process accesses the clipboard for the page, which has no clipboard permission. */
import { clipboard, ClipboardItem, nativeImage, type NativeImage } from 'electron';
import type { CoreOutput } from '#session/contract/contract.ts';

/** The clipboard API before Electron 44. */
interface LegacyClipboard {
  readonly writeImage: (image: NativeImage) => void;
  readonly write: (data: { text: string; html: string }) => void;
}

export async function copyToClipboard(what: CoreOutput<'copy'>): Promise<null> {
  const older = 'writeImage' in clipboard ? (clipboard as unknown as LegacyClipboard) : null;
  if ('png' in what) {
    if (older) older.writeImage(nativeImage.createFromBuffer(Buffer.from(what.png)));
    else await write({ 'image/png': Buffer.from(what.png) });
  } else if (what.html === undefined) await clipboard.writeText(what.text);
  else if (older) older.write({ text: what.text, html: what.html });
  else await write({ 'text/plain': what.text, 'text/html': what.html });
  return null;
}

function write(parts: { readonly [type: string]: string | Buffer<ArrayBuffer> }): Promise<void> {
  const blobs = Object.entries(parts).map(([type, data]) => [type, new Blob([data], { type })] as const);
  return clipboard.write([new ClipboardItem(Object.fromEntries(blobs))]);
}
