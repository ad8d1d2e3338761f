/* History's rules: what it keeps for good, when typing starts a new version, and how it thins the drafts. */
import { solutionOf, type Files } from '@lockstep/handouts/files';
import { difference } from '../difference.ts';
import { idOf, type Cause, type Change, type Edit, type Freeze, type Reason, type Stamp } from './changes.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** Typing updates the same version for this long. */
const DRAFT_MS = 2 * MINUTE_MS;
/** An edit that removes more characters than a word has starts a new version. One that removes a lot keeps the old. */
const REMOVED = { word: 20, lot: 500 };

/** A version as History lists it. */
export interface HistoryEntry {
  readonly id: string;
  /** The time of its last change, in ms since 1970. */
  readonly at: number;
  /** The fingerprint of its files. */
  readonly code: string;
  readonly cause: Cause;
  /** Why it's kept for good. A version that passed a step needs no other reason. */
  readonly keptFor?: Reason | undefined;
  /** The ids of the steps that this code passed. */
  readonly passed: readonly string[];
  readonly lines: number;
}

/** A saved state of a workspace. Its files are stored apart. */
export interface Version extends HistoryEntry {
  readonly workspace: string;
  readonly writer: string;
  /** The time of its first change. */
  readonly since: number;
  readonly isFrozen: boolean;
}

/** Returns the version that a change starts. */
export function versionOf(change: (Edit | Freeze) & Stamp): Version {
  const { workspace, writer, at, code, files, keptFor } = change;
  const lines = Object.values(files).join('').split('\n').length - 1;
  const version = { id: idOf(change), workspace, writer, at, since: at, code, keptFor, lines };
  return change.kind === 'edit'
    ? { ...version, cause: change.cause, passed: [], isFrozen: false }
    : { ...version, cause: 'typing', passed: change.passed, isFrozen: true };
}

/** Returns a version with what a freeze of its code adds to it. */
export function frozen(version: Version, { passed, keptFor }: Freeze): Version {
  const all = [...new Set([...version.passed, ...passed])];
  return { ...version, passed: all, keptFor: version.keptFor ?? keptFor, isFrozen: true };
}

/** True if History may thin a version out. */
export function isDraft({ keptFor, passed }: HistoryEntry): boolean {
  return keptFor === undefined && passed.length === 0;
}

/** Returns how History keeps the files that an edit replaces: for good, as a draft, or not at all. */
export function howToKeep(before: Files, after: Files, cause: Cause): Pick<Freeze, 'keptFor'> | undefined {
  if (cause !== 'typing') return { keptFor: cause };
  const removed = charactersRemoved(before, after);
  if (removed > REMOVED.lot) return { keptFor: 'deletion' };
  return removed > REMOVED.word ? {} : undefined;
}

/** Counts the text that is gone, however much takes its place. Lines that were only moved or indented aren't gone. */
function charactersRemoved(before: Files, after: Files): number {
  const old = Object.values(before).join('\n');
  const { from = 0, to = 0, insert = '' } = difference(old, Object.values(after).join('\n')) ?? {};
  const replaced = old.slice(from, to).split('\n');
  return replaced.filter((line) => !insert.includes(line.trim())).join('\n').length;
}

/** True if an edit only goes on typing in this version, and so takes its place. */
export function continues(edit: Edit & Stamp, version: Version): boolean {
  const isOwnDraft = version.writer === edit.writer && version.cause === 'typing' && isDraft(version);
  return isOwnDraft && !version.isFrozen && edit.at - version.since < DRAFT_MS;
}

/** Lists the drafts to delete. All of the last hour stay, then the last of each hour for a day, then of each day. */
export function draftsToPrune(drafts: readonly Version[], now: number): Version[] {
  const periods = new Set<string>();
  return newestFirst(drafts).filter(({ at }) => {
    if (now - at < HOUR_MS) return false;
    const length = now - at < DAY_MS ? HOUR_MS : DAY_MS;
    const period = `${length}/${Math.floor(at / length)}`;
    const hasLater = periods.has(period);
    periods.add(period);
    return hasLater;
  });
}

/** Lists a workspace's stored versions and those that still wait to be stored, newest first. */
export function historyOf(stored: readonly Version[], waiting: readonly Change[]): HistoryEntry[] {
  const versions = new Map(stored.map((version) => [version.id, version]));
  for (const change of waiting) {
    if (change.kind !== 'edit' && change.kind !== 'freeze') continue;
    const same =
      change.kind === 'freeze' &&
      newestFirst([...versions.values()]).find(({ code }) => code === change.code);
    const version = same ? frozen(same, change) : versionOf(change);
    versions.set(version.id, version);
  }
  // A restored version has passed whatever its solution has, with any own tests.
  const passedBy = new Map<string, string[]>();
  for (const { code, passed } of versions.values())
    passedBy.set(solutionOf(code), [...new Set([...(passedBy.get(solutionOf(code)) ?? []), ...passed])]);
  return newestFirst([...versions.values()]).map(({ id, at, code, cause, keptFor, lines }) => {
    const passed = (passedBy.get(solutionOf(code)) ?? []).toSorted((a, b) =>
      a.localeCompare(b, 'en', { numeric: true }),
    );
    return { id, at, code, cause, keptFor, passed, lines };
  });
}

function newestFirst(versions: readonly Version[]): Version[] {
  return versions.toSorted((a, b) => b.at - a.at || (a.id < b.id ? 1 : -1));
}
