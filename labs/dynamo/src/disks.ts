import type { NodeId } from '@lockstep/api';
import type { ScriptWorld } from '@lockstep/test-harness/suite';
import { idsIn } from './values.ts';

/** Finds the clients' values on the servers' disks. Unlike a read, that can't make a server repair anything. */
export class Disks {
  readonly #world: ScriptWorld;
  /** The last search of each disk. Only a write or a crash can outdate it. */
  readonly #searches = new Map<NodeId, Search>();
  /** Stored objects never change, so each needs only one search. */
  readonly #idsOfObjects = new WeakMap<object, readonly string[]>();

  constructor(world: ScriptWorld) {
    this.#world = world;
  }

  /** Returns the ids of the values on a server's disk. It can't find values that the server has encoded. */
  idsOn(server: NodeId): ReadonlySet<string> {
    const writes = this.#world.counters(server).diskWrites;
    const boot = this.#world.driver(server);
    const last = this.#searches.get(server);
    if (last?.writes === writes && boot !== undefined && last.boot === boot) return last.ids;
    const ids = new Set(this.#world.diskValues(server).flatMap((stored) => this.#idsOf(stored)));
    this.#searches.set(server, { writes, boot, ids });
    return ids;
  }

  #idsOf(stored: unknown): readonly string[] {
    if (typeof stored !== 'object' || stored === null) return idsIn(stored);
    return this.#idsOfObjects.getOrInsertComputed(stored, idsIn);
  }
}

interface Search {
  /** How many writes the server had begun. */
  readonly writes: number;
  readonly boot: unknown;
  readonly ids: ReadonlySet<string>;
}
