import { randomUUID } from 'node:crypto';
import type { CallContext, Client, Disk, Host, NodeId } from '@lockstep/api';

/** The calls by which servers of one group learn of each other's disks. */
interface DisksRpc {
  /** True if this is the caller's first disk, or still the same. */
  isYours(disk: string): boolean;
  /** The disk of this server, or the one that it knows of another. */
  diskOf(server: NodeId): string | undefined;
  /** The name that tells the cluster from all others; the proposal, where this server has heard of none yet. */
  identity(proposal?: string): string | undefined;
}

/** The scope in which servers talk about their disks, and keep what they know of them. */
const DISKS = 'disks';

const OWN = 'own';
const IDENTITY = 'identity';

interface OwnDisk {
  readonly id: string;
  /** Enough others have seen it: from then on it may begin without asking. */
  readonly isKnown: boolean;
}

/** The wait before a server that has not answered is asked again. */
const ASK_AGAIN_MS = 500;

/** The advice for the user of a server on another machine when its disk is gone. */
export function diskIsGone(id: NodeId): string {
  return (
    `The disk of ${id} is gone: take a backup from another node, and restore it on all nodes. If the ` +
    'cluster has never started, remove the folders of all nodes instead.'
  );
}

/**
 * The name that tells a cluster on several machines from all others, even from one that begins on them later: the disk
 * of its first server that has ever been up, as all servers remember it from the first question on.
 *
 * @throws `Error` while no server answers.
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

/** How {@link introduceDisk} goes about it. */
export interface IntroductionOptions {
  /**
   * The cluster begins with a backup, and perhaps without the machine whose loss was the reason: a majority is enough,
   * the server itself included.
   */
  readonly isRestored: boolean;
  /** Told when a server knows another disk; then the result never settles. */
  readonly refused: (reason: string) => void;
}

/**
 * Keeps a server on another machine from beginning again with an empty disk: it has forgotten its votes, and
 * could elect a second leader. Each disk has an id, by which the other servers know it again. A new one begins when so
 * many others have seen it that one of them is in each majority of which a lost disk can have been a part, and none of
 * them knows another.
 *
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
      // Also where it is known: what can be read may not be durable yet.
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
  // Before any server hears of it: after a crash it has to be the same.
  await disk.write({ [OWN]: made });
  return made;
}
