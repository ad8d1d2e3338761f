import { existsSync, readFileSync, rmSync } from 'node:fs';
import { rename } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { writeWhole } from '@lockstep/files';
import { CorruptDiskError, syncFolder, type RunningHost } from '@lockstep/host';
import type { Recovery, Settings } from '../messages.ts';
import { askStatus } from '../status.ts';
import { markReplacement } from './lost.ts';

const ASK_EVERY_MS = 500;

/** On one machine, a server fails after this long without a majority. Its supervisor decides whether to retry. */
const GIVE_UP_MS = 3_000;

/** A disk's directory has this file once it's known to be an old copy. The file gives the reason. */
const OUTDATED = 'outdated';

/** A disk's directory has this file while peers claim that it's an old copy. The file lists them. */
const BEHIND = 'behind';

/** Returns the peers that have seen later writes of a disk, unless a majority has overruled them. */
export function readPeersAhead(directory: string): NodeId[] {
  const file = join(directory, BEHIND);
  return existsSync(file) ? (readFileSync(file, 'utf8').match(/.+/g) ?? []) : [];
}

/** Sets the result of {@link readPeersAhead}. */
export function storePeersAhead(directory: string, peers: readonly NodeId[]): void {
  const file = join(directory, BEHIND);
  if (peers.length === 0) rmSync(file, { force: true });
  else writeWhole(file, peers.join('\n'), { isPrivate: true });
}

/** Makes every later start treat a disk as damaged, even if the peer that knew better is down by then. */
export function markOutdated(directory: string, reason: string): void {
  writeWhole(join(directory, OUTDATED), reason, { isPrivate: true });
}

/** Starts a host on a process's disk. It sets a corrupt or outdated disk aside, once a majority runs without it. */
export async function startOnSoundDisk(
  settings: Settings,
  start: (directory: string) => Promise<RunningHost>,
  report: (recovery: Recovery) => void,
): Promise<RunningHost> {
  const { id, folder, role, code, isSpread } = settings;
  const directory = join(folder, 'disk');
  try {
    const outdated = join(directory, OUTDATED);
    if (existsSync(outdated)) throw new CorruptDiskError(readFileSync(outdated, 'utf8'));
    return await start(directory);
  } catch (error) {
    const servers = (role === 'server' ? settings.place.group : settings.groups[0])?.servers ?? [];
    const others = servers.filter((server) => server !== id);
    const isMajority = ({ length }: readonly unknown[]): boolean => 2 * length > servers.length;
    // A disk of Dynamo may hold the only copy of an acknowledged write.
    if (!(error instanceof CorruptDiskError) || !isMajority(others) || 'dynamo' in code) throw error;
    report({ step: 'damaged', reason: error.message });
    const fresh = `${directory}.new`;
    markReplacement(fresh, role === 'server');
    const { host, close } = await start(fresh);
    const giveUpAt = role === 'server' && isSpread !== true ? host.clock.now() + GIVE_UP_MS : Infinity;
    for (; ; await host.clock.sleep(ASK_EVERY_MS)) {
      // Only a server whose log runs reports a status.
      const statuses = await Promise.all(others.map((server) => askStatus(host, server, ASK_EVERY_MS)));
      if (isMajority(statuses.filter((status) => status !== undefined))) break;
      if (host.clock.now() > giveUpAt) throw error;
    }
    await close();
    const path = join(folder, `damaged-${new Date().toISOString().replaceAll(':', '-')}`);
    await moveDisk(directory, path);
    await moveDisk(fresh, directory);
    report({ step: 'set-aside', path });
    return start(directory);
  }
}

/** Renames a disk's directory, so that it's whole under one of the two names after a power cut. */
async function moveDisk(from: string, to: string): Promise<void> {
  await syncFolder(from);
  await rename(from, to);
  await syncFolder(dirname(to));
}
