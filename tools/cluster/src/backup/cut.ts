import type { Client, Clock, NodeId } from '@lockstep/api';
import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ReplicaGroup } from '../messages.ts';
import type { Position } from './recorder.ts';
import type { BackupRpc, Pin, ReportedPosition } from './service.ts';

/** The recording of one group. */
export interface GroupPin extends Pin {
  readonly group: string;
  /** The server that keeps it. */
  readonly server: NodeId;
  /** The id of that server's process. */
  readonly boot: string;
}

/** The cluster to back up. */
export interface CutSource {
  readonly clock: Pick<Clock, 'sleep'>;
  readonly groups: readonly ReplicaGroup[];
  readonly peer: (id: NodeId) => Client<BackupRpc>;
  /** Resolves once every group has applied all writes that were acknowledged before the call. */
  readonly settle: () => Promise<unknown>;
}

/** For each group, the last command that the reader already has. */
export type Positions = Readonly<Record<string, Position>>;

/** A server that doesn't respond within this time counts as down. */
const WITHIN = { timeoutMs: 1_000 };

/** Pinning a large store takes longer. */
const PIN_WITHIN = { timeoutMs: 10_000 };

/** The delay between attempts, and the maximum number of attempts. */
const PAUSE_MS = 200;
const ATTEMPTS = 40;

type Sightings = ReadonlyMap<NodeId, ReportedPosition>;

/**
 * Pins a consistent cut of a cluster. The cut contains every acknowledged write. To clients, it looks like the state
 * after a crash.
 *
 * With one group, any long enough prefix of its log is a consistent cut. With several groups, the logs depend on each
 * other. So no server may apply anything between the first pin and the last. Every server must also be up. A server
 * that is down may have sent a result to another group before the rest of its own group applied it. Without
 * that server, a cut is consistent only if no group has committed anything beyond it.
 */
export class Cuts {
  readonly #source: CutSource;
  /**
   * The server processes that were up the last time all groups caught up. For any process that died before then, the
   * rest of its group has already applied every result that it sent.
   */
  #settled: Sightings = new Map();

  constructor(source: CutSource) {
    this.#source = source;
  }

  /**
   * @param after leaves out what the reader already has.
   * @throws `Error` with a message for the user if no cut is possible.
   */
  async take(after: Positions = {}): Promise<GroupPin[]> {
    const { clock, settle } = this.#source;
    let missing: readonly NodeId[] = [];
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (attempt > 0) await clock.sleep(PAUSE_MS);
      const { groups } = this.#source;
      const servers = groups.flatMap((group) => group.servers);
      const before = await this.#ask(servers, (server) => server.look(undefined, WITHIN));
      missing = servers.filter((id) => !before.has(id));
      if (missing.length > 0 || !areSame(before, this.#settled)) await settle();
      const holdsAll = groups.length > 1 && missing.length === 0;
      const pins = await (holdsAll ? this.#pinHeld(before, after) : this.#pinFree(before, after));
      if (pins === undefined) continue;
      if (groups.length > 1 && !holdsAll && !(await this.#isIdleSince(before))) continue;
      this.#settled = before;
      return pins;
    }
    throw new Error(
      missing.length > 0
        ? `${missing.join(', ')} can't be reached, and a backup of several groups needs every server, ` +
            'unless the store is idle: stop the clients'
        : 'servers keep failing, or other backups are being taken: try again',
    );
  }

  async #pinFree(before: Sightings, after: Positions): Promise<GroupPin[] | undefined> {
    const now = await this.#ask([...before.keys()], (server) => server.look(undefined, WITHIN));
    return areSame(before, now) ? this.#pinAll(now, after, undefined) : undefined;
  }

  async #isIdleSince(before: Sightings): Promise<boolean> {
    await this.#source.settle();
    const now = await this.#ask([...before.keys()], (server) => server.look(undefined, WITHIN));
    return isDeepStrictEqual(before, now);
  }

  /** Pins all groups while their servers are on hold. */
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

  /** Pins each group on its most up-to-date server. */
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
        const boot = seen.get(server)?.boot;
        return pin && boot !== undefined ? { ...pin, group: name, server, boot } : undefined;
      }),
    );
    return pins.every((pin) => pin !== undefined) ? pins : undefined;
  }

  /** Calls every server, and returns the replies of those that respond. */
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
          // The server is down or unreachable.
        }
      }),
    );
    return answers;
  }
}

/**
 * True if the same server processes replied both times. If one died in between, it may have acknowledged writes that
 * the others don't have yet.
 */
function areSame(before: Sightings, now: Sightings): boolean {
  return before.entries().every(([id, { boot }]) => now.get(id)?.boot === boot);
}
