/** Describes an invalid argument in an error message. It never calls the value's getters or methods. */
export function kindOf(value: unknown): string {
  if (typeof value === 'number' || value === null || value === undefined) return String(value);
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}
