import type { BackupOffer } from './command.ts';
import type { BackupHeader } from './header.ts';

/** How a cluster relates to an earlier copy: a backup, or a standby's folder. */
export type Lineage =
  /** The cluster has confirmed the copy's receipts, so it has every write in the copy. */
  | 'continues'
  /** The cluster has the copy's id, but the copy is from a release without receipts. */
  | 'unproven'
  /** The cluster has the copy's id, but was rolled back or cloned before the copy was taken. */
  | 'forked'
  | 'foreign';

/**
 * Compares a copy with the offer that the cluster has made in reply to it.
 *
 * @throws `Error` if the cluster can't tell at the moment.
 */
export function lineageOf(copy: BackupHeader, offer: BackupOffer): Lineage {
  if (offer.hasCopy !== true && offer.history !== copy.history) return 'foreign';
  if (offer.hasCopy === false) return 'forked';
  if (offer.hasCopy === true) {
    // A server that has just restarted applies its log again.
    if (!reaches(offer, copy)) throw new Error("the cluster hasn't caught up with the earlier copy yet");
    return 'continues';
  }
  if (hasReceipts(copy))
    throw new Error("its Lockstep is too old to confirm that it has the earlier copy's writes");
  return reaches(offer, copy) ? 'unproven' : 'forked';
}

/** True if every group's log in a copy has a receipt. */
export function hasReceipts({ groups }: Pick<BackupHeader, 'groups'>): boolean {
  return groups.every(({ series }) => series !== undefined);
}

/** True if no log of `later` ends before the same log of `earlier`. */
export function reaches(later: Pick<BackupHeader, 'groups'>, earlier: Pick<BackupHeader, 'groups'>): boolean {
  const ends = new Map(earlier.groups.map(({ group, index }) => [group, index]));
  return later.groups.every(({ group, index }) => index >= (ends.get(group) ?? 0));
}
