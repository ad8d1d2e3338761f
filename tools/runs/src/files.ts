import { createHash } from 'node:crypto';

/** Formats JSON with indentation and a final newline. */
export function toJson(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

/**
 * Turns a name into a folder name that is valid on every system. If the name has to change, a short hash keeps it
 * unique.
 */
export function safeFolderName(name: string): string {
  const safe = name.replace(/[^A-Za-z0-9_-]+/g, '-').replace(/^-+|-+$/g, '');
  if (safe === name) return safe;
  const digits = createHash('sha256').update(name).digest('hex').slice(0, 8);
  return `${safe === '' ? 'submission' : safe}-${digits}`;
}

/** Sorts rows, submissions or students by name. */
export function byName(one: { readonly name: string }, other: { readonly name: string }): number {
  return one.name < other.name ? -1 : one.name > other.name ? 1 : 0;
}
