/** Splits a name into lowercase words without accents. */
export function wordsOf(name: string): string[] {
  const plainName = name.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  return plainName.split(/[^\p{L}\p{N}]+/u).filter((word) => word !== '');
}

/** Like {@link wordsOf}, but also separates numbers from letters. */
export function tokensOf(name: string): string[] {
  return wordsOf(name).flatMap((word) => word.match(/\d+|\D+/g) ?? []);
}

/** Spells a name as platforms do in file names: without spaces, accents or punctuation. */
export function compactName(name: string): string {
  return wordsOf(name).join('');
}

/** Removes the leading zeros of each number, as spreadsheets do. */
export function withoutZeros(text: string): string {
  return text.replace(/(?<!\d)0+(?=\d)/g, '');
}
