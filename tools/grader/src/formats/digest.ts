import { createHash } from 'node:crypto';

/** The SHA-256 of the parts as JSON, in hex. */
export function digest(...parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex');
}
