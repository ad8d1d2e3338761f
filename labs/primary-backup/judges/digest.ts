/**
 * Returns a short key for comparing bytes: their length and a 64-bit hash. Sectors and packets are compared several
 * times each, and hex strings of them are slow to build and compare.
 */
export function digest(bytes: Uint8Array): string {
  const { length } = bytes;
  let [a, b] = [0x811c9dc5, 0x9e3779b9];
  for (let i = 0; i < length; i += 4) {
    let word = 0;
    for (let j = Math.min(i + 3, length - 1); j >= i; j--) word = (word << 8) | (bytes[j] ?? 0);
    a = Math.imul(a ^ word, 0x85ebca6b);
    a ^= a >>> 15;
    b = Math.imul(b + word, 0xc2b2ae35);
    b ^= b >>> 13;
  }
  return `${length}/${a}/${b}`;
}
