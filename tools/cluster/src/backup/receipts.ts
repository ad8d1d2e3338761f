import { RpcError, type Client, type Host, type NodeId } from '@lockstep/api';
import type { ReplicaGroup } from '../messages.ts';
import { BACKUP } from './service.ts';

/*
 * A folder that was rolled back or cloned reaches the same indexes and terms again, with other entries. So a position
 * can't show that a cluster still has the writes in a backup or a standby. A receipt can:
 *
 * 1. Before a copy of a group's log leaves the cluster, a majority of the group stores a receipt for it.
 * 2. The copy keeps the receipt, and shows it when it's about to be extended or replaced.
 * 3. A disk with that receipt descends from the moment of the copy. A folder from before that moment lacks it.
 *
 * Receipts are stored beside the log, so they outlast snapshots and cost a client's write nothing.
 */

/** Says that a group has handed out its log up to an index. */
export interface Receipt {
  /**
   * A random id that lasts no longer than one process, so a clone never continues a series. A server stores only the
   * highest index of each series.
   */
  readonly series: string;
  readonly index: number;
}

/** A server offers these in the scope of backups, where one that lacks them replies with `unknown-method`. */
export interface ReceiptsRpc {
  hasReceipt(receipt: Receipt): boolean;
  keepReceipt(receipt: Receipt): Promise<void>;
  listReceipts(): Receipt[];
}

/** The scope of the stored receipts. */
const RECEIPTS = 'receipts';

const WITHIN = { timeoutMs: 3_000 };
const ASK_AGAIN_MS = 1_000;

/**
 * Loads this server's receipts. It also fetches those of its peers, because its disk may be a replacement.
 *
 * @param isTrusted true once a peer's disk is known to share this one's history.
 */
export async function openReceipts(
  host: Host,
  peers: readonly NodeId[],
  isTrusted: (peer: NodeId) => boolean,
): Promise<ReceiptsRpc> {
  const { disk } = host.scope(RECEIPTS);
  const highest = new Map(await disk.entries<number>(''));
  const has = ({ series, index }: Receipt): boolean => index <= (highest.get(series) ?? -1);
  let stored = Promise.resolve();
  const keep = (receipts: readonly Receipt[]): Promise<void> => {
    const news = receipts.filter((receipt) => !has(receipt));
    for (const { series, index } of news) highest.set(series, index);
    const batch = Object.fromEntries(news.map(({ series, index }) => [series, index]));
    if (news.length > 0) stored = stored.then(() => disk.write(batch));
    return stored;
  };
  const fetchFrom = async (id: NodeId): Promise<void> => {
    const peer = host.scope(BACKUP).peer<ReceiptsRpc>(id);
    for (; ; await host.clock.sleep(ASK_AGAIN_MS)) {
      const receipts = isTrusted(id)
        ? await peer.listReceipts(undefined, WITHIN).catch(() => undefined)
        : undefined;
      if (receipts !== undefined) return keep(receipts);
    }
  };
  // Only a failed write rejects, and the host reports that.
  for (const id of peers) fetchFrom(id).catch(() => undefined);
  return {
    hasReceipt: has,
    keepReceipt: (receipt) => keep([receipt]),
    listReceipts: () => [...highest].map(([series, index]) => ({ series, index })),
  };
}

/**
 * Returns whether a group has issued this receipt.
 *
 * @throws `Error` if only a server that doesn't respond could have it.
 */
export async function hasIssued(host: Host, { servers }: ReplicaGroup, receipt: Receipt): Promise<boolean> {
  const replies = await askUntil(1, host, servers, (server) => server.hasReceipt(receipt, WITHIN));
  if (replies.yes > 0) return true;
  if (replies.errors.size === 0) return false;
  const silent = [...replies.errors.keys()].join(', ');
  throw new Error(`without ${silent}, the cluster can't confirm that it has the writes in the earlier copy`);
}

/**
 * Stores a receipt on a majority of a group. Returns false if too few of its servers are upgraded yet.
 *
 * @throws `Error` if too few of them respond.
 */
export async function issue(host: Host, { name, servers }: ReplicaGroup, receipt: Receipt): Promise<boolean> {
  const majority = Math.floor(servers.length / 2) + 1;
  const keep = (server: Client<ReceiptsRpc>): Promise<boolean> =>
    server.keepReceipt(receipt, WITHIN).then(() => true);
  const { yes, errors } = await askUntil(majority, host, servers, keep);
  if (yes >= majority) return true;
  if (errors.values().some((error) => error instanceof RpcError && error.code === 'unknown-method'))
    return false;
  throw new Error(`no majority of ${name} is responding`);
}

/** Calls all servers. Resolves once enough of them have said yes, or all calls have ended. */
async function askUntil(
  enough: number,
  host: Host,
  servers: readonly NodeId[],
  ask: (server: Client<ReceiptsRpc>) => Promise<boolean>,
): Promise<{ readonly yes: number; readonly errors: ReadonlyMap<NodeId, unknown> }> {
  const replies = { yes: 0, errors: new Map<NodeId, unknown>() };
  const { promise: hasEnough, resolve } = Promise.withResolvers<void>();
  const calls = servers.map(async (id) => {
    try {
      if (await ask(host.scope(BACKUP).peer<ReceiptsRpc>(id))) replies.yes++;
    } catch (error) {
      replies.errors.set(id, error);
    }
    if (replies.yes >= enough) resolve();
  });
  await Promise.race([hasEnough, Promise.all(calls)]);
  return replies;
}
