import { findOption } from '#session/launch/options.mjs';

/** `synod app` and `npm start` add these themselves. */
const LAUNCHER_SWITCH = /^--(no-sandbox|disable-gpu|ozone-platform-hint=auto)$/;

/**
 * Returns the user's arguments, which may be mixed with Chromium switches.
 * @param bare whether Electron was started with the app's folder as an argument, which is then dropped
 */
export function userArguments(argv: readonly string[], bare: boolean): string[] {
  const args = argv.slice(1);
  const folder = bare ? args.findIndex((argument) => !argument.startsWith('-')) : -1;
  return args.filter((_argument, index) => index !== folder);
}

/** Returns the value of `--user-data-dir`, or `null`. */
export function userDataOf(args: readonly string[]): string | null {
  for (const [index, argument] of args.entries()) {
    if (keyOf(argument) === 'userDataDir') return splitOption(argument)[1] ?? args[index + 1] ?? null;
  }
  return null;
}

/** Whether the arguments need no validation: only switches, none of which concerns the run. */
export function needsNoValidation(args: readonly string[]): boolean {
  return args.every((argument) => argument.startsWith('--')) && !hasRunOption(args);
}

/** Whether the arguments have an option that describes a run. */
export function hasRunOption(args: readonly string[]): boolean {
  return args.some((argument) => ![undefined, 'userDataDir'].includes(keyOf(argument)));
}

/** What a second instance prints before it exits. */
export function handOverText(args: readonly string[]): string {
  const unused = args.filter((one) => /^--?[a-z]/i.test(one) && keyOf(one) === undefined && !LAUNCHER_SWITCH.test(one));
  const advice = 'synod --help lists the options. For a switch of Chromium, close Synod first.';
  const warning = unused.length === 0 ? '' : `synod: not used: ${unused.join(' ')}. ${advice}\n`;
  return `Synod is already open: switching to its window.\n${warning}`;
}

function keyOf(argument: string): string | undefined {
  return findOption('installed', argument)?.[0];
}

/**
 * Encodes a second instance's arguments for `requestSingleInstanceLock`. Uses ASCII, because Electron delivers `null`
 * for text that mixes spaces with characters outside Latin-1.
 */
export function packArguments(args: readonly string[], folder: string): { readonly start: string } {
  return { start: Buffer.from(JSON.stringify({ args, folder })).toString('base64') };
}

export function splitOption(argument: string): [string, string | null] {
  const equals = argument.indexOf('=');
  if (!argument.startsWith('--') || equals < 0) return [argument, null];
  return [argument.slice(0, equals), argument.slice(equals + 1)];
}
