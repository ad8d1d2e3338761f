import type { SourcePlace } from '@lockstep/test-harness/trace';
import { gunzipSync, gzipSync } from 'node:zlib';

/** A compiled Go program. */
export interface Program {
  readonly wasm: Buffer;
  /** The user's environment variables, as `NAME=value`. */
  readonly env: readonly string[];
}

/** A mark in the source; see guest/instrument/marks.go. Its kind says what the code has done when it passes there. */
export type SourceSite = Write | Step;

/** A mark in the compiled program. */
export type Site = CompiledWrite | Step;

interface Write {
  readonly kind: 'write';
  readonly stack: readonly [SourcePlace];
  /** The first and last line of its function. */
  readonly within: readonly [first: number, last: number];
}

/** One compiled copy of a write. Its mark passes the stack pointer in place of the goroutine. */
export interface CompiledWrite extends Write {
  /** The compiled function that holds the mark, and which of its inlined copies there this is. */
  readonly compiled: { readonly index: number; readonly copy: number; readonly copies: number };
}

/** A mark of anything but a write. */
export interface Step {
  readonly kind: 'send' | 'leave' | 'skip' | 'take' | 'return';
  readonly channel: string;
  readonly stack: readonly SourcePlace[];
}

/** The custom section of a module that lists its sites, as JSON. */
export const SITES = 'lockstep.sites';

/** Returns a module as text, for a bundle. */
export function packModule(wasm: Buffer): string {
  return gzipSync(wasm, { level: 1 }).toString('base64');
}

/** Reads the result of {@link packModule}, and the variables after it, each of which follows a NUL. */
export function unpackProgram(text: string): Program {
  const [packed = '', ...env] = text.split('\0');
  return { wasm: gunzipSync(Buffer.from(packed, 'base64')), env };
}
