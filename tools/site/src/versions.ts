import type { Files } from '@lockstep/handouts/files';
import { versionsOfTheHost } from './migrations/work-of-the-host.ts';

/** The methods of a browser's `Storage` that we use. */
export interface Store {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

/** A saved state of the work on one lab. */
export interface Version {
  readonly id: string;
  readonly lab: string;
  /** The time of the last change, in ms since 1970. */
  readonly at: number;
  readonly files: Files;
  /** The parts whose tests all passed on exactly these files. */
  readonly passed: readonly string[];
  /** Set on the student's own code when they continue from ours. It's never deleted. */
  readonly isKept?: true;
}

/** Where the latest change is saved: permanently, until the tab closes, or only in this page's memory. */
export type Safety = 'stored' | 'tab' | 'memory';

/** Edits update the same version for this long. After that, they start a new version. */
const DRAFT_MS = 5 * 60_000;
/** How many versions to keep for each lab. We also keep the last version that passed each part. */
const KEPT = 12;

/**
 * The saved versions of a student's work. Each change is written synchronously, so nothing is lost when the tab
 * closes. A tab overwrites only the versions that it created, so two tabs can't destroy each other's work.
 */
export class Versions {
  readonly #stores: readonly (readonly [Safety, Store])[];
  readonly #prefix: string;
  readonly #now: () => number;
  readonly #newId: () => string;
  /** For each lab, the version that is being edited and the time when it was created. */
  readonly #drafts = new Map<string, { readonly id: string; readonly since: number }>();
  /** Versions that no store had room for. */
  readonly #unsaved = new Map<string, Version>();
  /** Notes that no store had room for, by key. */
  readonly #notes = new Map<string, string>();
  /** By lab. */
  readonly #safety = new Map<string, Safety>();

  /**
   * @param stores the stores in order of preference. A browser may block any of them.
   * @param prefix the start of this course's keys.
   */
  constructor(
    stores: readonly (readonly [Safety, Store])[],
    now: () => number,
    newId: () => string,
    prefix: string,
  ) {
    this.#prefix = prefix;
    this.#stores = stores;
    this.#now = now;
    this.#newId = newId;
  }

  /** Lists the versions of one lab or of all labs, with the current one first. */
  list(lab?: string): Version[] {
    const byAge = [...this.#own(), ...versionsOfTheHost((prefix) => this.#under(prefix))].filter(
      (one) => lab === undefined || one.lab === lab,
    );
    return byAge.filter((one, i) => byAge.findIndex(({ id }) => id === one.id) === i);
  }

  /** Returns where a lab's newest version is saved. Without a lab, it returns the worst case over all labs. */
  safety(lab?: string): Safety {
    const all = lab === undefined ? [...this.#safety.values()] : [this.#safety.get(lab)];
    return (['memory', 'tab'] as const).find((one) => all.includes(one)) ?? 'stored';
  }

  /** Saves a change. With `isNew`, the previous state is kept as a separate version. */
  save(lab: string, files: Files, isNew = false): void {
    const [latest] = this.list(lab);
    // The new version must sort as the newest, even if the clock was set back.
    const at = Math.max(this.#now(), (latest?.at ?? 0) + 1);
    let draft = this.#drafts.get(lab);
    const isOpen =
      draft !== undefined &&
      draft.id === latest?.id &&
      latest.passed.length === 0 &&
      at - draft.since < DRAFT_MS;
    if (draft === undefined || !isOpen || isNew || shrinks(latest.files, files))
      draft = { id: this.#newId(), since: at };
    this.#drafts.set(lab, draft);
    this.#safety.set(lab, this.#write({ id: draft.id, lab, at, files, passed: [] }));
    if (isNew) this.#drafts.delete(lab);
    for (const old of spare(this.list(lab)).slice(KEPT)) this.#remove(old);
  }

  /** Keeps a lab's newest version for good. Later edits start a new version. */
  keep(lab: string): void {
    const [latest] = this.list(lab);
    this.#drafts.delete(lab);
    if (latest !== undefined) this.#write({ ...latest, isKept: true });
  }

  /** Records that these files passed these parts. The work may have changed since the tests began. */
  markPassed(lab: string, files: Files, parts: readonly string[]): void {
    const all = this.list(lab);
    const same = all.find((one) => isSame(one.files, files));
    const at = all[0] === undefined ? this.#now() : all[0].at - 1;
    const version = same ?? { id: this.#newId(), lab, at, files, passed: [] };
    // This course's own versions come first, so the current code must be one of them to stay ahead of the one we add.
    const [current] = all;
    if (current !== undefined && !this.#own().some(({ id }) => id === current.id)) this.#write(current);
    this.#write({ ...version, passed: [...new Set([...version.passed, ...parts])].sort() });
  }

  /** Returns the value that {@link setNote} saved under a name. */
  note(name: string): unknown {
    const key = `${this.#prefix}note/${name}`;
    const text = this.#notes.get(key) ?? this.#stores.map(([, store]) => store.getItem(key)).find(Boolean);
    try {
      return JSON.parse(text ?? '');
    } catch {
      return undefined;
    }
  }

  /** Saves a small value beside the work, such as a lab's progress. It never displaces a version. */
  setNote(name: string, value: unknown): void {
    const key = `${this.#prefix}note/${name}`;
    const text = JSON.stringify(value);
    this.#notes.delete(key);
    for (const [, store] of this.#stores) store.removeItem(key);
    if (!this.#stores.some(([, store]) => tryToSet(store, key, text))) this.#notes.set(key, text);
  }

  /** The versions that this course has saved, newest first. */
  #own(): Version[] {
    return [...this.#under(this.#prefix), ...this.#unsaved.values()].sort((a, b) => b.at - a.at);
  }

  #under(prefix: string): Version[] {
    return this.#stores.flatMap(([, store]) => read(store, prefix));
  }

  #write(version: Version): Safety {
    const text = JSON.stringify(version);
    for (const [safety, store] of this.#stores) {
      // If the store is full, delete the oldest versions of any lab. Put them back if that doesn't free enough space.
      const old = spare(this.list()).filter(
        ({ id }) => id !== version.id && store.getItem(this.#prefix + id) !== null,
      );
      const removed: Version[] = [];
      while (!tryToSet(store, this.#prefix + version.id, text)) {
        const oldest = old.pop();
        if (oldest === undefined) break;
        store.removeItem(this.#prefix + oldest.id);
        removed.push(oldest);
      }
      if (store.getItem(this.#prefix + version.id) === text) {
        this.#unsaved.delete(version.id);
        return safety;
      }
      for (const one of removed) tryToSet(store, this.#prefix + one.id, JSON.stringify(one));
    }
    this.#unsaved.set(version.id, version);
    return 'memory';
  }

  #remove({ id }: Version): void {
    this.#unsaved.delete(id);
    for (const [, store] of this.#stores) store.removeItem(this.#prefix + id);
  }
}

/** Returns the prefix of the keys for the course at an address. Browsers separate storage by host, but not by path. */
export function prefixAt(address: string): string {
  return `lockstep/2/${encodeURIComponent(new URL('.', address).pathname)}/`;
}

/** True if two sets of files have the same names and contents. */
export function isSame(a: Files, b: Files): boolean {
  return (
    Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((path) => a[path] === b[path])
  );
}

/** True if a single change deletes a lot of text, for example by typing over "select all". */
function shrinks(before: Files, after: Files): boolean {
  const size = (files: Files): number => Object.values(files).reduce((sum, text) => sum + text.length, 0);
  return size(before) - size(after) > 500;
}

/**
 * Lists the versions that may be deleted, newest first. A lab's newest version is always kept, and so are the last
 * version that passed each part and those marked `isKept`.
 */
function spare(versions: readonly Version[]): Version[] {
  const seen = new Set<string>();
  return versions.filter(({ lab, passed, isKept }) => {
    const claims = ['', ...passed].map((part) => `${lab}/${part}`).filter((claim) => !seen.has(claim));
    for (const claim of claims) seen.add(claim);
    return claims.length === 0 && isKept !== true;
  });
}

function tryToSet(store: Store, key: string, text: string): boolean {
  try {
    store.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}

/** A cache of parsed versions, because every keystroke lists all of them. */
const parsed = new Map<string, readonly [text: string, version: Version]>();

function read(store: Store, prefix: string): Version[] {
  return Array.from({ length: store.length }, (_, i) => store.key(i) ?? '')
    .filter((key) => key.startsWith(prefix))
    .flatMap((key) => {
      const text = store.getItem(key) ?? '';
      const known = parsed.get(key);
      try {
        const version = known?.[0] === text ? known[1] : (JSON.parse(text) as Version);
        parsed.set(key, [text, version]);
        return typeof version.files === 'object' && Array.isArray(version.passed) ? [version] : [];
      } catch {
        return [];
      }
    });
}
