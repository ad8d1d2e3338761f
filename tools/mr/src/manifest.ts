import { msg } from '@lockstep/sentences';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeWhole } from '@lockstep/files';
import { JobRefusedError } from './job-spec.ts';
import { upgradeManifest } from './migrations/manifest-1.ts';

const VERSION = 'lockstep-mr/2';
const MANIFEST = 'job.json';

interface Manifest {
  readonly version: string;
  /** The fingerprint of the job that the output folder belongs to. */
  readonly job: string;
}

/**
 * Returns the fingerprint in a folder's manifest, if it has one.
 *
 * @throws {@link JobRefusedError} if the format is unknown.
 */
export async function readManifest(folder: string): Promise<string | undefined> {
  const file = join(folder, MANIFEST);
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch {
    return undefined;
  }
  const { version, job } = upgradeManifest(JSON.parse(text) as Partial<Manifest>);
  if (version === VERSION && job !== undefined) return job;
  throw new JobRefusedError(
    msg`${file} was written by another version: remove its folder, or choose another --out.`,
  );
}

/** Returns how many outputs the job in a folder's manifest has, if there is one. */
export async function readReduceTasks(folder: string): Promise<number | undefined> {
  const job = await readManifest(folder);
  return job === undefined ? undefined : (JSON.parse(job) as { reduceTasks: number }).reduceTasks;
}

/** Records a job's fingerprint in a folder. */
export function writeManifest(folder: string, job: string): void {
  const manifest: Manifest = { version: VERSION, job };
  writeWhole(join(folder, MANIFEST), `${JSON.stringify(manifest, null, 2)}\n`);
}
