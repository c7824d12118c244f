/** Units of stored values: times in µs, shares from 0 to 1, `×` for factors. */
export type Unit = 'share' | 'µs' | '×' | 'bytes/s' | 'packets' | 'count' | 'percent' | '';

/** Shows a setting only while the choice `when.field` has one of the values `when.is`. */
export interface Conditional {
  readonly when?: { readonly field: string; readonly is: readonly string[] };
}

export function isShown({ when }: Conditional, settings: { readonly [field: string]: unknown }): boolean {
  return when === undefined || when.is.includes(String(settings[when.field]));
}

/** `fixed` explains why a setting cannot change during a run. If absent, the setting can change at any time. */
interface Fixable {
  readonly fixed?: string;
}

/** A numeric setting. The bounds apply in the UI; a file may exceed them. */
export interface NumberRange extends Conditional, Fixable {
  readonly type: 'number';
  readonly label: string;
  readonly unit: Unit;
  readonly min: number;
  readonly max: number;
  /** Set if the number is a server with this role, or 0 for none. */
  readonly role?: string;
  readonly meaning: string;
}

export interface Choice extends Conditional, Fixable {
  readonly type: 'choice';
  readonly label: string;
  readonly choices: readonly {
    readonly value: string;
    readonly label: string;
    readonly meaning?: string;
    /** A warning, if the option can break the guarantees that clients rely on. */
    readonly unsafe?: string;
  }[];
  readonly meaning: string;
}

export interface Flag extends Conditional, Fixable {
  readonly type: 'flag';
  readonly label: string;
  readonly meaning: string;
}

export type Setting = NumberRange | Choice | Flag;

export interface SettingGroup {
  readonly title: string;
  readonly fields: { readonly [field: string]: Setting };
}
