const DIGITS = '0123456789abcdef';

const PAIRS = Array.from({ length: 256 }, (_, byte) => `${DIGITS[byte >> 4]}${DIGITS[byte & 15]}`);

/** From this length on, decoding the digits at once is faster than joining strings. */
const LONG = 48;

const DECODER = new TextDecoder();

/** Encodes bytes as hex, the form in which packets are compared and shown. */
export function toHex(bytes: Uint8Array): string {
  if (bytes.length >= LONG) return longToHex(bytes);
  let text = '';
  for (let i = 0; i < bytes.length; i++) text += PAIRS[bytes[i] ?? 0] ?? '';
  return text;
}

function longToHex(bytes: Uint8Array): string {
  const digits = new DataView(new ArrayBuffer(2 * bytes.length));
  for (let i = 0; i < bytes.length; i++) {
    const byte = bytes[i] ?? 0;
    digits.setUint16(2 * i, (DIGITS.charCodeAt(byte >> 4) << 8) | DIGITS.charCodeAt(byte & 15));
  }
  return DECODER.decode(new Uint8Array(digits.buffer));
}

/** Abbreviates a packet to its first bytes. */
export function shortHex(text: string): string {
  return text.length <= 24 ? text : `${text.slice(0, 24)}…`;
}
