import type { LabConfig } from './schema.ts';

/** True if a test id matches a pattern, in which `*` matches anything. */
export function fitsPattern(id: string, pattern: string): boolean {
  const escaped = pattern.replace(/[.+?^${}()|[\]\\]/g, '\\$&').replace(/\*/g, '.*');
  return new RegExp(`^${escaped}$`).test(id);
}

/** All patterns in a lab's settings. */
export function patternsOf({ tests = [], points = {}, seeds = {} }: LabConfig): string[] {
  return [...tests, ...Object.keys(points), ...Object.keys(seeds)];
}
