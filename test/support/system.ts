/** What differs between systems. Where a condition of `test.runIf` is false, `npm test` lists the test as not run. */

/** For /proc, /dev/full and the options of util-linux. */
export const LINUX = process.platform === 'linux';

/** For `sh`, signals, file modes, devices and symbolic links. */
export const POSIX = process.platform !== 'win32';

/** Python's installer for Windows provides no python3. */
export const PYTHON = POSIX ? 'python3' : 'python';
