/** Keys and chords: how they are written down, shown, and recognised. */

/**
 * A chord as the registry writes it: `Space`, `.`, `Shift+J`, `Mod+N`. `Mod` is Command on a Mac, Control elsewhere.
 */
export type Chord = string;

const isMac = (): boolean => navigator.platform.startsWith('Mac');

const shown: Record<string, string> = { ArrowUp: '↑', ArrowDown: '↓', ArrowLeft: '←', ArrowRight: '→', Escape: 'Esc' };

/** The keys of a chord as a person finds them on the keyboard: `['Ctrl', 'Shift', 'L']`. */
export function keyNames(chord: Chord): string[] {
  return parts(chord).map((part) => {
    if (part === 'Mod') return isMac() ? '⌘' : 'Ctrl';
    if (part === 'Shift' && isMac()) return '⇧';
    return shown[part] ?? part;
  });
}

/** Whether this key press is the chord. Shift is part of `?` itself and is asked for only where it is written. */
export function matches(chord: Chord, event: KeyboardEvent): boolean {
  const wanted = parts(chord);
  const key = wanted.at(-1)!;
  if (wanted.includes('Mod') !== (isMac() ? event.metaKey : event.ctrlKey)) return false;
  if (event.altKey || (isMac() ? event.ctrlKey : event.metaKey)) return false;
  const letter = /^[A-Z0-9]$/.test(key);
  if ((letter || wanted.includes('Shift')) && wanted.includes('Shift') !== event.shiftKey) return false;
  if (key === 'Space') return event.key === ' ';
  return letter ? letterOf(event) === key : event.key === key;
}

/**
 * The letter or digit of a key press. Where a layout has other letters there (Greek) or accents for digits (French),
 * the place of the key says it.
 */
function letterOf({ key, code }: KeyboardEvent): string {
  if (/^[A-Za-z0-9]$/.test(key)) return key.toUpperCase();
  const [, letter, digit] = /^(?:Key([A-Z])|Digit([0-9]))$/.exec(code) ?? [];
  if (digit !== undefined) return digit;
  return letter !== undefined && /^\p{L}$/u.test(key) ? letter : key;
}

/** Function keys and chords with `Mod` write nothing; a field has its own undo and redo. */
function isForField(event: KeyboardEvent): boolean {
  const hasMod = isMac() ? event.metaKey : event.ctrlKey;
  return hasMod ? ['Z', 'Y'].includes(letterOf(event)) : !/^F\d+$/.test(event.key);
}

/** Whether the focus is where this key belongs, however it got there: in a text field, a menu, a dialog. */
export function isTakingKeys(event: KeyboardEvent): boolean {
  const { target } = event;
  if (!(target instanceof HTMLElement)) return false;
  if ((target.isContentEditable || target.matches('textarea, select, input')) && isForField(event)) return true;
  return target.closest('[aria-modal="true"], [role="menu"], [role="listbox"], [role="alertdialog"]') !== null;
}

/** Whether this key means something to the control that was reached with the keyboard, and so nothing to the window. */
export function belongsToFocus(event: KeyboardEvent): boolean {
  const target = event.target;
  if (!(target instanceof HTMLElement)) return false;
  if (isTakingKeys(event) || target.closest('[role="dialog"]') !== null) return true;
  // Letters choose in a list that is closed.
  if (target.matches('[role="combobox"]') && event.key.length === 1) return true;
  const moving = ['Home', 'End', 'PageUp', 'PageDown'].includes(event.key);
  if (
    moving &&
    target.closest('[role="slider"], [role="list"], [role="separator"], [role="tablist"], [role="grid"]') !== null
  )
    return true;
  if (event.key !== ' ' && event.key !== 'Enter') return false;
  return target.matches('button, a, [role="button"], [role="switch"], [tabindex="0"]:not([role="slider"])');
}

function parts(chord: Chord): string[] {
  return chord === '+' ? ['+'] : chord.split('+');
}
