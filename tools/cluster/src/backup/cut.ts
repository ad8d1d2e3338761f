import type { Client, Clock, NodeId } from '@lockstep/api';
import { randomUUID } from 'node:crypto';
import type { ReplicaGroup } from '../messages.ts';
import type { Position } from './recorder.ts';
import type { BackupRpc, Pin, Sighting } from './service.ts';

/** The recording of one group. */
export interface GroupPin extends Pin {
  readonly group: string;
  /** The server that keeps it. */
  readonly server: NodeId;
}

/** The cluster that backups are taken of. */
export interface CutSource {
  readonly clock: Pick<Clock, 'sleep'>;
  readonly groups: readonly ReplicaGroup[];
  readonly peer: (id: NodeId) => Client<BackupRpc>;
  /** Resolves once every group has applied all that was confirmed before the call. */
  readonly settle: () => Promise<unknown>;
}

/** By group: the last command that any server has already. */
export type Positions = Readonly<Record<string, Position>>;

/** A server that does not answer within so many milliseconds counts as down. */
const WITHIN = { timeoutMs: 1_000 };

/** To copy what a server holds takes longer. */
const PIN_WITHIN = { timeoutMs: 10_000 };

/** The pause before another attempt, and how many there are. */
const PAUSE_MS = 200;
const ATTEMPTS = 40;

type Sightings = ReadonlyMap<NodeId, Sighting>;

/**
 * Has the servers of a cluster keep what they hold, at one moment: everything that was confirmed before, and of what
 * came later a part that no client could tell from a crash at that moment.
 *
 * The beginning of one log is such a part. Several groups depend on each other: for them, no server may apply anything
 * between the first recording and the last, and none may be missing, because a server that is down may have told
 * another group what no other server of its own has applied yet.
 */
export class Cuts {
  readonly #source: CutSource;
  /** The boots that were up when the groups last settled: what only a dead one has told, others have applied since. */
  #settled: Sightings = new Map();

  constructor(source: CutSource) {
    this.#source = source;
  }

  /**
   * @param after leaves out what is there already.
   * @throws `Error` with a sentence for users when it can't be done.
   */
  async take(after: Positions = {}): Promise<GroupPin[]> {
    const { clock, groups, settle } = this.#source;
    const servers = groups.flatMap((group) => group.servers);
    let missing: readonly NodeId[] = [];
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (attempt > 0) await clock.sleep(PAUSE_MS);
      const before = await this.#ask(servers, (server) => server.look(undefined, WITHIN));
      missing = servers.filter((id) => !before.has(id));
      if (groups.length > 1 && missing.length > 0) continue;
      if (missing.length > 0 || !areSame(before, this.#settled)) await settle();
      const pins = await (groups.length > 1 ? this.#pinHeld(before, after) : this.#pinFree(before, after));
      if (pins === undefined) continue;
      this.#settled = before;
      return pins;
    }
    throw new Error(
      missing.length > 0
        ? `${missing.join(', ')} can't be reached, and a backup of several groups needs every server`
        : 'servers keep failing, or other backups are being taken: try again',
    );
  }

  async #pinFree(before: Sightings, after: Positions): Promise<GroupPin[] | undefined> {
    const now = await this.#ask([...before.keys()], (server) => server.look(undefined, WITHIN));
    return areSame(before, now) ? this.#pinAll(now, after, undefined) : undefined;
  }

  /** Records all groups while none of their servers applies anything. */
  async #pinHeld(before: Sightings, after: Positions): Promise<GroupPin[] | undefined> {
    const hold = randomUUID();
    const servers = [...before.keys()];
    const held = await this.#ask(servers, (server) => server.hold(hold, WITHIN));
    try {
      return areSame(before, held) ? await this.#pinAll(held, after, hold) : undefined;
    } finally {
      await this.#ask(servers, (server) => server.release(hold, WITHIN));
    }
  }

  /** Records each group on the server that has come furthest. */
  async #pinAll(
    seen: Sightings,
    after: Positions,
    hold: string | undefined,
  ): Promise<GroupPin[] | undefined> {
    const pins = await Promise.all(
      this.#source.groups.map(async ({ name, servers }): Promise<GroupPin | undefined> => {
        const indexOf = (id: NodeId): number => seen.get(id)?.index ?? -1;
        const server = servers.reduce((best, id) => (indexOf(id) > indexOf(best) ? id : best));
        const asked = { hold, after: after[name] };
        const pinned = await this.#ask([server], (peer) => peer.pin(asked, PIN_WITHIN));
        const pin = pinned.get(server);
        return pin && { ...pin, group: name, server };
      }),
    );
    return pins.every((pin) => pin !== undefined) ? pins : undefined;
  }

  /** The answers of those that have one. */
  async #ask<T>(
    servers: readonly NodeId[],
    ask: (server: Client<BackupRpc>) => Promise<T | undefined>,
  ): Promise<Map<NodeId, T>> {
    const answers = new Map<NodeId, T>();
    await Promise.all(
      servers.map(async (id) => {
        try {
          const answer = await ask(this.#source.peer(id));
          if (answer !== undefined) answers.set(id, answer);
        } catch {
          // Down, or cut off.
        }
      }),
    );
    return answers;
  }
}

/** True if the same boots have answered: one that has died since may have confirmed what the others do not have yet. */
function areSame(before: Sightings, now: Sightings): boolean {
  return [...before].every(([id, { boot }]) => now.get(id)?.boot === boot);
}
