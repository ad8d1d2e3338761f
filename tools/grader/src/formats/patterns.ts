import type { LabConfig } from './schema.ts';

/** True if a test id matches a pattern, in which `*` matches anything. */
export function matchesPattern(id: string, pattern: string): boolean {
  const escaped = pattern.split('*').map(RegExp.escape).join('.*');
  return new RegExp(`^${escaped}$`).test(id);
}

/** All patterns in a lab's settings. */
export function patternsOf({ tests = [], points = {}, seeds = {} }: LabConfig): string[] {
  return [...tests, ...Object.keys(points), ...Object.keys(seeds)];
}

/** The value of the last matching pattern. */
export function lastMatchingValue<T>(id: string, values: Readonly<Record<string, T>> = {}): T | undefined {
  return Object.entries(values).findLast(([pattern]) => matchesPattern(id, pattern))?.[1];
}
