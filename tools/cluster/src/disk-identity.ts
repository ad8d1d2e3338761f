import { randomUUID } from 'node:crypto';
import type { CallContext, Client, Disk, Host, NodeId } from '@lockstep/api';

/** The RPCs that the servers of a group use to track each other's disks. */
interface DisksRpc {
  /** True if this is the caller's first disk, or the same one as before. */
  isYours(disk: string): boolean;
  /** The id of a server's disk, if this server knows it. */
  diskOf(server: NodeId): string | undefined;
  /** Returns the cluster's unique id. If the server has no id yet, it adopts the proposed one. */
  identity(proposal?: string): string | undefined;
}

/** The scope for these calls and their stored data. */
const DISKS = 'disks';

const OWN = 'own';
const IDENTITY = 'identity';

interface OwnDisk {
  readonly id: string;
  /** True once enough other servers have seen this disk. From then on, the server can start without contacting them. */
  readonly isKnown: boolean;
}

/** The delay before retrying a server that didn't respond. */
const ASK_AGAIN_MS = 500;

/** The message for a node in a multi-machine cluster that has lost its disk. */
export function diskIsGone(id: NodeId): string {
  return (
    `The disk of ${id} is gone. Stop the clients, take a backup from another node, stop all nodes, and ` +
    'restore it into a new folder on each. Only if the cluster has never started, remove the folders of ' +
    'all nodes instead.'
  );
}

/**
 * Returns the unique id of a multi-machine cluster. A later cluster on the same machines gets a different id. The
 * servers choose the id on the first request and store it. They use the disk id of the first server in the list that
 * has ever been up.
 *
 * @throws `Error` if no server responds.
 */
export async function identityOf(host: Host, servers: readonly NodeId[]): Promise<string> {
  const ask = async (
    question: (peer: Client<DisksRpc>) => Promise<string | undefined>,
  ): Promise<string[]> => {
    const answers = await Promise.allSettled(
      servers.map((id) => question(host.scope(DISKS).peer<DisksRpc>(id))),
    );
    return answers.flatMap((answer) => (answer.status === 'fulfilled' ? (answer.value ?? []) : []));
  };
  let [identity] = await ask((peer) => peer.identity(undefined));
  for (const server of servers) identity ??= (await ask((peer) => peer.diskOf(server)))[0];
  if (identity === undefined) throw new Error('no server is responding');
  await ask((peer) => peer.identity(identity));
  return identity;
}

/** The options of {@link introduceDisk}. */
export interface IntroductionOptions {
  /**
   * True if the cluster was restored from a backup, perhaps because a machine was lost. In that case, the server can
   * start once it and the servers that accepted its disk form a majority.
   */
  readonly isRestored: boolean;
  /** Called if another server remembers a different disk. The promise then never settles. */
  readonly refused: (reason: string) => void;
}

/**
 * Stops a server in a multi-machine cluster from restarting with an empty disk. The server would have forgotten its
 * votes, and could elect a second leader. Each disk has an id that the other servers remember. A server with a new
 * disk starts only after enough other servers have accepted it. "Enough" means so many that at least one would
 * remember this server's earlier disk, if it had one.
 */
export async function introduceDisk(
  host: Host,
  peers: readonly NodeId[],
  { isRestored, refused }: IntroductionOptions,
): Promise<void> {
  const { disk, serve, peer } = host.scope(DISKS);
  const own = await ownDisk(disk);
  serve({
    isYours: async (theirs: string, { from }: CallContext): Promise<boolean> => {
      const name = `of ${from}`;
      const known = await disk.read(name);
      if (known !== undefined && known !== theirs) return false;
      // Write even if the id is known, because a readable value may not be durable yet.
      await disk.write({ [name]: theirs });
      return true;
    },
    identity: async (proposal?: string): Promise<string | undefined> => {
      const known = await disk.read<string>(IDENTITY);
      if (known === undefined && proposal !== undefined) await disk.write({ [IDENTITY]: proposal });
      return known ?? proposal;
    },
    diskOf: (server: NodeId) => (server === host.id ? own.id : disk.read<string>(`of ${server}`)),
  });
  await new Promise<void>((resolve) => {
    let seen = 0;
    const isEnough = (): boolean => 2 * seen + (isRestored ? 1 : 0) > peers.length || peers.length === 0;
    const introduceTo = async (id: NodeId): Promise<void> => {
      for (;;) {
        try {
          if (await peer<DisksRpc>(id).isYours(own.id)) break;
          return refused(diskIsGone(host.id));
        } catch {
          await host.clock.sleep(ASK_AGAIN_MS);
        }
      }
      seen++;
      if (isEnough()) resolve();
    };
    for (const id of peers) void introduceTo(id);
    if (own.isKnown || isEnough()) resolve();
  });
  if (!own.isKnown) await disk.write({ [OWN]: { ...own, isKnown: true } });
}

async function ownDisk(disk: Disk): Promise<OwnDisk> {
  const found = await disk.read<OwnDisk>(OWN);
  if (found !== undefined) return found;
  const made = { id: randomUUID(), isKnown: false };
  // Persist the id before any server sees it, so that it is the same after a crash.
  await disk.write({ [OWN]: made });
  return made;
}
