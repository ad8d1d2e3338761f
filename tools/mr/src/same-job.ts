import { RELEASED_APPS } from './released/app-hashes.ts';

/*
 * A job identifies its application as `NAME:HASH`. NAME is the name of a built-in application, or `file`. The hash
 * ignores comments and paths. Releases up to eecf59b6 stored only a hash of the bundle, which depended on both.
 */

/** The relation between the job that is about to run and the job that last wrote the output folder. */
export type Relation =
  | 'same'
  | 'different'
  /** An earlier release's version of the same built-in application. Its outputs may differ in corner cases. */
  | 'earlier-release'
  /** Only the code differs, perhaps because Lockstep was upgraded. We have to compare the outputs. */
  | 'unverified';

interface Fingerprint {
  readonly app: string;
  readonly code?: string;
}

/**
 * Compares the fingerprints of two jobs.
 *
 * @param bareHash the hash that earlier releases would compute for the current application.
 */
export function relate(stored: string, current: string, bareHash: string): Relation {
  const { app: oldApp, code: oldCode, ...oldRest } = JSON.parse(stored) as Fingerprint;
  const { app, code, ...rest } = JSON.parse(current) as Fingerprint;
  if (JSON.stringify(oldRest) !== JSON.stringify(rest)) return 'different';
  const isBare = !oldApp.includes(':');
  const relation = relateApps(oldApp, app, bareHash);
  if (oldCode === code || relation === 'different') return relation;
  // The bundle of an implementation includes parts of Lockstep.
  return isBare && oldCode !== undefined && code !== undefined ? 'unverified' : 'different';
}

function relateApps(stored: string, current: string, bareHash: string): Relation {
  if (stored === current || stored === bareHash) return 'same';
  const [name] = current.split(':');
  if (stored.includes(':'))
    return name !== 'file' && stored.startsWith(`${name}:`) ? 'unverified' : 'different';
  const released = Object.keys(RELEASED_APPS).find((app) =>
    RELEASED_APPS[app]?.some((start) => stored.startsWith(start)),
  );
  if (released === undefined || name === 'file') return 'unverified';
  return released === name ? 'earlier-release' : 'different';
}
