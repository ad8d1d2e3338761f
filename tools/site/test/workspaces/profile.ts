/* A browser profile on Node: its IndexedDB, its Web Storage, its clock, and tabs that can be closed at any moment. */
import * as fake from 'fake-indexeddb';
import { deleteDB } from 'idb';
import { vi } from 'vitest';
import type { MirrorKey } from '../../src/workspaces/database.ts';
import type { WebStorage } from '../../src/workspaces/journal.ts';
import { databaseAt, Workspaces } from '../../src/workspaces/workspaces.ts';

/** The address under which the samples were saved. */
export const ADDRESS = 'http://localhost/course/2027/';

/** Web Storage that can be full. */
export class FakeStorage implements WebStorage {
  readonly items = new Map<string, string>();
  isFull = false;
  /** Called before an item is removed. It may throw, as if the tab had closed in that moment. */
  onRemove: () => void = () => undefined;

  get length(): number {
    return this.items.size;
  }

  key(index: number): string | null {
    return [...this.items.keys()][index] ?? null;
  }

  getItem(key: string): string | null {
    return this.items.get(key) ?? null;
  }

  setItem(key: string, value: string): void {
    if (this.isFull) throw new DOMException('Full', 'QuotaExceededError');
    this.items.set(key, value);
  }

  removeItem(key: string): void {
    if (this.items.has(key)) this.onRemove();
    this.items.delete(key);
  }
}

/** An open tab. */
export interface FakeTab {
  readonly workspaces: Workspaces;
  /** The lasting storage, and the tab's own. */
  readonly storages: readonly WebStorage[];
  /** Closes the tab at once. It starts no more transactions. */
  close(): void;
  /** Closes the tab at once, and opens it again with the same session. */
  reload(): Promise<FakeTab>;
}

let current: Profile | undefined;

const { put } = fake.IDBObjectStore.prototype;
fake.IDBObjectStore.prototype.put = function (value, key) {
  if (current?.refusesWrite() === true) throw new DOMException('Full', 'QuotaExceededError');
  return put.call(this, value, key);
};

/** Takes IndexedDB away again. Call it after a file's tests, because other files run in the same process. */
export async function closeProfile(): Promise<void> {
  await current?.settle();
  vi.unstubAllGlobals();
}

/** A fresh profile. Only the newest one can be used. */
export class Profile {
  readonly local = new FakeStorage();
  now = Date.UTC(2027, 0, 5);
  /** Asked before each write to IndexedDB. */
  refusesWrite: () => boolean = () => false;
  /** True if the user has blocked the site's storage. */
  isBlocked = false;
  readonly #tabs = new Map<Workspaces, { name: string; hear(data: readonly MirrorKey[]): void }>();
  #visits = 0;
  /** The connections of the tab that is about to open one. */
  #opening: IDBOpenDBRequest[] = [];

  constructor(saved: Readonly<Record<string, string>> = {}) {
    for (const [key, value] of Object.entries(saved)) this.local.setItem(key, value);
    const factory = new fake.IDBFactory();
    const open = factory.open.bind(factory);
    factory.open = (name, version) => {
      if (this.isBlocked) throw new DOMException('Blocked', 'SecurityError');
      const request = open(name, version);
      this.#opening.push(request);
      return request;
    };
    for (const [name, value] of Object.entries(fake)) if (name.startsWith('IDB')) vi.stubGlobal(name, value);
    vi.stubGlobal('indexedDB', factory);
    // oxlint-disable-next-line typescript/no-this-alias -- the patched method has no other way to find its profile
    current = this;
  }

  /** Fills or empties the disk. A tab's session is in memory, so it still has room. */
  setFull(isFull: boolean): void {
    this.local.isFull = isFull;
    this.refusesWrite = () => isFull;
  }

  /** Deletes the site's data, as "Clear browsing data" does. The tabs stay open. */
  async clear(): Promise<void> {
    this.local.items.clear();
    await deleteDB(databaseAt(ADDRESS));
  }

  /** Opens a tab, and waits until it has read the database. */
  async open(address = ADDRESS, session = new FakeStorage()): Promise<FakeTab> {
    const name = databaseAt(address);
    const storages = this.isBlocked ? [] : [this.local, session];
    const connections: IDBOpenDBRequest[] = [];
    let isClosed = false;
    let hear = (_data: readonly MirrorKey[]): void => undefined;
    const aboutToOpen = (): string => {
      if (isClosed) throw new Error('The tab is closed.');
      this.#opening = connections;
      return name;
    };
    const workspaces: Workspaces = new Workspaces({
      get name() {
        return aboutToOpen();
      },
      storages,
      writer: `visit-${++this.#visits}`,
      now: () => this.now,
      channel: {
        addEventListener: (_type, listener) => (hear = (data) => listener({ data })),
        postMessage: (keys) => {
          for (const [other, tab] of this.#tabs)
            if (other !== workspaces && tab.name === name) setImmediate(() => tab.hear(keys));
        },
      },
    });
    this.#tabs.set(workspaces, { name, hear });
    await workspaces.ready;
    const close = (): void => {
      isClosed = true;
      this.#tabs.delete(workspaces);
      for (const request of connections)
        if (request.readyState === 'done') request.result.close();
        else request.addEventListener('success', () => request.result.close());
    };
    return { workspaces, storages, close, reload: () => (close(), this.open(address, session)) };
  }

  /** Lets all tabs try to save, and then hear of each other's changes. */
  async settle(): Promise<void> {
    for (let round = 0; round < 2; round++) {
      await Promise.all([...this.#tabs.keys()].map((workspaces) => workspaces.sync()));
      await new Promise((resolve) => setImmediate(resolve));
    }
  }
}
