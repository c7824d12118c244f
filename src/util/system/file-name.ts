/** File names that Windows accepts. Its rules are stricter than those of macOS and Linux. */

/** Names of devices, with or without an extension. */
const RESERVED = /^(con|prn|aux|nul|(?:com|lpt)[1-9¹²³]) *(?:\.|$)/i;
/** The longest name in letters. At four bytes each, an extension still fits within 255 bytes. */
const LETTERS_MAX = 60;

/** Why Windows refuses or alters the name of a file or folder; `null` if it does neither. */
export function windowsNameProblem(name: string): string | null {
  const character = [...name].find((one) => one < ' ' || '<>:"|?*'.includes(one));
  if (character !== undefined) return `Windows does not allow ${JSON.stringify(character)} in a name`;
  if (/[. ]$/.test(name)) return 'Windows does not allow a name to end with a dot or a space';
  const device = RESERVED.exec(name)?.[1];
  return device === undefined ? null : `Windows reserves the name ${device} for a device`;
}

/** Turns a title into a file name, without extension, that is valid on every system. */
export function fileName(title: string): string {
  const letters = [...title.toLowerCase().replace(/[^\p{L}\p{N}]+/gu, '-')];
  const name = letters.slice(0, LETTERS_MAX).join('').replace(/^-|-$/g, '');
  return RESERVED.test(name) ? `${name}-run` : name || 'run';
}

/** The last part of a file's path, without `node:path`. In a POSIX path, a backslash belongs to the name. */
export function basename(path: string): string {
  return path.split(path.startsWith('/') ? '/' : /[/\\]/).findLast((part) => part !== '') ?? '';
}
