import { strFromU8, strToU8 } from 'fflate/browser';

// Node and the window both have these, but the engine is compiled with the types of neither.
declare function btoa(latin1: string): string;
declare function atob(base64: string): string;

export function toBase64(bytes: Uint8Array): string {
  return btoa(strFromU8(bytes, true));
}

/** Returns null if the text is not Base64. */
export function fromBase64(text: string): Uint8Array | null {
  try {
    return strToU8(atob(text), true);
  } catch {
    return null;
  }
}
