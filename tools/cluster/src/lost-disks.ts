import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { NodeId } from '@lockstep/api';
import { diskIsGone } from './disk-identity.ts';
import {
  ClusterRefused,
  type News,
  type ReplicaGroup,
  type ServerSettings,
  type Settings,
} from './messages.ts';

/** This file names the servers that have had a disk: one that is empty now has lost what was on it. */
const DISKS_MADE = 'disks-made';

/** The last words of a server. */
export type ServerStatus = Extract<News, { readonly kind: 'status' }>;

/** The cluster's folder, groups and processes, for {@link LostDisks} to act on. */
export interface LostDisksOptions {
  /** The cluster's folder. */
  readonly data: string;
  readonly groups: readonly ReplicaGroup[];
  /** True if other machines have servers of it, too: what they do can't be seen from here. */
  readonly isSpread: boolean;
  readonly statusOf: (id: NodeId) => ServerStatus | undefined;
  readonly start: (settings: Settings) => void;
  /** Ends a process, which is started again. */
  readonly kill: (id: NodeId) => void;
  readonly lost: (id: NodeId) => void;
}

/**
 * Lets servers whose disks are gone begin again with empty ones, when that is safe.
 *
 * Such a server has forgotten its votes, and what it helped to commit. Both are harmless once all the others
 * have applied a command of a later term, which they have chosen without it: then the old votes are not asked for any
 * more, and what was committed is on a majority of which it is no part. So it waits for an election, and the server
 * that leads is restarted to have one.
 */
export class LostDisks {
  readonly #options: LostDisksOptions;
  readonly #marker: string;
  readonly #waiting = new Map<NodeId, ServerSettings>();
  readonly #released = new Set<NodeId>();
  /** By group: the terms of the others when the loss was noticed. No lost server has voted in a later one. */
  readonly #termsAtLoss = new Map<string, Map<NodeId, number>>();
  /** Those that have had a disk. */
  readonly #made: Set<NodeId>;

  constructor(options: LostDisksOptions) {
    this.#options = options;
    this.#marker = join(options.data, DISKS_MADE);
    this.#made = new Set(existsSync(this.#marker) ? readFileSync(this.#marker, 'utf8').split('\n') : []);
  }

  /**
   * True if a server can't be started yet; it will be later, without another call.
   *
   * @throws {@link ClusterRefused} when it never can.
   */
  holdsBack(settings: Settings): boolean {
    const { id } = settings;
    if (settings.role !== 'server' || !this.#made.has(id) || hasData(settings)) return false;
    if (this.#released.delete(id)) return false;
    if (this.#options.isSpread) throw new ClusterRefused(diskIsGone(id));
    this.#waiting.set(id, settings);
    const { servers, name } = settings.place.group;
    // It may have voted since an earlier loss was noticed.
    this.#termsAtLoss.delete(name);
    const lost = servers.filter((each) => this.#waiting.has(each));
    if (2 * (servers.length - lost.length) <= servers.length)
      throw new ClusterRefused(
        `The disks of ${lost.join(', ')} are gone, so ${name} has no majority: restore a backup into a new ` +
          'folder.',
      );
    this.#options.lost(id);
    this.#look();
    return true;
  }

  /** Is called when a server has something to tell. */
  heardOf(id: NodeId): void {
    if (!this.#made.has(id)) {
      this.#made.add(id);
      writeFileSync(this.#marker, [...this.#made].join('\n'));
    }
    this.#look();
  }

  #look(): void {
    if (this.#waiting.size > 0) for (const group of this.#options.groups) this.#lookAt(group);
  }

  #lookAt({ name, servers }: ReplicaGroup): void {
    const { statusOf, start, kill } = this.#options;
    const waiting = [...this.#waiting.values()].filter(({ id }) => servers.includes(id));
    const others = servers.filter((id) => !this.#waiting.has(id));
    if (waiting.length === 0) return;
    const terms = this.#termsAtLoss.get(name) ?? new Map<NodeId, number>();
    this.#termsAtLoss.set(name, terms);
    for (const id of others) {
      const term = statusOf(id)?.term;
      if (term !== undefined && !terms.has(id)) terms.set(id, term);
    }
    if (terms.size < others.length) return;
    const lastVotes = Math.max(...terms.values());
    const isSafe = others.every((id) => (statusOf(id)?.appliedTerm ?? -1) > lastVotes);
    if (!isSafe) {
      const leader = others.find((id) => statusOf(id)?.isLeader === true);
      // One of a later term has been elected without them, and only needs time.
      if (leader !== undefined && (statusOf(leader)?.term ?? 0) <= lastVotes) kill(leader);
      return;
    }
    this.#termsAtLoss.delete(name);
    for (const settings of waiting) {
      this.#waiting.delete(settings.id);
      this.#released.add(settings.id);
      start(settings);
    }
  }
}

/** Beside its data, a disk has the files that lock it. */
function hasData({ folder }: ServerSettings): boolean {
  const disk = join(folder, 'disk');
  return existsSync(disk) && readdirSync(disk).some((name) => !name.startsWith('lock-'));
}
