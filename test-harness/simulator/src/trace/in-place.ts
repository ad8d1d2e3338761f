/* Finds what a call such as `Object.assign` or `sort` has changed, by comparing its target with a shallow copy. */
import { MAX_COMPARED_PARTS } from './read-budget.ts';
import { storedField } from './value-text.ts';

/** An array's elements, or an object's fields by name. */
export type Parts = readonly unknown[] | ReadonlyMap<string, unknown>;

/** A change of one field or element. Its suffix, such as `.term` or `[2]`, follows the target's name. */
export type PartChange = readonly [suffix: string, before: unknown, after: unknown];

/** A `sort` can move every element, and the first few are enough to point to the line. */
const MAX_ELEMENTS = 3;

/** Copies a target's parts. An array that is too long to compare has none. */
export function partsOf(target: unknown): Parts {
  if (Array.isArray(target)) return target.length > MAX_COMPARED_PARTS ? new Map() : Array.from(target);
  // Binary data can be large, and a report never names one of its bytes.
  const names = ArrayBuffer.isView(target) ? [] : Object.keys(Object(target)).slice(0, MAX_COMPARED_PARTS);
  return new Map(names.map((name) => [name, storedField(target, name)]));
}

/** Compares two copies of the same target. */
export function changedParts(before: Parts, after: Parts): PartChange[] {
  if ('length' in before && 'length' in after) return changedElements(before, after);
  if ('length' in before || 'length' in after) return [];
  return [...after]
    .filter(([name, value]) => !Object.is(value, before.get(name)))
    .map(([name, value]) => [`.${name}`, before.get(name), value]);
}

function changedElements(before: readonly unknown[], after: readonly unknown[]): PartChange[] {
  // If the length differs, the later elements have only moved.
  if (before.length !== after.length) return [['.length', before.length, after.length]];
  const changes: PartChange[] = [];
  for (let index = 0; index < after.length && changes.length < MAX_ELEMENTS; index++) {
    if (!Object.is(before[index], after[index])) changes.push([`[${index}]`, before[index], after[index]]);
  }
  return changes;
}
