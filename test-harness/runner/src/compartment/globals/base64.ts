import { DOMException } from './exception.ts';

/** The platform's `atob`: each character of the result is one byte. */
export function atob(encoded: unknown): string {
  const text = String(encoded);
  try {
    return Array.from(Uint8Array.fromBase64(text), (byte) => String.fromCharCode(byte)).join('');
  } catch {
    throw new DOMException('The string to be decoded is not correctly encoded.', 'InvalidCharacterError');
  }
}

/** The platform's `btoa`: each character of the argument must be one byte. */
export function btoa(data: unknown): string {
  const text = String(data);
  if (/[^\0-\xff]/.test(text)) throw new DOMException('Invalid character', 'InvalidCharacterError');
  return Uint8Array.from(text, (character) => character.charCodeAt(0)).toBase64();
}
