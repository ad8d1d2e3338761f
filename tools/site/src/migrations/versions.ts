import { fingerprint, type Files } from '@lockstep/handouts/files';
import { counts, runOfTicks } from '@lockstep/handouts/progress';
import type { Action } from '../workspaces/changes.ts';
import { isObject, writerOf, type ContentOf, type OldNotes, type OldRecord } from './old-record.ts';
import { oldFingerprint, resultsIn, ticksIn } from './results.ts';

/** A version as the sites up to 1.9.0 saved it. */
export interface OldVersion {
  readonly id: string;
  /** The workspace. */
  readonly lab: string;
  readonly at: number;
  readonly files: Files;
  /** The parts whose tests all passed on these files. */
  readonly passed: readonly string[];
  /** Set if our code replaced it. */
  readonly isKept?: true;
}

/** True if a parsed item is a version. */
export function isVersion(value: unknown): value is OldVersion {
  if (!isObject(value)) return false;
  const { lab, at, files, passed } = value;
  return typeof lab === 'string' && typeof at === 'number' && isObject(files) && Array.isArray(passed);
}

/**
 * Each version is kept for good. Those of the host only stand in for a course's own, so they come last, newest first.
 * Both lists are oldest first.
 */
export function recordsOfVersions(
  own: readonly OldVersion[],
  ofHost: readonly OldVersion[],
  notes: OldNotes,
  contentOf: ContentOf,
): OldRecord[] {
  return [...own, ...ofHost.toReversed()].flatMap((version): OldRecord[] => {
    const { id, lab: workspace, at, files, passed } = version;
    const snapshot = { workspace, files, code: fingerprint(files) };
    const keptFor = version.isKept === true ? 'ours' : 'migrated';
    const edit: Action = {
      kind: 'edit',
      ...snapshot,
      cause: 'migrated',
      keptFor,
      isFallback: !own.includes(version),
    };
    // Before the site had steps, only a version recorded the parts that it had passed.
    const hasOnlyTicks = passed.length > 0 && ticksIn(notes, workspace) === undefined;
    const runs = hasOnlyTicks ? [runOfTicks({ tests: [], steps: [], parts: passed }, at)] : [];
    const freeze = async (): Promise<Action[]> => [
      { kind: 'freeze', ...snapshot, passed: await stepsPassedBy(version, notes, contentOf) },
    ];
    return [
      { writer: writerOf(id, [at, snapshot.code]), at, actions: () => [edit] },
      { writer: writerOf(`${id}/parts`, passed), at, actions: () => [{ kind: 'runs', workspace, runs }] },
      { writer: writerOf(`${id}/steps`, [snapshot.code, passed]), at, actions: freeze },
    ];
  });
}

/** A version named only parts. The results may show more of its steps. */
async function stepsPassedBy(
  { lab, files, passed }: OldVersion,
  notes: OldNotes,
  contentOf: ContentOf,
): Promise<string[]> {
  const results = resultsIn(notes, lab);
  const hasPassed = (test: string): boolean =>
    counts(results.get(test)) && results.get(test)?.code === oldFingerprint(files);
  const steps = (await contentOf(lab))?.pages.flatMap(({ step }) => step ?? []) ?? [];
  return steps
    .filter(({ part, tests }) => passed.includes(part) || (tests.length > 0 && tests.every(hasPassed)))
    .map(({ id }) => id);
}
