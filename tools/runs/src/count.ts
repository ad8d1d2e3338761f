/** Formats a count with its noun: `1 test`, `2 tests`. */
export function count(n: number, what: string): string {
  return `${n} ${what}${n === 1 ? '' : 's'}`;
}
