import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ClusterRefused, followCluster, takeBackup } from '@lockstep/cluster';
import { RefusedOutput } from '@lockstep/files';
import type { Contents } from './contents.ts';
import { copyFolder, PATIENCE_MS, Store, Violation, type StoreOptions } from './store.ts';

/** The standby and the backup file of a store. Dynamo has neither, so there the methods do nothing. */
export class Followers {
  readonly #folder: string;
  readonly #standby: string;
  readonly #backup: string;
  readonly #options: StoreOptions;
  /** What the store had when both last copied it. */
  #contents: Contents | undefined;

  constructor(folder: string, options: StoreOptions) {
    this.#folder = folder;
    this.#standby = join(folder, 'standby');
    this.#backup = join(folder, 'store.backup');
    this.#options = options;
  }

  /** Brings both up to date with a store that has all their writes. So neither may refuse. */
  async follow(store: Store, contents: Contents): Promise<void> {
    if (store.isLeaderless) return;
    const refusal = (await this.#poll(store)) ?? (await this.#backUp(store));
    if (refusal !== undefined) throw new Violation(`the store has lost nothing, but was refused: ${refusal}`);
    this.#contents = contents.clone();
  }

  /** Points both at a store that lacks some of their writes. Returns the reasons why they refuse it. */
  async meetFork(store: Store, contents: Contents): Promise<string[]> {
    if (store.isLeaderless) return [];
    const ofStandby = await this.#poll(store);
    this.#contents?.exclude(contents);
    await this.takeOver();
    if (ofStandby === undefined) throw new Violation('the standby follows a store that lacks its writes');
    const before = readFileSync(this.#backup);
    const ofBackup = await this.#backUp(store);
    if (ofBackup === undefined || !before.equals(readFileSync(this.#backup)))
      throw new Violation('the only backup of some acknowledged writes was replaced');
    return [ofStandby, ofBackup];
  }

  /** Starts a cluster on a clone of the standby's folder, and checks all its keys. */
  async takeOver(): Promise<void> {
    if (this.#contents === undefined) return;
    const data = join(this.#folder, 'standby-clone');
    copyFolder(this.#standby, data);
    await using store = new Store(data, this.#options, true);
    await this.#contents.check(store);
  }

  /** Gives up both copies, as a user does who has rolled back on purpose. */
  discard(): void {
    for (const path of [this.#standby, this.#backup]) rmSync(path, { recursive: true, force: true });
    this.#contents = undefined;
  }

  /** Runs the standby until it's up to date, or returns the reason for its refusal. */
  async #poll(store: Store): Promise<string | undefined> {
    const done = new AbortController();
    let problem = 'it got no reply';
    try {
      await followCluster({
        at: store.addressOf(),
        data: this.#standby,
        signal: AbortSignal.any([done.signal, this.#options.signal, AbortSignal.timeout(PATIENCE_MS)]),
        followed: () => done.abort(),
        lost: (reason) => (problem = reason),
      });
    } catch (error) {
      if (error instanceof ClusterRefused) return error.message;
      throw error;
    }
    this.#options.signal.throwIfAborted();
    if (!done.signal.aborted) throw new Violation(`the standby neither follows nor refuses: ${problem}`);
    return undefined;
  }

  /** Replaces the backup, or returns the reason for the refusal. */
  async #backUp(store: Store): Promise<string | undefined> {
    let refusal: string | undefined;
    await store.until(async () => {
      try {
        await takeBackup(store.addressOf(), this.#backup);
      } catch (error) {
        if (error instanceof ClusterRefused) return error.message;
        if (!(error instanceof RefusedOutput)) throw error;
        refusal = error.message;
      }
      return undefined;
    });
    return refusal;
  }
}
