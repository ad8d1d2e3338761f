import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { bundlerVersion, keepNote, readNote } from '@lockstep/test-harness/programs';

/** A bundle, and the files that it was made from, with the hashes of their contents. */
interface Kept {
  readonly code: string;
  readonly inputs: Readonly<Record<string, string>>;
}

/** The result of `make`. */
export interface Made {
  readonly code: string;
  /** Paths of the files that it was made from. */
  readonly inputs: readonly string[];
}

/**
 * The code of an application: as it was made last time, while its files have the same contents, since the bundler takes
 * longer to start than to do this.
 *
 * @param file its first module.
 */
export async function keptApp(file: string, make: () => Promise<Made>): Promise<string> {
  // The bundler names files in its output, seen from the current folder, and jobs are known by the digest of that.
  const key = digestOf(['with hash', bundlerVersion(), process.cwd(), file].join('\n')).slice(0, 16);
  const known = readNote(`app-${key}`, (data) => {
    const { code, inputs } = data as Kept;
    return Object.entries(inputs).every(([path, hash]) => hashOf(path) === hash) ? code : undefined;
  });
  if (known !== undefined) return known;
  const { code, inputs } = await make();
  const hashes = inputs.map((path) => [resolve(path), hashOf(path)]);
  // Of a file that has gone meanwhile, nothing can be said.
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
