/**
 * The default partition function (paper §4.1): the 32-bit FNV-1a hash of the key's UTF-8 bytes, modulo the number of
 * reduce tasks. The top bit is cleared so that the result is never negative.
 */
export function hashPartition(key: string, reduceTasks: number): number {
  return (fnv1a(key) & 0x7fffffff) % reduceTasks;
}

function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) {
      hash = Math.imul(hash ^ unit, 0x01000193);
      continue;
    }
    const point = text.codePointAt(i) ?? unit;
    if (point > 0xffff) i++;
    // A lone surrogate isn't valid UTF-8, so encoders replace it with U+FFFD.
    hash = mixBeyondAscii(hash, point >= 0xd800 && point <= 0xdfff ? 0xfffd : point);
  }
  return hash;
}

/** Hashes the two, three or four UTF-8 bytes of a code point. */
function mixBeyondAscii(hash: number, point: number): number {
  const mix = (h: number, byte: number): number => Math.imul(h ^ byte, 0x01000193);
  // The first byte's marker says how many bytes follow. Each of those carries six bits.
  const [marker, following] = point < 0x800 ? [0xc0, 1] : point < 0x10000 ? [0xe0, 2] : [0xf0, 3];
  let mixed = mix(hash, marker | (point >> (6 * following)));
  for (let left = following - 1; left >= 0; left--) {
    const sixBits = (point >> (6 * left)) & 0x3f;
    mixed = mix(mixed, 0x80 | sixBits);
  }
  return mixed;
}
