import type { LossCause } from '../packet.ts';

/** Why a transmission failed: a cause of packet loss, where `dead` is a receiver without power. */
export type TransmissionLoss = Exclude<LossCause, 'broken'>;

/**
 * Why a packet waits on a TCP connection. Besides a failed transmission: `order`, the receiver still lacks an earlier
 * packet; `backoff`, the sender transmits nothing new until a resend succeeds; `no-ack`, the opposite direction is cut,
 * so nothing is acknowledged. Files store the index, so only append to this list.
 */
export const waitCauses = ['loss', 'cut', 'dead', 'corrupt', 'queue', 'dropped', 'order', 'backoff', 'no-ack'] as const;
export type WaitCause = (typeof waitCauses)[number];

export function isTransmissionLoss(cause: WaitCause): cause is TransmissionLoss {
  return cause !== 'order' && cause !== 'backoff' && cause !== 'no-ack';
}

export type TcpEvent =
  /** A packet cannot arrive yet. If a transmission failed, `progress` (0 to 1) is how far it got. */
  | { readonly type: 'waiting'; readonly packet: number; readonly cause: WaitCause; readonly progress: number }
  /** A waiting packet leaves its sender again, and is expected at `due` (µs). */
  | { readonly type: 'resent'; readonly packet: number; readonly due: number };

/** An event that the router asks the scheduler to log. */
export type RouterEvent =
  | TcpEvent
  | { readonly type: 'held'; readonly packet: number; readonly progress: number }
  | { readonly type: 'lost'; readonly packet: number; readonly cause: LossCause; readonly progress: number };
