/*
 * What the servers must do without a request. We compare the confirmed writes with the disks. If a design encodes its
 * values, we find them on no disk and demand nothing here. The reads and the disk budgets still judge that design.
 */
import type { NodeId } from '@lockstep/api';
import type { ScriptWorld, PendingWork } from '@lockstep/test-harness/suite';
import type { DynamoSettings, Write } from './boot.ts';
import type { Change } from './changes.ts';
import { Disks } from './disks.ts';
import { idsIn, shortKey } from './values.ts';
import { say } from './words.ts';

/** A value whose `put` was confirmed. */
interface Version {
  /** The value's id, without padding. */
  readonly value: string;
  readonly key: string;
  readonly writer: NodeId;
  readonly confirmedMs: number;
  /** The servers that must have it by now. Each of them must pass it on. */
  readonly sources: Set<NodeId>;
}

/** A call to `setMembers`. */
type Announcement = Pick<Change, 'node' | 'members' | 'change'>;

/** Follows the clients' writes and the membership, and finds the work that they have left for the servers. */
export class PendingWorkTracker {
  readonly #world: ScriptWorld;
  readonly #disks: Disks;
  readonly #settings: DynamoSettings;
  readonly #versions: Version[] = [];
  /** The values that a client has tried to replace or remove. Even an unconfirmed write may take effect. */
  readonly #inDoubt = new Set<string>();
  /** The values that a confirmed write has replaced or removed, and the server that confirmed it. */
  readonly #replaced = new Map<string, NodeId>();
  /** The highest number that the administrator has sent, and the highest change that a server has confirmed. */
  #highestChange = 0;
  #confirmedChange: Announcement | undefined;
  readonly #everMembers: Set<NodeId>;

  constructor(world: ScriptWorld) {
    this.#world = world;
    this.#disks = new Disks(world);
    this.#settings = world.settings;
    this.#everMembers = new Set(this.#members);
  }

  /** Records that a client is about to replace or remove these values. */
  replacing(values: readonly string[] = []): void {
    for (const value of idsIn(values)) this.#inDoubt.add(value);
  }

  /** Records that a server has confirmed a write. */
  written(writer: NodeId, { key, id, read }: Write): void {
    for (const value of idsIn(read?.values)) this.#replaced.set(value, writer);
    for (const value of idsIn(id))
      this.#versions.push({ value, key, writer, confirmedMs: this.#world.now, sources: new Set([writer]) });
  }

  /** Records that the administrator is about to call `setMembers`. */
  changing({ members, change }: Announcement): void {
    this.#highestChange = Math.max(this.#highestChange, change);
    for (const member of members) this.#everMembers.add(member);
  }

  /** Records that `setMembers` has returned. */
  changed(announcement: Announcement): void {
    if (announcement.change === this.#highestChange) this.#confirmedChange = announcement;
  }

  /** Records that these servers have had time to converge on the writes that were confirmed by `sinceMs`. */
  converged(present: readonly NodeId[], sinceMs: number): void {
    for (const { sources } of this.#owed(present, sinceMs)) for (const server of present) sources.add(server);
  }

  /** Each value that was confirmed by `sinceMs` must reach the servers that it belongs on. */
  missingCopy(present: readonly NodeId[], sinceMs: number): PendingWork | undefined {
    const { members, copies, quorum = 1 } = this.#settings;
    const hasDefaults = members === undefined && copies === undefined && quorum === 1;
    const isLocal = hasDefaults && this.#highestChange === 0;
    // Any absent member may be a key's owner, and a hint may wait for it.
    if (!isLocal && !this.#hasAllMembers(present)) return undefined;
    const holdersOf = this.#searchDisks(isLocal ? present : this.#world.servers);
    for (const version of this.#owed(isLocal ? present : this.#world.servers, sinceMs)) {
      const holders = holdersOf(version);
      if (holders.length === 0) continue;
      const pending = isLocal
        ? missingReplica(version, holders, present)
        : this.#missingOwner(version, holders);
      if (pending !== undefined) return pending;
    }
    return undefined;
  }

  /** Once the replicas have converged, hints and replaced values must go. They may wait for an absent server. */
  extraCopy(present: readonly NodeId[]): PendingWork | undefined {
    const staying = this.#world.servers.filter((server) => !this.#hasLeft(server));
    if (!this.#hasAllMembers(present) || staying.some((server) => !present.includes(server)))
      return undefined;
    const holdersOf = this.#searchDisks(staying);
    const copies = this.#copies;
    for (const version of this.#versions) {
      const { value, writer } = version;
      const key = shortKey(version.key);
      const holders = holdersOf(version);
      const replacer = this.#replaced.get(value);
      if (replacer !== undefined && holders.length > 0)
        return {
          what: say('undone replacement', { value, key, holders, replacer }),
          actors: [...new Set([...holders, replacer])],
        };
      if (holders.length > copies)
        return { what: say('undone handoff', { value, key, holders, copies, writer }), actors: holders };
    }
    return undefined;
  }

  /** Once clients have removed every key, each server must delete its tombstones. */
  leftover(present: readonly NodeId[], limit: number): PendingWork | undefined {
    const node = present.find((server) => this.#world.diskBytes(server) > limit);
    if (node === undefined) return undefined;
    return {
      what: say('undone cleanup', { node, bytes: this.#world.diskBytes(node), limit }),
      actors: [node],
    };
  }

  /** Returns the current versions that one of these servers must have. */
  #owed(servers: readonly NodeId[], sinceMs: number): Version[] {
    return this.#versions.filter(
      ({ value, confirmedMs, sources }) =>
        confirmedMs <= sinceMs && !this.#inDoubt.has(value) && servers.some((server) => sources.has(server)),
    );
  }

  /** We don't know a design's placement, so any members will do as a key's owners. */
  #missingOwner({ value, key }: Version, holders: readonly NodeId[]): PendingWork | undefined {
    const [members, copies, latest] = [this.#members, this.#copies, this.#confirmedChange];
    if (holders.filter((server) => members.includes(server)).length >= copies) return undefined;
    const values = { value, key: shortKey(key), holders, copies, members };
    if (latest === undefined) return { what: say('undone copies', values), actors: holders };
    const what = say('undone move', { ...values, node: latest.node, change: latest.change });
    return { what, actors: [...new Set([...holders, latest.node])] };
  }

  #searchDisks(servers: readonly NodeId[]): (version: Version) => NodeId[] {
    const found = new Map(servers.map((server) => [server, this.#disks.idsOn(server)]));
    return ({ value }) => servers.filter((server) => found.get(server)?.has(value));
  }

  get #members(): readonly NodeId[] {
    return this.#confirmedChange?.members ?? this.#settings.members ?? this.#world.servers;
  }

  get #copies(): number {
    return Math.min(this.#settings.copies ?? Infinity, this.#members.length);
  }

  /** While the highest change is unconfirmed, we can't tell who the members are. */
  #hasAllMembers(present: readonly NodeId[]): boolean {
    const isKnown = (this.#confirmedChange?.change ?? 0) === this.#highestChange;
    return isKnown && this.#members.every((member) => present.includes(member));
  }

  #hasLeft(server: NodeId): boolean {
    return this.#everMembers.has(server) && !this.#members.includes(server);
  }
}

/** With the default options, every server needs every value. */
function missingReplica(
  { value, key, writer }: Version,
  holders: readonly NodeId[],
  present: readonly NodeId[],
): PendingWork | undefined {
  const node = present.find((server) => !holders.includes(server));
  if (node === undefined) return undefined;
  return {
    what: say('undone replica', { node, value, key: shortKey(key), writer }),
    actors: [...holders, node],
    lead: { lost: { kind: 'lost', key, text: value, missingOn: node } },
  };
}
