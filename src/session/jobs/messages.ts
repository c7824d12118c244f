import type { FailureText } from '#util/system-failure.ts';

export interface PieceMessage {
  readonly piece: unknown;
}

export type PieceAnswer =
  | { readonly type: 'news'; readonly news: { readonly type: string } }
  | { readonly type: 'result'; readonly result: unknown }
  | { readonly type: 'failed'; readonly failure: FailureText }
  /** `refused` marks an impossible request. Otherwise the error is a bug, and `message` holds its stack. */
  | { readonly type: 'error'; readonly message: string; readonly refused: boolean };
