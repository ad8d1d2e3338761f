import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Dynamo, Host, NodeId, Value } from '@lockstep/api';
import { generationOf, isEmpty, readBody } from '../migrations/body-in-generations.ts';
import type { KeyQueues } from './key-queues.ts';
import { headKey, nameOf, readHead, talliesKey, tallyKey } from './merged-layout.ts';
import type { Head, MergingStore } from './merged-layout.ts';

/** A sweep reads every key, and finds only what a crash or a race has left. So it's rare. */
const SWEEP_EVERY_MS = 600_000;
const RETRY_MS = 1_000;

/** Our Dynamo. It has two methods beyond the lab's contract, and its `remove` also works on mergeable keys. */
export interface SweepableStore extends MergingStore, Pick<Dynamo, 'get' | 'remove'> {
  storedKeys(): readonly string[];
  compareWithAll(peers: readonly NodeId[]): Promise<void>;
}

/** Returns true if a store has the methods of our Dynamo. */
export function isSweepable(store: Dynamo): store is Dynamo & SweepableStore {
  return 'storedKeys' in store && 'compareWithAll' in store;
}

/** Removes the Dynamo keys that no Redis key needs any longer. Dynamo forgets them once all servers know. */
export class GarbageCollector {
  readonly #host: Host;
  readonly #store: SweepableStore;
  readonly #queues: KeyQueues;

  /** @param queues those of this server's commands. */
  constructor(host: Host, store: SweepableStore, queues: KeyQueues) {
    this.#host = host;
    this.#store = store;
    this.#queues = queues;
  }

  /** Frees what a SET or DEL has just reset. */
  async reclaim(name: string, { reset, value, generation }: Head): Promise<void> {
    for (const id of reset) await this.#remove(tallyKey(name, id));
    // Without its head, a key is back in generation 0. So a later generation has to wait for a sweep.
    if (value !== undefined || generation > 0) return;
    const { context } = await this.#store.get(headKey(name));
    const head = await readHead(this.#store, name);
    if (head?.generation === 0 && (await this.#isUnneeded(name, head)))
      await this.#store.remove(headKey(name), context);
  }

  /** Sweeps now, and then regularly. A sweep needs all peers, and is retried until they respond. */
  async run(peers: readonly NodeId[]): Promise<never> {
    for (;;) {
      const isDone = await this.sweep(peers).then(
        () => true,
        () => false,
      );
      await this.#host.clock.sleep(isDone ? SWEEP_EVERY_MS : RETRY_MS);
    }
  }

  /** Removes all garbage that this server can recognize. */
  async sweep(peers: readonly NodeId[]): Promise<void> {
    // A body that looks empty here may have increments or members on another server.
    await this.#store.compareWithAll(peers);
    const heads = new Map<string, Value>();
    for (const [name, keys] of Map.groupBy(this.#store.storedKeys(), nameOf)) {
      await nextTurn();
      const context = await this.#queues.run(name, () => this.#sweepKey(name, keys));
      if (context !== undefined) heads.set(name, context);
    }
    if (heads.size === 0) return;
    // A peer that lost a head before the bodies that it hides would show deleted data again.
    await this.#store.compareWithAll(peers);
    for (const [name, context] of heads) await this.#store.remove(headKey(name), context);
  }

  /** Removes a Redis key's garbage, except for its head. If that can go too, returns the context for removing it. */
  async #sweepKey(name: string, keys: readonly string[]): Promise<Value | undefined> {
    // Take the context first. It then can't cover a SET that arrives after we have judged the head.
    const { context } = await this.#store.get(headKey(name));
    const head = await readHead(this.#store, name);
    for (const member of head?.reset ?? [])
      await this.#store.update(talliesKey(name), { kind: 'erase', member });
    const { members: listed } = await this.#store.read(talliesKey(name));
    for (const key of keys) {
      const generation = generationOf(key);
      const isReset = head !== undefined && generation !== undefined && generation !== head.generation;
      // Only its own server knows that a tally isn't about to be listed.
      const isOwnTally = key.startsWith(tallyKey(name, `${this.#host.id}/`));
      if (isReset || (isOwnTally && !listed.some((id) => key === tallyKey(name, id))))
        await this.#remove(key);
    }
    return head !== undefined && (await this.#isUnneeded(name, head)) ? context : undefined;
  }

  /** Returns true if a head has no value, resets no listed tally, and leads to no body. */
  async #isUnneeded(name: string, { value, reset, generation }: Head): Promise<boolean> {
    if (value !== undefined) return false;
    const [{ members: listed }, body] = await Promise.all([
      this.#store.read(talliesKey(name)),
      readBody(this.#store, name, generation),
    ]);
    return isEmpty(body) && !listed.some((id) => reset.includes(id));
  }

  async #remove(key: string): Promise<void> {
    await this.#store.remove(key, (await this.#store.get(key)).context);
  }
}
