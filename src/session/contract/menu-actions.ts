/** The core's actions that the menu bar can ask the window to perform. */
export const coreMenuActions = [
  'new-run',
  'given',
  'open',
  'save',
  'save-as',
  'save-scenario',
  'undo',
  'redo',
  'play-pause',
  'step',
  'step-phase',
  'step-back',
  'previous-mark',
  'next-mark',
  'go-live',
  'fork',
  'by-hand',
  'toggle-theme',
  'manual',
  'show-shortcuts',
  'reset-layout',
  'report-problem',
  'about',
] as const;

export type CoreMenuAction = (typeof coreMenuActions)[number];
