import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId, Random } from '@lockstep/api';
import type { Note } from '../faults/stage.ts';
import { Contents } from './contents.ts';
import { Followers } from './followers.ts';
import { copyFolder, Refusal, Store, type StoreOptions } from './store.ts';

/** The options of {@link Scenes}. */
export interface SceneOptions extends StoreOptions {
  /** The folder for the store and all its copies. */
  readonly folder: string;
  readonly random: Random;
  readonly note: Note;
  readonly counted: (operations: number) => void;
  readonly refused: (reason: string) => void;
}

/** Servers learn of each other's writes every 0.2 s. A rollback of only the last moment can go unnoticed. */
const WITNESS_MS = 600;

/** After this long, Dynamo has forgotten its deleted keys. An old copy still mustn't bring them back. */
const FORGET_MS = 12_000;

/** The ways in which people roll back and clone a store's folders. Each one starts and ends with a sound store. */
export class Scenes implements AsyncDisposable {
  readonly #options: SceneOptions;
  readonly #data: string;
  readonly #copy: string;
  readonly #followers: Followers;
  #store: Store;
  #contents: Contents;

  constructor(options: SceneOptions) {
    const { folder, random, counted } = options;
    this.#options = options;
    this.#data = join(folder, 'store');
    this.#copy = join(folder, 'copy');
    this.#followers = new Followers(folder, options);
    this.#contents = new Contents(random, counted);
    this.#store = new Store(this.#data, options);
  }

  /** The scenes that fit the store. The folder of one server can be replaced only if the others can do without it. */
  get all(): (() => Promise<void>)[] {
    const ofAll = [() => this.#rollBackAll(), () => this.#cloneAll()];
    if (this.#options.target.servers < (this.#store.isLeaderless ? 2 : 3)) return ofAll;
    return [...ofAll, () => this.#rollBackOne(), () => this.#takeOneFromClone(), () => this.#cloneOne()];
  }

  /** Gives the store its first keys. */
  async begin(): Promise<void> {
    await this.#store.whole();
    await this.#write();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#store.stop();
  }

  /** One server gets an old copy of its folder while the others run. Nothing may be lost, and nothing refused. */
  async #rollBackOne(): Promise<void> {
    const { random, note, signal } = this.#options;
    const store = this.#store;
    const id = this.#anyOf(store.servers);
    await store.whileDown(id, (folder) => copyFolder(folder, this.#copy));
    await store.whole();
    await this.#write(id);
    await sleep(store.isLeaderless && random.integer(0, 2) === 0 ? FORGET_MS : WITNESS_MS, undefined, {
      signal,
    });
    note(`roll back ${id}`, 'rollback');
    await store.whileDown(id, (folder) => copyFolder(this.#copy, folder));
    await store.whole();
    await this.#contents.add(store, id);
    await this.#contents.check(store);
    await this.#write(id);
    await this.#followers.takeOver();
  }

  /** The store can't notice that all its folders are old. It must have the old keys, and the followers must refuse. */
  async #rollBackAll(): Promise<void> {
    const old = this.#contents.clone();
    await this.#whileStopped(() => copyFolder(this.#data, this.#copy));
    await this.#write();
    this.#options.note('roll back all', 'rollback');
    old.exclude(this.#contents);
    this.#contents = old;
    await this.#whileStopped(() => copyFolder(this.#copy, this.#data));
    await this.#meetFork(this.#store, old);
    this.#followers.discard();
    await this.#write();
  }

  /** A clone runs beside the store. Neither gets the other's writes, and the followers stay with the store. */
  async #cloneAll(): Promise<void> {
    this.#options.note('clone all', 'clone');
    const cloned = this.#contents.clone();
    await this.#whileStopped(() => copyFolder(this.#data, this.#copy));
    await this.#write();
    cloned.exclude(this.#contents);
    await using clone = new Store(this.#copy, this.#options, true);
    await clone.whole();
    await this.#meetFork(clone, cloned);
    this.#contents.exclude(cloned);
    await this.#write();
  }

  /** One server gets its folder from a clone of the cluster that has had writes of its own. */
  async #takeOneFromClone(): Promise<void> {
    const id = this.#anyOf(this.#store.servers);
    const cloned = this.#contents.clone();
    await this.#whileStopped(async () => {
      copyFolder(this.#data, this.#copy);
      // Each start counts as progress, so the clone may end up behind the store or ahead of it.
      for (let starts = this.#options.random.integer(1, 4); starts > 0; starts--) {
        await using clone = new Store(this.#copy, this.#options, true);
        await clone.whole();
        await cloned.create(clone, id);
        await cloned.check(clone);
      }
    });
    await this.#contents.create(this.#store, id);
    await this.#contents.check(this.#store);
    await sleep(WITNESS_MS);
    // Dynamo may merge the two histories. A replicated log must not.
    if (!this.#store.isLeaderless) this.#contents.exclude(cloned);
    this.#options.note(`give ${id} its folder from a clone`, 'clone');
    // The other servers have gone on together, so they can tell that the folder is foreign.
    await this.#tryFolder(id, join(this.#copy, id), { mayRefuse: false });
  }

  /** One server gets a clone of another one's folder. */
  async #cloneOne(): Promise<void> {
    const id = this.#anyOf(this.#store.servers);
    const other = this.#anyOf(this.#store.servers.filter((each) => each !== id));
    this.#options.note(`give ${id} a clone of the folder of ${other}`, 'clone');
    await this.#tryFolder(id, join(this.#data, other), { mayRefuse: true });
  }

  /** Runs a copy of the store with one foreign folder. It must keep its acknowledged writes. */
  async #tryFolder(
    id: NodeId,
    foreign: string,
    { mayRefuse }: { readonly mayRefuse: boolean },
  ): Promise<void> {
    const data = join(this.#options.folder, 'mixed');
    await this.#whileStopped(async () => {
      copyFolder(this.#data, data);
      copyFolder(foreign, join(data, id));
      await using mixed = new Store(data, this.#options);
      const contents = this.#contents.clone();
      try {
        await mixed.settled();
        await contents.check(mixed);
        await contents.write(mixed, id);
      } catch (error) {
        if (!mayRefuse || !(error instanceof Refusal)) throw error;
        this.#options.refused(error.message);
      }
    });
    await this.#write();
  }

  /** Lets a fork pass the followers' position in the log, and then points them at it. */
  async #meetFork(fork: Store, contents: Contents): Promise<void> {
    await contents.check(fork);
    for (let bursts = this.#options.random.integer(2, 3); bursts > 0; bursts--) await contents.write(fork);
    for (const reason of await this.#followers.meetFork(fork, contents)) this.#options.refused(reason);
  }

  async #write(id: NodeId = this.#anyOf(this.#store.servers)): Promise<void> {
    await this.#contents.write(this.#store, id);
    await this.#followers.follow(this.#store, this.#contents);
  }

  async #whileStopped(change: () => Promise<void> | void): Promise<void> {
    await this.#store.stop();
    await change();
    this.#store = new Store(this.#data, this.#options);
    await this.#store.whole();
    await this.#contents.check(this.#store);
  }

  #anyOf(ids: readonly NodeId[]): NodeId {
    return ids[this.#options.random.integer(0, ids.length - 1)] ?? '';
  }
}
