import type { Manifest } from '../data-folder.ts';
import { logThatWrote } from '../disks/written-by.ts';

/** A manifest of any release. */
export type StoredManifest = Omit<Manifest, 'namesLog'> & Partial<Pick<Manifest, 'namesLog'>>;

/** A manifest in today's format. */
export interface NamedLog {
  readonly manifest: Manifest;
  /** True if the disks don't show which log the folder belongs to. The file must then stay as it is. */
  readonly isGuess: boolean;
}

/**
 * Up to 1.5.0, a manifest called each of our logs `reference`, so the disks have to show which one it was. Those
 * releases also let two logs write in one folder. Either may open it, since we can't tell which data matters.
 *
 * @param given the source of the log that is about to start.
 */
export async function withNamedLog(stored: StoredManifest, data: string, given: string): Promise<NamedLog> {
  const manifest: Manifest = { ...stored, namesLog: true };
  if (stored.namesLog === true || stored.code['raft'] !== 'reference') return { manifest, isGuess: false };
  const { source, isCertain } = await logThatWrote(data, given);
  return { manifest: { ...manifest, code: { ...stored.code, raft: source } }, isGuess: !isCertain };
}
