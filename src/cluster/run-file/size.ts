/** The size limit of a run file, also applied to its text's length in UTF-16 code units. */
export const RUN_FILE_BYTES_MAX = 32 * 1024 * 1024;
const PROGRAM_FILE_BYTES_MAX = 256 * 1024 * 1024;
export const FILE_START_BYTES = 4096;

/** The limit for a file that starts with this text. The run of a program also holds the program's output. */
export function bytesMaxOf(start: string): number {
  return /"protocol"\s*:\s*"program"/.test(start.slice(0, FILE_START_BYTES))
    ? PROGRAM_FILE_BYTES_MAX
    : RUN_FILE_BYTES_MAX;
}

export function tooLargeText(size: number, max = RUN_FILE_BYTES_MAX): string {
  return `the file is too large for a run: ${size.toLocaleString('en')} bytes, more than ${max.toLocaleString('en')}`;
}
