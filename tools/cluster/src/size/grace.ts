import type { Host, NodeId, RaftStatus } from '@lockstep/api';
import { askStatus, usedBy, type ServerStatus } from '../status.ts';
import { MIB } from './usage.ts';

/** How long a server may take to copy, write or send each MiB of its state. Small values need about 20 ms of CPU. */
const GRACE_MS_PER_MIB = 80;
const MAX_GRACE_MS = 20_000;

/** How often a server asks the others for their status, and how long it waits for a reply. */
const ASK_EVERY_MS = 200;

/** How often a front end asks the servers for their sizes. */
const SIZES_EVERY_MS = 1_000;

/** Returns how long a server may be busy with this much data. */
export function graceFor(bytes: number): number {
  return Math.min(MAX_GRACE_MS, (bytes / MIB) * GRACE_MS_PER_MIB);
}

/**
 * Returns the option `graceMs` for our logs. A server is silent while it handles a large snapshot, so the others wait
 * longer as the store grows. They don't wait for a leader whose process has exited.
 *
 * @param own this server's status. The others' sizes count too, because it may be about to receive their snapshot.
 * @param move the grace for moving shards.
 */
export function watchPeers(
  host: Host,
  peers: readonly NodeId[],
  own: () => RaftStatus & Pick<ServerStatus, 'usage'>,
  move: { readonly ms: number },
): () => number {
  const sizes = new Map<NodeId, number>();
  let leaderlessTerm: number | undefined;
  const watch = async (id: NodeId): Promise<void> => {
    for (let refusals = 0; ;) {
      const { term, leaderHint } = own();
      const askedAt = host.clock.now();
      const status = await askStatus(host, id, ASK_EVERY_MS);
      if (status !== undefined) sizes.set(id, usedBy(status));
      // A call to a busy process times out. It fails early just once, when the silent connection is closed.
      refusals = status === undefined && host.clock.now() - askedAt < ASK_EVERY_MS ? refusals + 1 : 0;
      if (id === leaderHint && (refusals > 1 || status?.isLeader === false)) leaderlessTerm = term;
      if (refusals !== 1) await host.clock.sleep(ASK_EVERY_MS);
    }
  };
  for (const id of peers) void watch(id);
  return () => {
    const status = own();
    if (status.leaderHint === undefined || status.term === leaderlessTerm) return 0;
    // After a restart, the log is on the disk but hasn't been applied yet.
    const bytes = Math.max(usedBy(status), host.scope('raft').disk.usedBytes, ...sizes.values());
    return Math.max(graceFor(bytes), move.ms);
  };
}

/**
 * Returns the grace of a front end's requests. It asks for the sizes in advance, because all servers of a group pause
 * at the same entry.
 */
export function watchSizes(host: Host, servers: () => readonly NodeId[]): () => number {
  const sizes = new Map<NodeId, number>();
  const ask = async (id: NodeId): Promise<void> => {
    const status = await askStatus(host, id, SIZES_EVERY_MS);
    if (status !== undefined) sizes.set(id, usedBy(status));
  };
  const watch = async (): Promise<void> => {
    for (;;) {
      await host.clock.sleep(SIZES_EVERY_MS);
      await Promise.all(servers().map(ask));
    }
  };
  void watch();
  return () => graceFor(Math.max(...servers().map((id) => sizes.get(id) ?? 0)));
}
