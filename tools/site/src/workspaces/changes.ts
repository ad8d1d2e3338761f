/* What a tab asks the database to do. A change is plain data, so it can wait in the journal and be applied later. */
import type { Files } from '@lockstep/handouts/files';
import type { StoredRun } from '@lockstep/handouts/progress';

/** What put a version's files into the editor. */
export type Cause =
  | 'typing'
  | 'ours'
  | 'restore'
  | 'opened'
  | 'saved-test'
  | 'deletion'
  | 'migrated'
  | 'recovered';

/** Why History keeps a version for good: the cause that replaced it, or a tab that hadn't seen it. */
export type Reason = Exclude<Cause, 'typing'> | 'other-tab';

/** Identifies a change. The database applies a writer's changes in order, and each of them only once. */
export interface Stamp {
  /** One visit of one tab, or one record that an earlier site saved. */
  readonly writer: string;
  readonly sequence: number;
  /** In ms since 1970. */
  readonly at: number;
}

/** Files of a workspace, with their fingerprint. */
export interface Snapshot {
  readonly workspace: string;
  readonly files: Files;
  readonly code: string;
}

/** Gives a workspace new files. */
export interface Edit extends Snapshot {
  readonly kind: 'edit';
  readonly cause: Cause;
  /** The fingerprint of the code that the writer had before. */
  readonly base?: string | undefined;
  /** Why to keep these files. */
  readonly keptFor?: Reason | undefined;
  /** If set, the files become the current code only in a workspace that has none. */
  readonly isFallback?: boolean;
}

/** Makes sure that these files are a version which typing won't change. Another tab may have typed over them. */
export interface Freeze extends Snapshot {
  readonly kind: 'freeze';
  /** The steps that they passed. */
  readonly passed: readonly string[];
  /** Why else to keep them for good. */
  readonly keptFor?: Reason | undefined;
}

/** Adds runs to a workspace. */
export interface AddRuns {
  readonly kind: 'runs';
  readonly workspace: string;
  readonly runs: readonly StoredRun[];
  /** The runs' ids, if they were stored before. */
  readonly ids?: readonly string[];
}

/** Sets one field of a note. */
export interface SetField {
  readonly kind: 'field';
  readonly name: string;
  readonly field: string;
  readonly value?: unknown;
}

/** A change without its stamp. */
export type Action = Edit | Freeze | AddRuns | SetField;

/** One change to the saved work. */
export type Change = Action & Stamp;

/** The field of a note that is a single value. */
export const WHOLE = '';

/** A run with an id that is the same in all tabs. */
export interface RunRecord {
  readonly id: string;
  readonly workspace: string;
  readonly run: StoredRun;
}

/** Returns an id that sorts a writer's changes in their order. */
export function idOf({ writer, sequence }: Stamp): string {
  return `${writer}/${String(sequence).padStart(9, '0')}`;
}

/** Gives each of a change's runs its id. */
export function recordsOf(change: AddRuns & Stamp): RunRecord[] {
  const { workspace, runs, ids } = change;
  const idAt = (i: number): string => ids?.[i] ?? `${idOf(change)}/${String(i).padStart(4, '0')}`;
  return runs.map((run, i) => ({ id: idAt(i), workspace, run }));
}

/** Lists each of these runs once, oldest first. */
export function inOrder(records: readonly RunRecord[]): RunRecord[] {
  const distinct = new Map(records.map((record) => [record.id, record]));
  return [...distinct.values()].sort((a, b) => a.run.at - b.run.at || (a.id < b.id ? -1 : 1));
}

/** True if an edit becomes the current code. One that arrives late, from a journal for example, only joins History. */
export function becomesHead(edit: Edit & Stamp, head: { code: string; at: number } | undefined): boolean {
  if (head === undefined) return true;
  return edit.isFallback !== true && (edit.base === head.code || edit.at > head.at);
}
