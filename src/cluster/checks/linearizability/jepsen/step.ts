/** An entry of a Jepsen history whose process, type and function are valid. */
export interface JepsenStep {
  readonly seq: number;
  readonly line: number;
  /** `null` for the nemesis, Jepsen's fault injector. */
  readonly client: string | null;
  readonly type: string;
  readonly f: string;
  readonly fields: { readonly [name in 'f' | 'key' | 'value' | 'time' | 'error']?: unknown };
  refuse(message: string): never;
}

export interface InvocationPair {
  readonly invoke: JepsenStep;
  readonly session: number;
  completion: JepsenStep | null;
}
