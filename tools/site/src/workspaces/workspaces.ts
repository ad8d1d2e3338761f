/*
 * A student's saved work, as one tab sees it. A change takes three steps:
 *
 * 1. It joins the waiting changes and the journal. The page sees it at once, and it survives a closing tab.
 * 2. A transaction applies it to the database. If that fails, the change goes on waiting, and the page says so.
 * 3. All tabs read the pieces that it has changed into their mirrors.
 *
 * If the browser deletes the database, all that the mirror has becomes waiting changes again.
 */
import { fingerprint, isSame, type Files } from '@lockstep/handouts/files';
import type { StoredRun } from '@lockstep/handouts/progress';
import { WHOLE, type Action, type Cause, type Change, type Edit } from './changes.ts';
import {
  identityOf,
  openDatabase,
  readFiles,
  readMirrorValues,
  type Database,
  type Head,
  type MirrorKey,
} from './database.ts';
import { historyOf, howToKeep, type HistoryEntry } from './history.ts';
import { Journal, type WebStorage } from './journal.ts';
import { Mirror } from './mirror.ts';
import { changesToRecover } from './recovery.ts';
import { mirrorKeysOf, write } from './write.ts';

/** The methods of a `BroadcastChannel` that we use. */
export interface Channel {
  postMessage(keys: readonly MirrorKey[]): void;
  addEventListener(type: 'message', listener: (event: { readonly data: readonly MirrorKey[] }) => void): void;
}

/** What a tab gets from its browser. */
export interface BrowserEnvironment {
  /** The name of the course's database; see {@link databaseAt}. */
  readonly name: string;
  /** The places for the journal, in order of preference. A browser may block them all. */
  readonly storages: readonly WebStorage[];
  /** Connects the course's tabs, unless the browser blocks that. */
  readonly channel: Channel | undefined;
  /** An id that no other visit has. */
  readonly writer: string;
  now(): number;
}

/** Returns the name of the database for the course at an address. Browsers separate hosts, but not paths. */
export function databaseAt(address: string): string {
  return `lockstep${new URL('.', address).pathname}`;
}

/** The workspaces of one course, and its notes. */
export class Workspaces {
  /** Resolves once the saved work can be read. It never rejects: without storage, the work lives in this tab. */
  readonly ready: Promise<void>;
  readonly #environment: BrowserEnvironment;
  readonly #journal: Journal;
  readonly #mirror = new Mirror();
  readonly #listeners = new Set<() => void>();
  /** The writers whose waiting changes go into this tab's journal. The others' have a source that keeps them. */
  readonly #journaled: Set<string>;
  #database: Promise<Database> | undefined;
  /** The identity of the database that this tab opened last. */
  #identity: number | undefined;
  #waiting: readonly Change[];
  /** The waiting changes that a transaction is applying. */
  #writing: readonly Change[] = [];
  /** The pieces that the mirror has to read. */
  #stale: readonly MirrorKey[] | 'all' = 'all';
  #lastSync: Promise<void> = Promise.resolve();
  #nextSync: Promise<void> | undefined;
  #sequence = 0;
  #lastAt = 0;
  #hasFailed = false;

  constructor(environment: BrowserEnvironment) {
    const { name, storages, channel, writer } = environment;
    this.#environment = environment;
    this.#journal = new Journal(storages, name, writer);
    this.#journaled = new Set([writer]);
    this.#waiting = this.#journal.found();
    this.#lastAt = this.#waiting.at(-1)?.at ?? 0;
    channel?.addEventListener('message', ({ data }) => {
      this.#markStale(data);
      void this.sync();
    });
    this.ready = this.sync();
  }

  /** Returns a workspace's current code, unless it's still the starter. */
  head(workspace: string): Head | undefined {
    return this.#mirror.head(workspace, this.#waiting);
  }

  /** Makes these files the current code. Unless the cause is typing, the code before them is kept for good. */
  save(workspace: string, files: Files, cause: Cause): void {
    this.saveAll([[workspace, files]], cause);
  }

  /** Saves the files of several workspaces in one transaction. */
  saveAll(all: readonly (readonly [workspace: string, files: Files])[], cause: Cause): void {
    const actions = all.flatMap(([workspace, files]): Action[] => {
      const head = this.head(workspace);
      const edit: Edit = {
        kind: 'edit',
        workspace,
        files,
        code: fingerprint(files),
        cause,
        base: head?.code,
      };
      if (head === undefined) return [edit];
      if (isSame(head.files, files)) return [];
      this.#lastAt = Math.max(this.#lastAt, head.at);
      const keeping = howToKeep(head.files, files, cause);
      if (keeping === undefined) return [edit];
      return [
        { kind: 'freeze', workspace, files: head.files, code: head.code, passed: [], ...keeping },
        edit,
      ];
    });
    this.#add(actions);
  }

  /** Lists the runs that matter for progress, and all on the current code, oldest first. */
  runs(workspace: string): readonly StoredRun[] {
    return this.#mirror.runs(workspace, this.#waiting);
  }

  /** Adds runs of these files, which needn't be the current code any more. If they passed a step, they're kept. */
  addRuns(workspace: string, files: Files, runs: readonly StoredRun[], passed: readonly string[]): void {
    this.#add([
      { kind: 'freeze', workspace, files, code: fingerprint(files), passed },
      { kind: 'runs', workspace, runs: asJson(runs) },
    ]);
  }

  /** Lists a workspace's versions, newest first. */
  async history(workspace: string): Promise<HistoryEntry[]> {
    await this.sync();
    const waiting = this.#waiting.filter((one) => one.kind !== 'field' && one.workspace === workspace);
    const stored = await this.#use((database) =>
      database.getAllFromIndex('versions', 'workspace', workspace),
    );
    return historyOf(stored ?? [], waiting);
  }

  /** Returns the files with this fingerprint, if History has them. */
  async filesOf(workspace: string, code: string): Promise<Files | undefined> {
    for (const one of this.#waiting)
      if ('files' in one && one.workspace === workspace && one.code === code) return one.files;
    return this.#use((database) => readFiles(database, workspace, code));
  }

  /** Returns the value that {@link setNote} saved. */
  note(name: string): unknown {
    return this.#mirror.fields(name, this.#waiting).get(WHOLE)?.value;
  }

  /** Saves a small value for the page, such as the language. */
  setNote(name: string, value: unknown): void {
    this.setFields(name, { [WHOLE]: value });
  }

  /** Returns the object that {@link setFields} has built. */
  fields(name: string): Record<string, unknown> {
    const fields = [...this.#mirror.fields(name, this.#waiting).values()];
    return Object.fromEntries(
      fields.flatMap(({ field, value }) => (value === undefined ? [] : [[field, value]])),
    );
  }

  /** Changes some fields of a note, and leaves the others to other tabs. `undefined` removes a field. */
  setFields(name: string, change: object): void {
    for (const { at } of this.#mirror.fields(name, this.#waiting).values())
      this.#lastAt = Math.max(this.#lastAt, at);
    this.#add(
      Object.entries(change).map(([field, value]) => asJson<Action>({ kind: 'field', name, field, value })),
    );
  }

  /** False from a failed attempt to save until one succeeds. */
  isSaved(): boolean {
    return !this.#hasFailed;
  }

  /** True if saving has failed for code or runs. A lost note isn't worth a warning. */
  hasWorkAtRisk(): boolean {
    return this.#hasFailed && this.#waiting.some(({ kind }) => kind !== 'field');
  }

  /** Calls a listener after each change, in this tab or another. Returns how to stop that. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Applies the changes of other writers, whose source keeps them until {@link hasApplied} says that they're in. */
  adopt(changes: readonly Change[]): Promise<void> {
    const isNew = ({ writer }: Change): boolean => !this.#waiting.some((one) => one.writer === writer);
    this.#waiting = [...this.#waiting, ...changes.filter(isNew)];
    return this.sync();
  }

  /** True if the database has changes of this writer. */
  async hasApplied(writer: string): Promise<boolean> {
    return (await this.#use((database) => database.get('writers', writer))) !== undefined;
  }

  /** Tries to store the waiting changes, and updates the mirror. It never rejects; see {@link isSaved}. */
  sync(): Promise<void> {
    // One attempt runs at a time, and all who ask in the meantime share the next one.
    this.#nextSync ??= this.#lastSync.then(() => {
      this.#nextSync = undefined;
      return this.#attempt();
    });
    this.#lastSync = this.#nextSync;
    return this.#nextSync;
  }

  /** Call it every few seconds. It retries a failed save, and stores what a tab that has closed left in its journal. */
  async catchUp(): Promise<void> {
    if (this.#hasFailed) return this.sync();
    const { storages, name, writer } = this.#environment;
    const journal = new Journal(storages, name, writer);
    const left = journal.found();
    if (left.length === 0 || !(await this.#write(left))) return;
    journal.dropFound();
    await this.sync();
  }

  /** Reads everything again. A page that the browser had frozen has missed the other tabs' messages. */
  refresh(): Promise<void> {
    this.#stale = 'all';
    return this.sync();
  }

  #add(actions: readonly Action[]): void {
    if (actions.length === 0) return;
    const { writer } = this.#environment;
    for (const action of actions) {
      this.#lastAt = Math.max(this.#environment.now(), this.#lastAt + 1);
      this.#enqueue({ ...action, writer, sequence: ++this.#sequence, at: this.#lastAt });
    }
    this.#record();
    void this.sync();
    this.#notify();
  }

  /** A change takes the place of one that it outdates, so the journal stays small while saving fails. */
  #enqueue(change: Change): void {
    const last = this.#waiting.findLast((one) => isAboutSame(one, change));
    const isOwn = last !== undefined && last.writer === change.writer && !this.#writing.includes(last);
    const merged = isOwn ? merge(last, change) : undefined;
    const others = merged === undefined ? this.#waiting : this.#waiting.filter((one) => one !== last);
    this.#waiting = [...others, merged ?? change];
  }

  async #attempt(): Promise<void> {
    // Opening the database may add waiting changes, which must be written first.
    const identity = await this.#use(async () => this.#identity);
    const changes = (this.#writing = this.#waiting);
    const isWritten = await this.#write(changes);
    const pieces = this.#stale;
    this.#stale = [];
    const stored = await this.#use((database) => readMirrorValues(database, pieces));
    if (stored === undefined) this.#markStale(pieces);
    else this.#mirror.update(stored);
    // The changes stop waiting in the moment in which the mirror shows them, so the page never goes back.
    this.#hasFailed = !isWritten || stored === undefined || identity !== this.#identity;
    if (!this.#hasFailed) {
      this.#waiting = this.#waiting.filter((change) => !changes.includes(change));
      this.#journal.dropFound();
      if (changes.length > 0) this.#record();
    }
    if (!isWritten || !this.#hasFailed) this.#writing = [];
    this.#notify();
  }

  async #write(changes: readonly Change[]): Promise<boolean> {
    if (changes.length === 0) return true;
    const isWritten = await this.#use((database) => write(database, changes).then(() => true));
    if (isWritten === undefined) return false;
    const keys = changes.flatMap(mirrorKeysOf);
    this.#markStale(keys);
    this.#environment.channel?.postMessage(keys);
    return true;
  }

  /** Returns nothing if the database fails. The connection may be at fault, so the next use opens a new one. */
  async #use<T>(use: (database: Database) => Promise<T>): Promise<T | undefined> {
    let database: Database | undefined;
    try {
      database = await (this.#database ??= this.#open());
      return await use(database);
    } catch {
      this.#database = undefined;
      database?.close();
      return undefined;
    }
  }

  async #open(): Promise<Database> {
    const database = await openDatabase(this.#environment.name, () => {
      this.#database = undefined;
      // The student may close this tab without another change, so look at once whether the work is still there.
      void this.sync();
    });
    const identity = await identityOf(database);
    const isReplaced = this.#identity !== undefined && this.#identity !== identity;
    this.#identity = identity;
    if (isReplaced) this.#recover();
    return database;
  }

  #recover(): void {
    const writer = `${this.#environment.writer}/${this.#identity}`;
    this.#waiting = [...changesToRecover(this.#mirror.contents(), writer), ...this.#waiting];
    // Web Storage is usually deleted too, and with it the sources of other writers' changes.
    for (const change of this.#waiting) this.#journaled.add(change.writer);
    this.#record();
    void this.refresh();
  }

  #markStale(pieces: readonly MirrorKey[] | 'all'): void {
    if (pieces === 'all' || this.#stale === 'all') this.#stale = 'all';
    else
      this.#stale = [
        ...new Map([...this.#stale, ...pieces].map((one) => [JSON.stringify(one), one])).values(),
      ];
  }

  #record(): void {
    this.#journal.record(this.#waiting.filter(({ writer }) => this.#journaled.has(writer)));
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** True if two changes are about the same field or the same workspace. */
function isAboutSame(a: Change, b: Change): boolean {
  if (a.kind !== 'field' && b.kind !== 'field') return a.workspace === b.workspace;
  return a.kind === 'field' && b.kind === 'field' && a.name === b.name && a.field === b.field;
}

/** Returns one change that does the work of two, if nothing that History needs is lost by that. */
function merge(first: Change, second: Change): Change | undefined {
  if (second.kind === 'field') return second;
  if (first.kind !== 'edit' || second.kind !== 'edit') return undefined;
  const goesOn = first.cause === 'typing' && second.base === first.code;
  return goesOn ? { ...second, base: first.base } : undefined;
}

/** The journal holds JSON, so a value must be the same whether it went through the journal or not. */
function asJson<T extends object>(value: T): T {
  return JSON.parse(JSON.stringify(value)) as T;
}
