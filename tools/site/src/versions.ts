import type { Files } from './formats.ts';

/** The part of a browser's `Storage` that saving needs. */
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
}

/** How safe the latest change is: stored for good, until the tab closes, or only in this page's memory. */
export type Safety = 'stored' | 'tab' | 'memory';

/** The start of all our keys. */
const KEY_PREFIX = 'lockstep/1/';
/** Typing changes the same version for this long. Then a new version begins. */
const DRAFT_MS = 5 * 60_000;
/** Versions kept of each lab, besides the last one that passed each part. */
const KEPT = 12;

/**
 * The saved versions of a student's work. Each change is written synchronously, so closing the tab loses nothing. A tab
 * only overwrites a version that it began itself, so two tabs lose nothing either.
 */
export class Versions {
  readonly #stores: readonly (readonly [Safety, Store])[];
  readonly #now: () => number;
  readonly #newId: () => string;
  /** By lab: the version that typing changes, and when it began. */
  readonly #drafts = new Map<string, { readonly id: string; readonly since: number }>();
  /** Versions that no store had room for. */
  readonly #unsaved = new Map<string, Version>();
  /** By lab. */
  readonly #safety = new Map<string, Safety>();

  /** @param stores the best one first. A browser may deny any of them. */
  constructor(stores: readonly (readonly [Safety, Store])[], now: () => number, newId: () => string) {
    this.#stores = stores;
    this.#now = now;
    this.#newId = newId;
  }

  /** All versions of a lab, or of all labs, the newest first. */
  list(lab?: string): Version[] {
    const all = [...this.#stores.flatMap(([, store]) => read(store)), ...this.#unsaved.values()];
    const byAge = all.filter((one) => lab === undefined || one.lab === lab).sort((a, b) => b.at - a.at);
    return byAge.filter((one, i) => byAge.findIndex(({ id }) => id === one.id) === i);
  }

  /** How safe the newest version of a lab is, or that of the least safe lab. */
  safety(lab?: string): Safety {
    const all = lab === undefined ? [...this.#safety.values()] : [this.#safety.get(lab)];
    return (['memory', 'tab'] as const).find((one) => all.includes(one)) ?? 'stored';
  }

  /** Saves a change. With `isNew`, the state before it stays as a version of its own. */
  save(lab: string, files: Files, isNew = false): void {
    const [latest] = this.list(lab);
    // A clock that was set back must not hide the newest version.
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

  /** Records that these files passed these parts. The work may have changed since the tests began. */
  markPassed(lab: string, files: Files, parts: readonly string[]): void {
    const all = this.list(lab);
    const same = all.find((one) => isSame(one.files, files));
    const at = all[0] === undefined ? this.#now() : all[0].at - 1;
    const version = same ?? { id: this.#newId(), lab, at, files, passed: [] };
    this.#write({ ...version, passed: [...new Set([...version.passed, ...parts])].sort() });
  }

  #write(version: Version): Safety {
    const text = JSON.stringify(version);
    for (const [safety, store] of this.#stores) {
      // If the store is full, the oldest versions of any lab make room, unless even that wouldn't help.
      const old = spare(this.list()).filter(
        ({ id }) => id !== version.id && store.getItem(KEY_PREFIX + id) !== null,
      );
      const removed: Version[] = [];
      while (!tryToSet(store, version.id, text)) {
        const oldest = old.pop();
        if (oldest === undefined) break;
        store.removeItem(KEY_PREFIX + oldest.id);
        removed.push(oldest);
      }
      if (store.getItem(KEY_PREFIX + version.id) === text) {
        this.#unsaved.delete(version.id);
        return safety;
      }
      for (const one of removed) tryToSet(store, one.id, JSON.stringify(one));
    }
    this.#unsaved.set(version.id, version);
    return 'memory';
  }

  #remove({ id }: Version): void {
    this.#unsaved.delete(id);
    for (const [, store] of this.#stores) store.removeItem(KEY_PREFIX + id);
  }
}

/** True if two sets of files have the same names and contents. */
export function isSame(a: Files, b: Files): boolean {
  return (
    Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((path) => a[path] === b[path])
  );
}

/** True if one change removes a lot, as "select all" and a stray key do. */
function shrinks(before: Files, after: Files): boolean {
  const size = (files: Files): number => Object.values(files).reduce((sum, text) => sum + text.length, 0);
  return size(before) - size(after) > 500;
}

/** The versions that may be deleted, the newest first: not a lab's newest, nor the last that passed a part. */
function spare(versions: readonly Version[]): Version[] {
  const seen = new Set<string>();
  return versions.filter(({ lab, passed }) => {
    const claims = ['', ...passed].map((part) => `${lab}/${part}`).filter((claim) => !seen.has(claim));
    for (const claim of claims) seen.add(claim);
    return claims.length === 0;
  });
}

function tryToSet(store: Store, id: string, text: string): boolean {
  try {
    store.setItem(KEY_PREFIX + id, text);
    return true;
  } catch {
    return false;
  }
}

/** Parsed versions by key, with their text: each keystroke lists them all. */
const parsed = new Map<string, readonly [text: string, version: Version]>();

function read(store: Store): Version[] {
  return Array.from({ length: store.length }, (_, i) => store.key(i) ?? '')
    .filter((key) => key.startsWith(KEY_PREFIX))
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
