/* Says whether a server or a machine was still making progress at the end of a run. */
import { leadOf, outagesOf } from '@lockstep/test-harness/explain';
import type { MachineRecord } from '../judges/record.ts';
import type { BackupStall } from '../src/undone.ts';
import { isAbout } from '../src/words.ts';
import type { Run } from './service.ts';

/** Work that is younger than this at the end of a run may simply be in progress. */
export const IN_PROGRESS_MS = 200;

/** True if the run failed for lack of this property, in a quiet period or outside of one. */
export function failedForLackOf(run: Run, property: NonNullable<BackupStall['owed']>): boolean {
  return isAbout(run.violation, property) || leadOf<BackupStall>(run, 'stall')?.owed === property;
}

/** True if a backup is further behind the live machine than a correct one would be. */
export function isBehind(run: Run, backup: MachineRecord, live: MachineRecord): boolean {
  const due = live.inputs[backup.inputs.length];
  if (due !== undefined) return due.atMs < run.endMs - IN_PROGRESS_MS;
  // A backup needn't run beyond its last input until the test asks for that, or the primary has to wait for it.
  const allowedLag = failedForLackOf(run, 'replay') ? 0 : live.maxLag / 2;
  return live.count - backup.count > allowedLag;
}

/** True if a server is down or paused at the end. */
export function isDown(run: Run, server: string): boolean {
  return lastingOutages(run).some(({ node, peer }) => node === server && peer === undefined);
}

/** True if the link between two servers is broken at the end, in either direction. */
export function isLinkBroken(run: Run, a: string, b: string): boolean {
  return lastingOutages(run).some(
    ({ node, peer }) => (node === a && peer === b) || (node === b && peer === a),
  );
}

/** Returns the crashes, pauses and broken links that last until the end. */
export function lastingOutages(run: Run): ReturnType<typeof outagesOf> {
  return outagesOf(run).filter(({ toMs }) => toMs === Infinity);
}
