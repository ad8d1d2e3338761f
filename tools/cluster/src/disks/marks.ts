import type { NodeId } from '@lockstep/api';
import type { Roster } from './roster.ts';

/*
 * An old copy of a disk has the right id, so the peers also remember how far each disk has come.
 *
 * A disk has a counter for each peer, its mark. It raises the mark at each boot and after its log has written. It
 * stores the new mark before it sends it. So a peer that has seen a higher mark proves that the disk has lost writes.
 *
 * One counter for all peers wouldn't do: while a witness is down, an old copy could count past the mark that it knows.
 *
 * Two clones of a cluster can count to the same marks with different logs. So each mark also has a random tag, and
 * servers whose tags don't fit treat each other as down. Either side may have acknowledged writes, so both disks stay.
 */

const RAISE_EVERY_MS = 200;

/** A peer that is an old copy rejects marks too, but only until it finds that out. */
const REPORT_AFTER_REJECTIONS = 10;

/** The options of {@link exchangeMarks}. */
export interface MarkOptions {
  readonly peers: readonly NodeId[];
  /** Called once if a peer proves that this disk is an old copy. Without it, the disk is trusted anyway. */
  readonly outdated?: (witness: NodeId) => void;
  /** Called if a peer's disk comes from another clone of the cluster. Without it, the peer is trusted anyway. */
  readonly forked?: (peer: NodeId) => void;
}

/**
 * Keeps raising this disk's marks. Resolves once every peer has had the chance to object, and never if one did. The
 * log talks only to the peers that have checked the disk in this boot, so a peer that is down now objects in time too.
 */
export async function exchangeMarks(roster: Roster, { peers, outdated, forked }: MarkOptions): Promise<void> {
  let isOutdated = false;
  /** The number of the log's writes that each peer's mark covers. */
  const covered = new Map<NodeId, number>();
  /** The peers that have stored their current mark. */
  const informed = new Set<NodeId>();
  /** How many greetings in a row each peer has rejected. */
  const rejections = new Map<NodeId, number>();

  const showMark = async (peer: NodeId): Promise<void> => {
    const answer = await roster.greet(peer);
    if (isOutdated || answer?.disks[roster.host.id] !== roster.own) return;
    if (outdated !== undefined && (answer.seenMark ?? 0) > roster.markFor(peer)) {
      isOutdated = true;
      roster.checkedBy.clear();
      outdated(peer);
    } else if (forked !== undefined && answer.isForked === true) {
      roster.checkedBy.delete(peer);
      const count = (rejections.get(peer) ?? 0) + 1;
      rejections.set(peer, count);
      if (count === REPORT_AFTER_REJECTIONS) forked(peer);
    } else {
      rejections.delete(peer);
      informed.add(peer);
    }
  };
  const raiseMark = async (peer: NodeId): Promise<void> => {
    if (!informed.has(peer)) await showMark(peer);
    if (informed.has(peer) && covered.get(peer) !== roster.logWrites) {
      covered.set(peer, roster.logWrites);
      informed.delete(peer);
      await roster.raiseMark(peer);
      await showMark(peer);
    }
    if (informed.has(peer) && !isOutdated) roster.checkedBy.add(peer);
  };
  const keepRaising = async (peer: NodeId): Promise<void> => {
    while (!isOutdated) {
      await roster.host.clock.sleep(RAISE_EVERY_MS);
      await raiseMark(peer);
    }
  };

  await Promise.all(peers.map(raiseMark));
  if (isOutdated) await new Promise<never>(() => undefined);
  // Only a failed write rejects, and the host reports that.
  for (const peer of peers) keepRaising(peer).catch(() => undefined);
}
