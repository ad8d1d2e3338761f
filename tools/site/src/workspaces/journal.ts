/* A closing tab doesn't wait for IndexedDB. So waiting changes also go to Web Storage, which is synchronous. */
import type { Change } from './changes.ts';

/** The methods of a browser's `Storage` that we use. */
export type WebStorage = Pick<Storage, 'length' | 'key' | 'getItem' | 'setItem' | 'removeItem'>;

/** A value in Web Storage, as it was read. */
export interface Item {
  readonly storage: WebStorage;
  readonly key: string;
  readonly text: string;
}

/** Reads the items whose keys start with a prefix. */
export function itemsUnder(storages: readonly WebStorage[], prefix: string): Item[] {
  return storages.flatMap((storage) =>
    Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '')
      .filter((key) => key.startsWith(prefix))
      .map((key) => ({ storage, key, text: storage.getItem(key) ?? '' })),
  );
}

/** Parses an item. Returns nothing if it's damaged. */
export function valueOf({ text }: Item): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Removes an item, unless a tab has written to it since it was read. */
export function removeIfUnchanged({ storage, key, text }: Item): void {
  if (storage.getItem(key) === text) storage.removeItem(key);
}

/** The changes that wait for the database. Each writer has one item, so its changes are never there with a gap. */
export class Journal {
  readonly #storages: readonly WebStorage[];
  readonly #key: string;
  /** The items of earlier visits and of other tabs. */
  #found: readonly Item[];

  /** @param storages in order of preference. */
  constructor(storages: readonly WebStorage[], database: string, writer: string) {
    const prefix = `lockstep/journal/${encodeURIComponent(database)}/`;
    this.#storages = storages;
    this.#key = prefix + writer;
    this.#found = itemsUnder(storages, prefix).filter(({ key }) => key !== this.#key);
  }

  /** Lists the changes that other writers had left when this journal was opened, oldest first. */
  found(): Change[] {
    const lists = this.#found.map(valueOf).filter((value) => Array.isArray(value));
    return (lists.flat() as Change[]).sort((a, b) => a.at - b.at || a.sequence - b.sequence);
  }

  /** Removes what {@link found} lists. */
  dropFound(): void {
    this.#found.forEach(removeIfUnchanged);
    this.#found = [];
  }

  /** Replaces this writer's changes, in the first storage that has room. */
  record(changes: readonly Change[]): void {
    if (changes.length === 0) {
      for (const storage of this.#storages) storage.removeItem(this.#key);
      return;
    }
    const text = JSON.stringify(changes);
    for (const storage of this.#storages)
      try {
        storage.setItem(this.#key, text);
        return;
      } catch {
        // It's full. If all are, the changes still reach the database unless the tab closes first.
      }
  }
}
