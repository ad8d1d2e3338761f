import { readFileSync, readlinkSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolderHere } from '../repo.ts';

/*
 * Remembers between commands that the sandbox layers work, since testing them means starting Node. If they stop
 * working, children fail to start and the layers are tested again. So a stale record can never turn a layer off.
 */

/** Reports whether these layers are known to work on this machine in its current state. */
export function areKnownToWork(walls: readonly string[]): boolean {
  const place = describeHere(walls);
  try {
    return place !== undefined && readFileSync(file(), 'utf8') === place;
  } catch {
    return false;
  }
}

/** Records that these layers work. */
export function rememberWalls(walls: readonly string[]): void {
  const place = describeHere(walls);
  try {
    if (place !== undefined) writeFileSync(file(), place);
  } catch {
    // The layers will be tested again next time.
  }
}

/** Deletes the record, so that the layers are tested again. */
export function forgetWalls(): void {
  rmSync(file(), { force: true });
}

function file(): string {
  return join(cacheFolderHere(), 'walls.json');
}

/** Describes the machine state that the result depends on. Returns `undefined` if the system doesn't expose it. */
function describeHere(walls: readonly string[]): string | undefined {
  try {
    const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
    const namespaces = ['mnt', 'net', 'pid', 'user'].map((name) => readlinkSync(`/proc/self/ns/${name}`));
    const { execPath, version } = process;
    return JSON.stringify([boot, namespaces, process.getuid?.(), execPath, version, walls]);
  } catch {
    return undefined;
  }
}
