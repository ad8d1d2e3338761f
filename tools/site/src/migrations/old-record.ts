import { fingerprint } from '@lockstep/handouts/files';
import type { LabContent } from '../formats.ts';
import type { Action } from '../workspaces/changes.ts';

/** Something that an earlier site saved, with the way to bring it into the workspaces. */
export interface OldRecord {
  /** Names the record and its content. So it's migrated once, and once more if an old tab changes it. */
  readonly writer: string;
  /** In ms since 1970. With 0, it gives way to whatever today's site has saved. */
  readonly at: number;
  actions(): Action[] | Promise<Action[]>;
}

/** The notes of an earlier site, by name. */
export type OldNotes = ReadonlyMap<string, unknown>;

/** Loads a workspace's handout, if the site has it. */
export type ContentOf = (workspace: string) => Promise<LabContent | undefined>;

/** Returns the writer for a record with this name and this content. */
export function writerOf(name: string, content: unknown): string {
  return `migrated/${name}/${fingerprint({ content: JSON.stringify(content) })}`;
}

/** True if a parsed value has fields. */
export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null;
}
