import { mkdir, readFile, rename, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { DiskError, type NodeId } from '@lockstep/api';
import { lockDirectory, SocketFolder, type DirectoryLock, type PeerAddress } from '@lockstep/host';
import { findRestored, type Restored } from './backup/restore.ts';
import { ClusterRefused, type BackupKind } from './messages.ts';

/** The format version of the manifest. */
const VERSION = 'lockstep-cluster/1';
/** The file that describes a folder's cluster. */
export const MANIFEST = 'cluster.json';

/** Identifies the cluster that wrote the data. A cluster with a different identity can't use that data. */
export interface ClusterIdentity {
  /** The id of the lab. */
  readonly system: string;
  readonly servers: number;
  readonly groups?: number;
  /** Where the code for each lab came from: a folder, or `reference`. */
  readonly code: Readonly<Record<string, string>>;
  /** This node and all nodes, if the cluster runs on several machines. */
  readonly node?: string;
  readonly nodes?: readonly string[];
}

/** A cluster's folder, with the manifest and the disks of its processes. */
export class DataFolder {
  readonly path: string;
  /** The backups that the cluster was restored from, if any. */
  readonly restored: readonly string[];
  /** The id of the restored backup. */
  readonly begunWith: string | undefined;
  readonly #lock: DirectoryLock;
  readonly #sockets: SocketFolder;

  private constructor(path: string, lock: DirectoryLock, sockets: SocketFolder, { files, id }: Restored) {
    this.path = path;
    this.restored = files;
    this.begunWith = id;
    this.#lock = lock;
    this.#sockets = sockets;
  }

  /**
   * Locks the folder for a cluster, creating it if necessary.
   *
   * @param kind the kind that a restored backup must have.
   * @throws {@link ClusterRefused} if the data belongs to another cluster, or another command is using it.
   */
  static async open(folder: string, identity: ClusterIdentity, kind: BackupKind): Promise<DataFolder> {
    const path = resolve(folder);
    const lock = await lockFolder(folder);
    try {
      const restored = await findRestored(path, kind);
      await checkManifest(path, folder, identity);
      return new DataFolder(path, lock, await SocketFolder.open(path), restored);
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** Writes a module where the processes can load it. */
  async placeCode(name: string, text: string): Promise<string> {
    const folder = join(this.path, 'code');
    await mkdir(folder, { recursive: true });
    const path = join(folder, `${name}.cjs`);
    await writeFile(path, text);
    return path;
  }

  /** Returns a Unix socket for each process. */
  makeAddresses(ids: readonly NodeId[]): Record<NodeId, PeerAddress> {
    return this.#sockets.addressesOf(ids);
  }

  /** Returns a Unix socket for one process. */
  makeAddress(id: NodeId): PeerAddress {
    return this.makeAddresses([id])[id] ?? { path: id };
  }

  /** Unlocks the folder. All of the cluster's processes must have exited. */
  async close(): Promise<void> {
    this.#sockets.clean();
    await this.#lock.release();
  }
}

/** Locks a folder against other commands, creating it if necessary. */
export async function lockFolder(folder: string): Promise<DirectoryLock> {
  try {
    return await lockDirectory(resolve(folder));
  } catch (error) {
    if (error instanceof DiskError)
      throw new ClusterRefused(`Another command is running the cluster in ${folder}: ${error.message}.`);
    throw new ClusterRefused(
      `${folder} can't be created: ${error instanceof Error ? error.message : String(error)}.`,
    );
  }
}

async function checkManifest(path: string, folder: string, identity: ClusterIdentity): Promise<void> {
  const file = join(path, MANIFEST);
  const wanted = { version: VERSION, ...identity };
  const found = await readManifest(file);
  if (found === undefined) {
    await writeFile(`${file}.new`, `${JSON.stringify(wanted, null, 2)}\n`);
    return rename(`${file}.new`, file);
  }
  const elsewhere = 'remove the folder, or choose another one with --data';
  if (found.version !== VERSION)
    throw new ClusterRefused(`${join(folder, MANIFEST)} was written by another version: ${elsewhere}.`);
  if (JSON.stringify(found) === JSON.stringify(wanted)) return;
  const { system, servers, code } = found;
  const sources = Object.entries(code).map(([name, source]) => `${name} from ${source}`);
  throw new ClusterRefused(
    `${folder} has the data of another cluster (${system} on ${servers} servers, ${sources.join(', ')}): ${elsewhere}.`,
  );
}

async function readManifest(
  file: string,
): Promise<(ClusterIdentity & { readonly version: string }) | undefined> {
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch {
    return undefined;
  }
  try {
    return JSON.parse(text) as ClusterIdentity & { readonly version: string };
  } catch {
    throw new ClusterRefused(
      `${file} is damaged. Remove it if the data belongs to the cluster that you are starting.`,
    );
  }
}
