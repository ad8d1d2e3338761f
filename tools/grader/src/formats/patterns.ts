import type { LabConfig } from './schema.ts';

/** True if a test id matches a pattern, in which `*` matches anything. */
export function fitsPattern(id: string, pattern: string): boolean {
  const escaped = pattern.split('*').map(RegExp.escape).join('.*');
  return new RegExp(`^${escaped}$`).test(id);
}

/** All patterns in a lab's settings. */
export function patternsOf({ tests = [], points = {}, seeds = {} }: LabConfig): string[] {
  return [...tests, ...Object.keys(points), ...Object.keys(seeds)];
}

/** The value of the last matching pattern. */
export function lastFitting<T>(id: string, values: Readonly<Record<string, T>> = {}): T | undefined {
  return Object.entries(values).findLast(([pattern]) => fitsPattern(id, pattern))?.[1];
}
