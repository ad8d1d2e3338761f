import type { Bundle } from './build-request.ts';
import { instrumentCoverage } from './inserted-calls.ts';

/**
 * Returns a function that lists the statements of `original` that differ in another bundle; see `Row.places`. A run
 * that executed none of them is the same with both bundles. The result `undefined` means that any run may differ.
 */
export function changedStatements(original: Bundle): (changed: Bundle) => number[] | undefined {
  const { js } = original;
  const statements = instrumentCoverage(js)
    .places.map(({ type, start, end }, place) => ({ type, start, end, place }))
    .filter(({ type }) => /(Statement|Declaration)$/.test(type))
    .sort((a, b) => a.start - b.start);
  return (changed) => {
    const { from, to } = differingRange(js, changed.js);
    const places = new Set<number>();
    for (let at = from; at < to; at++) {
      if (/\s/.test(js.charAt(at))) continue;
      const innermost = statements.findLast(({ start, end }) => start <= at && at < end);
      if (innermost === undefined) return undefined;
      places.add(innermost.place);
    }
    return places.size === 0 ? undefined : [...places];
  };
}

/** Finds the part of `before` that `after` replaces. An insertion counts as replacing the character that follows it. */
function differingRange(before: string, after: string): { readonly from: number; readonly to: number } {
  const shorter = Math.min(before.length, after.length);
  let from = 0;
  while (from < shorter && before[from] === after[from]) from++;
  let shared = 0;
  while (shared < shorter - from && before.at(-1 - shared) === after.at(-1 - shared)) shared++;
  return { from, to: Math.max(before.length - shared, from + 1) };
}
