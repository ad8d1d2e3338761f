/* Students design their own messages, commands and snapshots. These functions search such data by value. */
import { cut } from '../../trace/bounded.ts';
import { isNested, membersOf } from '../values.ts';

/** A part of a larger value, with the field names and positions that lead to it. */
export interface Part {
  readonly path: readonly (string | number)[];
  readonly value: unknown;
}

/** Returns the first part that passes a test, outermost first. The test also gets the part's field name. */
export function findPart(
  value: unknown,
  test: (part: unknown, name: string) => boolean,
  name = '',
): Part | undefined {
  if (test(value, name)) return { path: [], value };
  for (const [step, member] of membersOf(value)) {
    const found = findPart(member, test, typeof step === 'string' ? step : '');
    if (found !== undefined) return { ...found, path: [step, ...found.path] };
  }
  return undefined;
}

/** Returns the parts that have no parts of their own. */
export function leavesOf(value: unknown, path: Part['path'] = []): Part[] {
  if (!isNested(value)) return [{ path, value }];
  return membersOf(value).flatMap(([step, member]) => leavesOf(member, [...path, step]));
}

/** True if a string or a field name in the data equals `text`. */
export function hasString(data: unknown, text: string): boolean {
  return findPart(data, (part, name) => part === text || (name === text && text !== '')) !== undefined;
}

/** Finds a string or a field name that contains `text`, or a number that equals it. */
export function findText(data: unknown, text: string): Part | undefined {
  return findPart(
    data,
    (part, name) =>
      name.includes(text) || (typeof part === 'string' ? part.includes(text) : part === Number(text)),
  );
}

/** Returns the part at a path. */
export function partAt(data: unknown, path: Part['path']): unknown {
  return path.reduce((part, step) => membersOf(part).find(([name]) => name === step)?.[1], data);
}

/** Formats a path as in JavaScript. */
export function showPath(path: Part['path']): string {
  return path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${cut(step, 30)}`)).join('') || '.';
}

/** Returns equal texts for equal data. It ignores the order of fields, and of lists such as a Map's entries. */
export function fingerprint(data: unknown): string {
  if (!isNested(data)) return typeof data === 'string' ? JSON.stringify(data) : String(data);
  const isList = Array.isArray(data);
  const items = membersOf(data).map(([name, member]) => (isList ? '' : `${name}:`) + fingerprint(member));
  return isList ? `[${(data.every(isNested) ? items.sort() : items).join()}]` : `{${items.sort().join()}}`;
}

/** Puts lists such as a Map's entries into one order. */
export function sorted(data: unknown): unknown {
  if (!isNested(data)) return data;
  if (!Array.isArray(data))
    return Object.fromEntries(membersOf(data).map(([name, one]) => [name, sorted(one)]));
  const items = data.map(sorted);
  return data.every(isNested) ? items.sort((a, b) => (fingerprint(a) < fingerprint(b) ? -1 : 1)) : items;
}
