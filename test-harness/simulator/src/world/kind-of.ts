import type { Text } from '@lockstep/sentences';
import { say } from './words.ts';

/** Describes an invalid argument in an error message. It never calls the value's getters or methods. */
export function kindOf(value: unknown): Text {
  if (typeof value === 'number' || value === null || value === undefined) return String(value);
  return typeof value === 'object' ? say('an object', {}) : say('of a type', { type: typeof value });
}
