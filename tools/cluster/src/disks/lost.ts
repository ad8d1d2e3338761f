import { msg } from '@lockstep/sentences';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { appendText, writeWhole } from '@lockstep/files';
import { ClusterRefused, type ReplicaGroup } from '../messages.ts';
import { removeEmptyDynamoList } from '../migrations/empty-list-of-disks.ts';

/** This file lists the servers that have had a disk, and the ids of those disks. It starts with a line break. */
const DISKS_MADE = 'disks-made';

/** A disk's directory has this file while it replaces a lost one. */
const REPLACEMENT = 'replacement';

/** True if this directory replaces a lost disk, and its server hasn't rejoined yet. */
export function isReplacement(directory: string): boolean {
  return existsSync(join(directory, REPLACEMENT));
}

/** Sets the result of {@link isReplacement}. */
export function markReplacement(directory: string, isMarked: boolean): void {
  if (!isMarked) return rmSync(join(directory, REPLACEMENT), { force: true });
  writeWhole(join(directory, REPLACEMENT), '');
}

/** Returns the ids of the disks that a server has had in a cluster's folder. Releases up to 2.0.0 note none. */
export function disksOf(data: string, server: NodeId): string[] {
  const list = join(data, DISKS_MADE);
  const lines = existsSync(list) ? readFileSync(list, 'utf8').split('\n') : [];
  return lines.filter((line) => line.startsWith(`${server} `)).map((line) => line.slice(server.length + 1));
}

/** Adds a disk to the result of {@link disksOf}. */
export function noteDisk(data: string, server: NodeId, disk: string): void {
  if (!disksOf(data, server).includes(disk)) appendText(join(data, DISKS_MADE), `\n${server} ${disk}`);
}

/** Notices missing disks in a cluster's folder, even if no other server is left to remember them. */
export class LostDisks {
  readonly #data: string;
  readonly #made: Set<NodeId>;

  /** @param groups the groups that run entirely in this folder. If the list is gone, one disk speaks for its group. */
  constructor(data: string, groups: readonly ReplicaGroup[], isDynamo: boolean) {
    this.#data = data;
    const list = join(data, DISKS_MADE);
    const used = groups.flatMap(({ servers }) => (servers.some((id) => this.#hasDisk(id)) ? servers : []));
    if (isDynamo) removeEmptyDynamoList(list);
    if (!existsSync(list)) writeWhole(list, `\n${used.join('\n')}`);
    this.#made = new Set(readFileSync(list, 'utf8').split('\n'));
  }

  hasStarted(id: NodeId): boolean {
    return this.#made.has(id);
  }

  noteStarted(id: NodeId): void {
    if (!this.#made.has(id)) appendText(join(this.#data, DISKS_MADE), `\n${id}`);
    this.#made.add(id);
  }

  isLost(id: NodeId): boolean {
    return (this.#made.has(id) && !this.#hasDisk(id)) || isReplacement(join(this.#data, id, 'disk'));
  }

  /**
   * True if a server that is about to start must replace its disk.
   *
   * @throws {@link ClusterRefused} if it can never rejoin.
   */
  mustReplace(id: NodeId, { name, servers }: ReplicaGroup): boolean {
    if (!this.isLost(id)) return false;
    const lost = servers.filter((each) => this.isLost(each));
    if (2 * lost.length >= servers.length)
      throw new ClusterRefused(
        msg`The disks of ${lost.join(', ')} are gone, so ${name} has no majority: restore a backup into a
          new folder.`,
      );
    return true;
  }

  /**
   * True if a server of a user's Dynamo has lost its disk. The lab never takes a disk away, so correct code would
   * reuse its counters, and the others would ignore its new writes.
   *
   * @throws {@link ClusterRefused} if no server is left.
   */
  mustStayDown(id: NodeId, { servers }: ReplicaGroup): boolean {
    if (servers.every((each) => this.isLost(each)))
      throw new ClusterRefused(
        'All disks are gone. For an empty cluster, choose another folder with --data.',
      );
    return this.isLost(id);
  }

  #hasDisk(id: NodeId): boolean {
    return existsSync(join(this.#data, id, 'disk', 'disk.log'));
  }
}
