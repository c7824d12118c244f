export type FileOperation = 'read' | 'write';

interface SystemFault {
  /** Clause for the middle of a sentence: `the disk is full`. */
  readonly reason: string;
  /** Sentence that says what to do. */
  readonly remedy: string;
}

type SystemErrorTexts = readonly [reason: string, writing: string, reading?: string];

const MAKE_ROOM = 'Make room, or use another disk.';
const OWN_FOLDER = 'Use a folder of your own.';
const CLOSE_OTHERS = 'Close other programs, and try again.';
const RAISE_LIMIT = 'Close other programs or raise the limit (ulimit -n), and try again.';
const CHECK_PATH = 'Check the path.';

const texts: { readonly [code: string]: SystemErrorTexts } = {
  ENOSPC: ['the disk is full', MAKE_ROOM],
  EDQUOT: ['your disk quota is used up', MAKE_ROOM],
  EFBIG: ['that disk cannot hold files of this size', 'Use another disk.'],
  EACCES: ['permission is denied', OWN_FOLDER, 'Ask its owner for permission, or copy it to a folder of your own.'],
  EPERM: ['the system does not permit it', OWN_FOLDER, 'Ask its owner for permission.'],
  EROFS: ['that disk is read-only', 'Use another disk.'],
  ENOENT: ['that folder does not exist', 'Create it, or use another folder.', CHECK_PATH],
  ENOTDIR: ['part of the path is a file, not a folder', CHECK_PATH, CHECK_PATH],
  EEXIST: ['a file of that name is in the way', 'Move that file, or use another name.', CHECK_PATH],
  EISDIR: ['it is a folder', 'Use another name.', 'Name a file in it.'],
  ENAMETOOLONG: ['the name is too long', 'Use a shorter name.', CHECK_PATH],
  ELOOP: ['its symbolic links form a loop', 'Use another name.', CHECK_PATH],
  EMFILE: ['too many files are open', RAISE_LIMIT, RAISE_LIMIT],
  ENFILE: ['too many files are open', CLOSE_OTHERS, CLOSE_OTHERS],
  ENOMEM: ['the computer is out of memory', CLOSE_OTHERS, CLOSE_OTHERS],
  EAGAIN: ['too many processes or threads are running', CLOSE_OTHERS, CLOSE_OTHERS],
  EBUSY: ['another program uses it', 'Close that program, and try again.', 'Close that program, and try again.'],
  ETXTBSY: ['another program uses it', 'Close that program, and try again.', 'Close that program, and try again.'],
  EIO: ['the disk reports an error', 'Use another disk, and check this one.', 'Check the disk.'],
  ESTALE: [
    'the network folder is no longer connected',
    'Connect it again, or use another folder.',
    'Connect it again.',
  ],
  ETIMEDOUT: ['the network folder does not respond', 'Connect it again, or use another folder.', 'Connect it again.'],
};

const READ_MISSING = 'there is no such file';

export function systemCode(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : '';
  return typeof code === 'string' ? code : '';
}

export function systemFault(error: unknown, attempt: FileOperation): SystemFault {
  const code = systemCode(error);
  // Windows gives this code both for a file that is open elsewhere and for one that is read-only.
  if (code === 'EPERM' && ['rename', 'unlink'].includes((error as NodeJS.ErrnoException).syscall ?? ''))
    return {
      reason: 'it is open in another program, or write-protected',
      remedy: 'Close it there or remove the protection, and try again.',
    };
  const known = Object.hasOwn(texts, code) ? texts[code] : undefined;
  if (known === undefined) {
    const reason = error instanceof Error ? error.message : String(error);
    return { reason, remedy: attempt === 'write' ? 'Use another folder.' : CHECK_PATH };
  }
  const [reason, writing, reading = 'Try again, or copy it to another disk.'] = known;
  if (attempt === 'write') return { reason, remedy: writing };
  return { reason: code === 'ENOENT' ? READ_MISSING : reason, remedy: reading };
}
