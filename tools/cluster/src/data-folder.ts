import { msg } from '@lockstep/sentences';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { NodeId } from '@lockstep/api';
import { writeWhole } from '@lockstep/files';
import { SocketFolder, type DirectoryLock, type PeerAddress } from '@lockstep/host';
import { mayBootstrap } from './backup/bootstrap.ts';
import { findParts } from './backup/parts.ts';
import { checkRestored, type RestoredBackup } from './backup/restore.ts';
import { isReference, logThatWrote } from './disks/written-by.ts';
import { lockFolder, MANIFEST } from './folder-lock.ts';
import { initialMembership, readMembership, type Membership } from './groups/membership.ts';
import { ClusterRefused, CodeMismatchError, type BackupKind } from './messages.ts';
import { withNamedLog, type StoredManifest } from './migrations/manifest-without-log.ts';

/** The format version of the manifest. */
const VERSION = 'lockstep-cluster/1';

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

/** The content of {@link MANIFEST}. */
export interface Manifest extends ClusterIdentity {
  readonly version: string;
  /** Marks the format in which `code` tells our logs apart. */
  readonly namesLog: true;
  /** The number of restored backup files. The disks hold only what came after them. */
  readonly backups?: number;
}

/** A cluster's folder, with the manifest and the disks of its processes. */
export class DataFolder {
  readonly path: string;
  /** The backups that the cluster was restored from, if any. */
  readonly restored: RestoredBackup;
  /** The groups, if this is a sharded store. */
  readonly membership: Membership;
  readonly #lock: DirectoryLock;
  readonly #sockets: SocketFolder;

  private constructor(
    path: string,
    lock: DirectoryLock,
    sockets: SocketFolder,
    found: Pick<DataFolder, 'restored' | 'membership'>,
  ) {
    this.path = path;
    this.restored = found.restored;
    this.membership = found.membership;
    this.#lock = lock;
    this.#sockets = sockets;
  }

  /**
   * Locks the folder for a cluster, creating it if necessary.
   *
   * @param kindOf the kind that a restored backup must have, given the number of groups at the first start.
   * @throws {@link ClusterRefused} if the data belongs to another cluster, or another command is using it.
   */
  static async open(
    folder: string,
    identity: ClusterIdentity,
    kindOf: (groups: number) => BackupKind,
  ): Promise<DataFolder> {
    const path = resolve(folder);
    const lock = await lockFolder(folder);
    try {
      const parts = await findParts(path);
      if (parts.last === undefined && mayBootstrap(path) && !existsSync(join(path, MANIFEST)))
        throw new ClusterRefused(
          msg`${folder} has no backup yet, because "restore" or "standby" didn't finish there. Run that
              command again. For an empty cluster, choose another folder with --data.`,
        );
      const changed = (await readMembership(path)) ?? parts.last?.membership;
      // After a change of groups, both the original command and the current number are right.
      const isCurrent = changed !== undefined && changed.members.length === identity.groups;
      const first = isCurrent ? { ...identity, groups: changed.founded } : identity;
      const restored = checkRestored(path, parts, kindOf(first.groups ?? 1));
      await checkManifest(path, folder, first, restored.files.length);
      const membership = changed ?? initialMembership(first.groups ?? 1);
      return new DataFolder(path, lock, await SocketFolder.open(path), { restored, membership });
    } catch (error) {
      await lock.release();
      throw error;
    }
  }

  /** Writes a module where the processes can load it. */
  placeCode(name: string, text: string): string {
    const path = join(this.path, 'code', `${name}.cjs`);
    writeWhole(path, text, { isScratch: true });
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
  async [Symbol.asyncDispose](): Promise<void> {
    this.#sockets.clean();
    await this.#lock.release();
  }
}

async function checkManifest(
  path: string,
  folder: string,
  identity: ClusterIdentity,
  backups: number,
): Promise<void> {
  const file = join(path, MANIFEST);
  const wanted: Manifest = { version: VERSION, ...identity, namesLog: true, ...(backups > 0 && { backups }) };
  const stored = await readManifest(file);
  const elsewhere = 'For an empty cluster, choose another folder with --data.';
  if (stored !== undefined && stored.version !== VERSION)
    throw new ClusterRefused(msg`${join(folder, MANIFEST)} was written by another version. ${elsewhere}`);
  const { manifest: found, isGuess } =
    stored === undefined
      ? { manifest: await inferManifest(path, wanted), isGuess: false }
      : await withNamedLog(stored, path, identity.code['raft'] ?? '');
  const [before, now] = [describe(found), describe(wanted)];
  const differing = (Object.keys(before) as (keyof typeof before)[]).find((key) => before[key] !== now[key]);
  if (differing !== undefined) {
    const message = msg`${folder} was created with ${before[differing]}, not ${now[differing]}. Start it as
      before to keep its data. ${adviceOn(differing, found)}${elsewhere}`;
    throw differing === 'code' ? new CodeMismatchError(message, found.code) : new ClusterRefused(message);
  }
  const { backups: needed = 0 } = found;
  if (backups < needed)
    throw new ClusterRefused(
      msg`${folder} lacks a restored-….backup file that holds part of its data. Put the file back, or restore
          a backup into a new folder.`,
    );
  if (isGuess || isDeepStrictEqual(stored, wanted)) return;
  writeWhole(file, `${JSON.stringify(wanted, null, 2)}\n`);
}

/** A folder without a manifest is new, or the user has removed a damaged one. Its disks may still show its log. */
async function inferManifest(path: string, wanted: Manifest): Promise<Manifest> {
  const given = wanted.code['raft'] ?? '';
  if (!isReference(given)) return wanted;
  const { source } = await logThatWrote(path, given);
  return { ...wanted, code: { ...wanted.code, raft: source } };
}

function describe({
  system,
  nodes,
  node,
  servers,
  groups,
  code,
}: ClusterIdentity): Record<keyof ClusterIdentity, string> {
  const sources = Object.entries(code).map(([name, source]) => `${name} from ${source}`);
  return {
    system,
    nodes: nodes === undefined ? 'one machine' : `the --peers ${nodes.join(', ')}`,
    node: `--node ${node}`,
    servers: `--servers ${servers}`,
    groups: `--groups ${groups}`,
    code: sources.join(' and '),
  };
}

/** Describes how to make a change without losing data. */
function adviceOn(change: keyof ClusterIdentity, { system, nodes }: ClusterIdentity): string {
  if (change === 'system' || change === 'node') return '';
  if (change === 'groups' && nodes === undefined)
    return 'Then change its groups with "redis-cli lockstep addgroup" or "redis-cli lockstep removegroup N". ';
  if (system === 'dynamo' || (system === 'shardkv' && change !== 'code'))
    return 'To make this change, stop the clients, and have them write their data to a new cluster. ';
  return change === 'code'
    ? 'To switch to another replicated log, stop the clients, take a backup, and restore it into new folders. '
    : 'To make this change, stop the clients, take a backup, and restore it into new folders. ';
}

async function readManifest(file: string): Promise<StoredManifest | undefined> {
  let text: string;
  try {
    text = await readFile(file, 'utf8');
  } catch {
    return undefined;
  }
  try {
    return JSON.parse(text) as StoredManifest;
  } catch {
    throw new ClusterRefused(
      msg`${file} is damaged. Remove it if the data belongs to the cluster that you are starting.`,
    );
  }
}
