/** A view that covers the run, and takes over some of its actions. */
export interface Cover {
  readonly actions: Readonly<Record<string, ActionOverride>>;
  takesKeysOf(action: string): boolean;
}

/** Replaces an action while another view covers the run. The replacement works even if the run blocks the action. */
export interface ActionOverride {
  readonly title?: string | (() => string);
  readonly meaning?: string;
  /** Whether the button looks disabled. A press still counts, because the view's state may lag behind. */
  readonly isIdle?: () => boolean;
  readonly perform: () => unknown;
}
