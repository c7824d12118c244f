/** A page reads the files that the user picks or drops, and offers downloads. A path is a bare name. */
import { markedIfTable, type FileAccess } from '#session/files/file-access.ts';
import type { CoreOutput } from '#session/contract/contract.ts';
import { FILE_START_BYTES } from '#cluster/run-file/size.ts';
import { checkSize, readText } from '#session/files/read-text.ts';
import { Refusal } from '#util/refusal.ts';

/** A browser may first ask the user where to put a download. */
const DOWNLOAD_KEPT_MS = 600_000;

let picked: File | undefined;

export const browserFiles: FileAccess = {
  open: (_title, filters) =>
    new Promise((resolve) => {
      const accept = filters[0]!.extensions.map((extension) => `.${extension}`).join();
      const input = Object.assign(document.createElement('input'), { type: 'file', accept, hidden: true });
      for (const type of ['change', 'cancel'])
        input.addEventListener(type, () => {
          picked = input.files?.[0];
          input.remove();
          resolve(picked?.name ?? null);
        });
      document.body.appendChild(input).click();
    }),
  read: () => readBrowserFile(picked!),
  save: async (_title, proposed) => proposed,
  replace: async () => true,
  async write(name, data) {
    // With a type for text, browsers append .txt to the name.
    const blob = new Blob([markedIfTable(name, data) as BlobPart], { type: 'application/octet-stream' });
    const href = URL.createObjectURL(blob);
    Object.assign(document.createElement('a'), { href, download: name }).click();
    setTimeout(() => URL.revokeObjectURL(href), DOWNLOAD_KEPT_MS);
  },
  reportText: needsDesktop,
  pageTemplate: needsDesktop,
};

export function needsDesktop(): never {
  throw new Refusal('this needs the desktop app of Synod');
}

export function readBrowserFile(file: File): Promise<string> {
  return readText(file.name, async () => {
    checkSize(file.name, file.size, new Uint8Array(await file.slice(0, FILE_START_BYTES).arrayBuffer()));
    return new Uint8Array(await file.arrayBuffer());
  });
}

export function onDrop(take: (files: readonly File[]) => void): void {
  for (const type of ['dragover', 'drop'] as const)
    addEventListener(type, (event) => {
      if (!event.dataTransfer?.types.includes('Files')) return;
      // Otherwise the browser leaves the page, to show the file.
      event.preventDefault();
      if (type === 'drop') take([...event.dataTransfer.files]);
    });
}

function writeClipboard(parts: { readonly [type: string]: BlobPart }): Promise<void> {
  const blobs = Object.entries(parts).map(([type, data]) => [type, new Blob([data], { type })] as const);
  return navigator.clipboard.write([new ClipboardItem(Object.fromEntries(blobs))]);
}

export async function copyInBrowser(what: CoreOutput<'copy'>): Promise<null> {
  try {
    if ('png' in what) await writeClipboard({ 'image/png': what.png });
    else if (what.html === undefined) await navigator.clipboard.writeText(what.text);
    else await writeClipboard({ 'text/plain': what.text, 'text/html': what.html });
    return null;
  } catch {
    throw new Refusal(
      'the browser does not let this page use the clipboard. Download the page, and open it from there',
    );
  }
}
