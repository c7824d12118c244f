/**
 * Makes a text unreadable for someone who opens a file in an editor, or decodes its Base64. It is no secret from a
 * programmer: Synod must be able to show the text offline.
 */
import { strFromU8, strToU8 } from 'fflate/browser';
import { createRandom, nextUint32 } from '#util/random.ts';
import { fromBase64, toBase64 } from './base64.ts';

const PREFIX = 'sealed:';
/** Saved files depend on this number. */
const MASK_SEED = 0x5ea1ed;

/** Returns a text that is already sealed as it is. */
export function sealText(text: string): string {
  return sealedBytes(text) === null ? PREFIX + toBase64(masked(strToU8(text))) : text;
}

/** Returns a text that is not sealed as it is. */
export function unsealText(text: string): string {
  const bytes = sealedBytes(text);
  return bytes === null ? text : strFromU8(masked(bytes));
}

function sealedBytes(text: string): Uint8Array | null {
  return /^sealed:[\w+/=]+$/.test(text) ? fromBase64(text.slice(PREFIX.length)) : null;
}

function masked(bytes: Uint8Array): Uint8Array {
  const random = createRandom(MASK_SEED);
  return bytes.map((byte) => byte ^ nextUint32(random));
}
