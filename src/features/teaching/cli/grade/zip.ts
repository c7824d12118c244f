/** Reads zips in memory. Nothing is extracted, so an entry's name is only ever a label. */
import { isUtf8 } from 'node:buffer';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import { fromBufferPromise, getFileNameLowLevel, openPromise, type Entry, type ZipFile } from 'yauzl';
import { RUN_FILE_BYTES_MAX, tooLargeText } from '#cluster/run-file/size.ts';
import { Refusal } from '#util/refusal.ts';

const UTF8_FLAG = 0x800;
const [MODE_TYPE, MODE_LINK] = [0o170000, 0o120000];
/** Decoding would refuse the whole zip for one odd name. */
const OPTIONS = { autoClose: false, decodeStrings: false };
const DAMAGED = 'the zip is damaged or incomplete. Ask for it again';

/** Counts what is taken from a zip. */
export class ZipBudget {
  readonly #entriesMax: number;
  readonly #megabytesMax: number;
  #entries = 0;
  #bytes = 0;

  constructor(limits: { readonly entries: number; readonly megabytes: number }) {
    this.#entriesMax = limits.entries;
    this.#megabytesMax = limits.megabytes;
  }

  /** @throws Refusal, and counts nothing, if that would exceed a limit */
  spend(entries: number, bytes: number): void {
    const refuse = (limit: number, unit: string): never => {
      throw new Refusal(
        `the zip holds more than ${limit.toLocaleString('en')} ${unit}. Unpack what you need, and grade that`,
      );
    };
    if (this.#entries + entries > this.#entriesMax) refuse(this.#entriesMax, 'files and folders');
    if (this.#bytes + bytes > this.#megabytesMax * 1e6) refuse(this.#megabytesMax, 'MB');
    this.#entries += entries;
    this.#bytes += bytes;
  }
}

interface ZipEntry {
  /** With `/` between its parts, and at the end of a folder's name. */
  readonly name: string;
  /** @throws Refusal if this entry cannot be unpacked */
  read(): Promise<Buffer>;
}

interface OpenZip {
  readonly entries: readonly ZipEntry[];
  close(): void;
}

/** @param source a path, or the zip itself @throws Refusal if it is damaged or has too many entries */
export async function openZip(source: string | Buffer, budget: ZipBudget): Promise<OpenZip> {
  const opening = typeof source === 'string' ? openPromise(source, OPTIONS) : fromBufferPromise(source, OPTIONS);
  const zip = await opening.catch(refuseDamage);
  try {
    budget.spend(zip.entryCount, 0);
    const entries: ZipEntry[] = [];
    for await (const entry of zip.eachEntry())
      entries.push({ name: nameOf(entry), read: () => unpack(zip, entry, budget).catch(refuseDamage) });
    return { entries, close: () => zip.close() };
  } catch (error) {
    zip.close();
    return refuseDamage(error);
  }
}

/** macOS writes names in UTF-8 without saying so. */
function nameOf({ fileNameRaw, extraFields }: Entry): string {
  return getFileNameLowLevel(isUtf8(fileNameRaw) ? UTF8_FLAG : 0, fileNameRaw, extraFields, false).normalize();
}

async function unpack(zip: ZipFile, entry: Entry, budget: ZipBudget): Promise<Buffer> {
  if (entry.isEncrypted()) throw new Refusal('the file is protected by a password. Ask for a zip without one');
  if (!entry.canDecodeFileData())
    throw new Refusal('the file is compressed by a method other than Deflate. Unpack it, and grade that');
  if (((entry.externalFileAttributes >>> 16) & MODE_TYPE) === MODE_LINK)
    throw new Refusal('this is a link to a file. Ask for the file itself');
  if (entry.uncompressedSize > RUN_FILE_BYTES_MAX)
    throw new Refusal(`${tooLargeText(entry.uncompressedSize)}. If it is a zip, unpack it first`);
  budget.spend(0, entry.uncompressedSize);
  // The stream fails as soon as it exceeds the declared size.
  const bytes = await buffer(await zip.openReadStreamPromise(entry));
  if (crc32(bytes) !== entry.crc32) throw new Refusal(DAMAGED);
  return bytes;
}

/** A failed system call is not the zip's fault. */
function refuseDamage(error: unknown): never {
  throw error instanceof Refusal || (error instanceof Error && 'syscall' in error) ? error : new Refusal(DAMAGED);
}
