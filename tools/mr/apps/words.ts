/** A word in any script, including combining marks. Only non-ASCII lines need this. */
const WORD = /\p{L}[\p{L}\p{M}]*/gu;
const BEYOND_ASCII = /[^\x00-\x7f]/;

/** Calls `found` with each run of letters in a line. Accents are normalized first. */
export function eachWord(line: string, found: (word: string) => void): void {
  if (BEYOND_ASCII.test(line)) {
    for (const [word] of line.normalize('NFC').matchAll(WORD)) found(word);
    return;
  }
  let start = -1;
  for (let i = 0; i < line.length; i++) {
    const lower = line.charCodeAt(i) | 0x20;
    if (lower >= 0x61 && lower <= 0x7a) {
      if (start < 0) start = i;
    } else if (start >= 0) {
      found(line.slice(start, i));
      start = -1;
    }
  }
  if (start >= 0) found(line.slice(start));
}

/** Adds up numbers. */
export function sum(values: readonly number[]): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}
