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
    const fieldName = typeof step === 'string' ? step : '';
    const found = findPart(member, test, fieldName);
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
  // The items of a list have an empty name, which must not match an empty text.
  const found = findPart(data, (part, name) => part === text || (name !== '' && name === text));
  return found !== undefined;
}

/** Finds a string or a field name that contains `text`, or a number that equals it. */
export function findText(data: unknown, text: string): Part | undefined {
  return findPart(data, (part, name) => {
    if (name.includes(text)) return true;
    return typeof part === 'string' ? part.includes(text) : part === Number(text);
  });
}

/** Returns the part at a path. */
export function partAt(data: unknown, path: Part['path']): unknown {
  let part = data;
  for (const step of path) {
    const member = membersOf(part).find(([name]) => name === step);
    part = member?.[1];
  }
  return part;
}

/** Formats a path as in JavaScript. */
export function showPath(path: Part['path']): string {
  if (path.length === 0) return '.';
  const steps = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${cut(step, 30)}`));
  return steps.join('');
}

/** Returns equal texts for equal data. It ignores the order of fields, and of lists such as a Map's entries. */
export function fingerprint(data: unknown): string {
  if (typeof data === 'string') return JSON.stringify(data);
  if (!isNested(data)) return String(data);
  if (Array.isArray(data)) {
    const items = membersOf(data).map(([, item]) => fingerprint(item));
    if (isUnordered(data)) items.sort();
    return `[${items.join()}]`;
  }
  const fields = membersOf(data).map(([name, member]) => `${name}:${fingerprint(member)}`);
  return `{${fields.sort().join()}}`;
}

/** Puts lists such as a Map's entries into one order. */
export function sorted(data: unknown): unknown {
  if (!isNested(data)) return data;
  if (Array.isArray(data)) {
    const items = data.map(sorted);
    if (isUnordered(data)) items.sort((a, b) => (fingerprint(a) < fingerprint(b) ? -1 : 1));
    return items;
  }
  const fields = membersOf(data).map(([name, member]) => [name, sorted(member)]);
  return Object.fromEntries(fields);
}

/** A list of objects or pairs usually comes from a Map, which correct replicas may fill in different orders. */
function isUnordered(list: readonly unknown[]): boolean {
  return list.every(isNested);
}
