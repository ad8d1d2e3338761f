import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { bundlerVersion, keepNote, readNote } from '@lockstep/test-harness/programs';

/** A cached bundle, with the hashes of its source files. */
interface Kept {
  readonly code: string;
  readonly inputs: Readonly<Record<string, string>>;
}

/** The result of `make`. */
export interface Made {
  readonly code: string;
  /** The paths of its source files. */
  readonly inputs: readonly string[];
}

/**
 * Returns an application's bundle, from the cache if its sources haven't changed. Checking them is faster than
 * starting the bundler.
 *
 * @param file the entry module.
 */
export async function keptApp(file: string, make: () => Promise<Made>): Promise<string> {
  // The bundle contains paths relative to the current folder, and the hash of earlier releases covers them.
  const key = digestOf(['with hash', bundlerVersion(), process.cwd(), file].join('\n')).slice(0, 16);
  const known = readNote(`app-${key}`, (data) => {
    const { code, inputs } = data as Kept;
    return Object.entries(inputs).every(([path, hash]) => hashOf(path) === hash) ? code : undefined;
  });
  if (known !== undefined) return known;
  const { code, inputs } = await make();
  const hashes = inputs.map((path) => [resolve(path), hashOf(path)]);
  // Don't cache the bundle if a source file has disappeared in the meantime.
  if (hashes.every(([, hash]) => hash !== undefined))
    keepNote(`app-${key}`, { code, inputs: Object.fromEntries(hashes) });
  return code;
}

function hashOf(path: string): string | undefined {
  try {
    return digestOf(readFileSync(path));
  } catch {
    return undefined;
  }
}

function digestOf(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex');
}
