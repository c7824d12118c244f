/** Checksum of a text, 8 hexadecimal digits: FNV-1a as in checksum.ts, over UTF-16 code units. */
export function textChecksum(text: string): string {
  let sum = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
  return (sum >>> 0).toString(16).padStart(8, '0');
}
