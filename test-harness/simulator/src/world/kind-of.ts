/** Describes a wrong argument for an error message, without running any of its code. */
export function kindOf(value: unknown): string {
  if (typeof value === 'number' || value === null || value === undefined) return String(value);
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}
