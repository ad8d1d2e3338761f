/* The layout of a course's database, and how a tab reads it. */
import { openDB, type DBSchema, type IDBPDatabase } from 'idb';
import { solutionOf, type Files } from '@lockstep/handouts/files';
import type { RunRecord } from './changes.ts';
import type { Version } from './history.ts';

/** The current code of a workspace. */
export interface Head {
  readonly files: Files;
  /** The fingerprint of the files. */
  readonly code: string;
  /** The time of the last change, in ms since 1970. */
  readonly at: number;
}

/** One field of a note. */
export interface Field {
  readonly name: string;
  readonly field: string;
  readonly value?: unknown;
  readonly at: number;
}

/** The object stores. */
export interface Schema extends DBSchema {
  /** The id of each workspace's current version. */
  heads: { key: string; value: string };
  /** Only drafts have `draftOf`, so thinning never reads the versions that are kept for good. */
  versions: {
    key: string;
    value: Version & { readonly draftOf?: string | undefined };
    indexes: { workspace: string; code: [workspace: string, code: string]; drafts: string };
  };
  /** By the version's id. */
  files: { key: string; value: Files };
  runs: { key: string; value: RunRecord; indexes: { code: [workspace: string, code: string] } };
  /** The runs that matter for each workspace's progress. They spare a page the reading of all runs. */
  summaries: { key: string; value: readonly RunRecord[] };
  notes: { key: [name: string, field: string]; value: Field };
  /** The sequence number of the last change that was applied, for each writer. It also has the {@link identityOf}. */
  writers: { key: string; value: number };
}

/** An open database. */
export type Database = IDBPDatabase<Schema>;

/** The names of all object stores. */
export const STORES = ['heads', 'versions', 'files', 'runs', 'summaries', 'notes', 'writers'] as const;

/** A key in `writers` that no writer has. */
const IDENTITY = '';

/** Opens a database, and creates it on the first visit. */
export function openDatabase(name: string, onClosed: () => void): Promise<Database> {
  return openDB<Schema>(name, 1, {
    upgrade(database, _old, _new, transaction) {
      for (const store of ['heads', 'files', 'summaries', 'writers'] as const)
        database.createObjectStore(store);
      const versions = database.createObjectStore('versions', { keyPath: 'id' });
      versions.createIndex('workspace', 'workspace');
      versions.createIndex('code', ['workspace', 'code']);
      versions.createIndex('drafts', 'draftOf');
      database.createObjectStore('runs', { keyPath: 'id' }).createIndex('code', ['workspace', 'run.code']);
      database.createObjectStore('notes', { keyPath: ['name', 'field'] });
      const added = transaction.objectStore('writers').add(Math.random(), IDENTITY);
      // If the disk is full, the opening reports that.
      void Promise.allSettled([added, transaction.done]);
    },
    // An open tab must not keep a later site from upgrading the database.
    blocking(_current, _wanted, event) {
      (event.target as IDBDatabase).close();
      onClosed();
    },
    terminated: onClosed,
  });
}

/** Returns a number that tells a database from an earlier one with the same name. */
export async function identityOf(database: Database): Promise<number> {
  return (await database.get('writers', IDENTITY)) ?? 0;
}

/** Returns the keys in a `code` index that differ from this code at most in the student's own tests. */
export function sameSolution(workspace: string, code: string): IDBKeyRange {
  return IDBKeyRange.bound([workspace, solutionOf(code)], [workspace, `${solutionOf(code)}+\uffff`]);
}

/** A piece of what a tab mirrors. After a write, all tabs read the pieces that it has changed. */
export type MirrorKey =
  | readonly [kind: 'head' | 'summary', workspace: string]
  | readonly [kind: 'field', name: string, field: string];

/** The stored values of some pieces. */
export interface StoredValues {
  readonly heads: ReadonlyMap<string, Head & { readonly runs: readonly RunRecord[] }>;
  readonly summaries: ReadonlyMap<string, readonly RunRecord[]>;
  readonly fields: readonly Field[];
}

/** Reads these pieces, or all of them, in one transaction. */
export async function readMirrorValues(
  database: Database,
  pieces: readonly MirrorKey[] | 'all',
): Promise<StoredValues> {
  const transaction = database.transaction(STORES);
  const workspacesWith = async (kind: 'head' | 'summary', store: 'heads' | 'summaries'): Promise<string[]> =>
    pieces === 'all'
      ? transaction.objectStore(store).getAllKeys()
      : pieces.flatMap((key) => (key[0] === kind ? key[1] : []));
  const readHead = async (workspace: string): Promise<[string, Head & { runs: RunRecord[] }][]> => {
    const id = await transaction.objectStore('heads').get(workspace);
    if (id === undefined) return [];
    const [version, files] = await Promise.all([
      transaction.objectStore('versions').get(id),
      transaction.objectStore('files').get(id),
    ]);
    if (version === undefined || files === undefined) return [];
    const runs = await transaction
      .objectStore('runs')
      .index('code')
      .getAll(sameSolution(workspace, version.code));
    return [[workspace, { files, code: version.code, at: version.at, runs }]];
  };
  const readSummary = async (workspace: string): Promise<[string, readonly RunRecord[]]> => [
    workspace,
    (await transaction.objectStore('summaries').get(workspace)) ?? [],
  ];
  const notes = transaction.objectStore('notes');
  const [heads, summaries, fields] = await Promise.all([
    workspacesWith('head', 'heads').then((all) => Promise.all(all.map(readHead))),
    workspacesWith('summary', 'summaries').then((all) => Promise.all(all.map(readSummary))),
    pieces === 'all'
      ? notes.getAll()
      : Promise.all(pieces.flatMap((key) => (key[0] === 'field' ? notes.get([key[1], key[2]]) : []))),
    transaction.done,
  ]);
  return {
    heads: new Map(heads.flat()),
    summaries: new Map(summaries),
    fields: fields.filter((field) => field !== undefined),
  };
}

/** Reads the files that have this fingerprint. */
export async function readFiles(
  database: Database,
  workspace: string,
  code: string,
): Promise<Files | undefined> {
  const transaction = database.transaction(['versions', 'files']);
  const id = await transaction.objectStore('versions').index('code').getKey([workspace, code]);
  return id === undefined ? undefined : transaction.objectStore('files').get(id);
}
