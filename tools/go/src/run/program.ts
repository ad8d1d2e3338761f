import { gunzipSync, gzipSync } from 'node:zlib';

/** A compiled Go program. */
export interface Program {
  readonly wasm: Buffer;
  /** The user's environment variables, as `NAME=value`. */
  readonly env: readonly string[];
}

/** Returns a program as text, for a bundle. */
export function packProgram({ wasm, env }: Program): string {
  return [gzipSync(wasm, { level: 1 }).toString('base64'), ...env].join('\0');
}

/** Reverses {@link packProgram}. */
export function unpackProgram(text: string): Program {
  const [packed = '', ...env] = text.split('\0');
  return { wasm: gunzipSync(Buffer.from(packed, 'base64')), env };
}
