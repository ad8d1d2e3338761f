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

/**
 * This file lists the servers that have had a disk before. If a listed server's folder is empty, that server has lost
 * its data.
 */
const DISKS_MADE = 'disks-made';

/** A server's most recent status. */
export type ServerStatus = Extract<News, { readonly kind: 'status' }>;

/** The options of {@link LostDisks}. */
export interface LostDisksOptions {
  /** The cluster's folder. */
  readonly data: string;
  readonly groups: readonly ReplicaGroup[];
  /** True if some servers run on other machines, where we can't observe them. */
  readonly isSpread: boolean;
  readonly statusOf: (id: NodeId) => ServerStatus | undefined;
  readonly start: (settings: Settings) => void;
  /** Kills a process, which then restarts. */
  readonly kill: (id: NodeId) => void;
  readonly lost: (id: NodeId) => void;
}

/**
 * Restarts servers that lost their disks, once that is safe. Such a server has forgotten its votes and the entries
 * that it helped commit.
 *
 * It can safely rejoin once the other servers have elected a leader without it, and each has applied a command from
 * that leader's term. At that point its old votes no longer matter, and a majority of the other servers has every
 * committed entry. To get a new leader elected, we restart the current one.
 */
export class LostDisks {
  readonly #options: LostDisksOptions;
  readonly #marker: string;
  readonly #waiting = new Map<NodeId, ServerSettings>();
  readonly #released = new Set<NodeId>();
  /**
   * For each group, the terms that the other servers were in when we noticed the lost disk. The server that lost its
   * disk can't have voted in a later term.
   */
  readonly #termsAtLoss = new Map<string, Map<NodeId, number>>();
  /** The servers that have had a disk. */
  readonly #made: Set<NodeId>;

  constructor(options: LostDisksOptions) {
    this.#options = options;
    this.#marker = join(options.data, DISKS_MADE);
    this.#made = new Set(existsSync(this.#marker) ? readFileSync(this.#marker, 'utf8').split('\n') : []);
  }

  /**
   * True if a server must wait before it can start. This class starts the server when it's safe.
   *
   * @throws {@link ClusterRefused} if it can never start.
   */
  holdsBack(settings: Settings): boolean {
    const { id } = settings;
    if (settings.role !== 'server' || !this.#made.has(id) || hasData(settings)) return false;
    if (this.#released.delete(id)) return false;
    if (this.#options.isSpread) throw new ClusterRefused(diskIsGone(id));
    this.#waiting.set(id, settings);
    const { servers, name } = settings.place.group;
    // Forget the terms recorded for an earlier disk loss, because this server may have voted since then.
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

  /** Call this whenever a server reports its status. */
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
      // Force an election, unless the other servers have already elected a leader since the disks were lost.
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

/** Lock files don't count as data. */
function hasData({ folder }: ServerSettings): boolean {
  const disk = join(folder, 'disk');
  return existsSync(disk) && readdirSync(disk).some((name) => !name.startsWith('lock-'));
}
