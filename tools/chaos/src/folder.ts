import { existsSync, readFileSync, statSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { checkOutputFolder, isTemporaryName, writeWhole } from '@lockstep/files';

/** Thrown if a run can't start with the given options. */
export class ChaosRefused extends Error {
  override readonly name = 'ChaosRefused';
}

/** The file with the clients' operations. */
export const HISTORY = 'history.jsonl';

/** The file that lists the faults. */
export const FAULTS = 'faults.txt';

/** The files that a run may leave in its folder. The picture is added when the history is checked. */
const OUTPUT_FILES = new Set([HISTORY, FAULTS, 'picture.html', 'cluster']);

/** Deletes the files of an earlier run. Refuses a folder that contains anything else. */
export async function emptyFolder(folder: string): Promise<void> {
  checkOutputFolder(folder, { isOurs: () => true });
  await mkdir(folder, { recursive: true });
  const names = await readdir(folder);
  const isOurs = names.length === 0 || (names.includes(HISTORY) && isHistoryOfRun(folder));
  if (!isOurs || names.some((name) => !OUTPUT_FILES.has(name) && !isTemporaryName(name)))
    throw new ChaosRefused(`${folder} contains other files: choose a separate folder for chaos runs`);
  // If that run was just killed, its servers may still be writing.
  writeWhole(join(folder, HISTORY), '');
  for (const name of names.filter((one) => one !== HISTORY))
    await rm(join(folder, name), { recursive: true, force: true, maxRetries: 10 });
  writeWhole(join(folder, FAULTS), '');
}

/** A user's own history may have the same name. A run's has its faults or its cluster beside it. */
function isHistoryOfRun(folder: string): boolean {
  const faults = join(folder, FAULTS);
  // A run's list is empty until its end, and then each line begins with a time.
  if (existsSync(faults)) return /^(?:$|\s*\d+ ms )/.test(readFileSync(faults, 'utf8'));
  return statSync(join(folder, HISTORY)).size === 0 || existsSync(join(folder, 'cluster/cluster.json'));
}
