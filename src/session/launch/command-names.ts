/**
 * The CLI's commands, for which the installed program opens no window. The list is a separate file so that the
 * packaging scripts can read it.
 */
import names from './command-names.json' with { type: 'json' };

export const commandNames: readonly string[] = names;

export const WINDOW_COMMAND = 'app';
