/* Up to 1.9.0, a lab had one note with each test's latest result, and another with its ticks. Both become runs. */
import { fingerprint, type Files } from '@lockstep/handouts/files';
import { runOfTicks, type StoredRun, type PassedIds } from '@lockstep/handouts/progress';
import { unstartedWorkIn } from '@lockstep/simulator/failure';
import { withReport, type OldFailure } from './failure-without-report.ts';
import { isObject, writerOf, type OldNotes, type OldRecord } from './old-record.ts';

/** A result had the fields of today's runs, except for these. */
interface OldResult extends Omit<StoredRun, 'test' | 'at' | 'isUnbegun'> {
  readonly failure?: OldFailure;
}

/** Returns a workspace's results, by test. */
export function resultsIn(notes: OldNotes, workspace: string): Map<string, OldResult> {
  const note = notes.get(`results/${workspace}`);
  const results = Object.entries(isObject(note) ? note : {}).filter(([, result]) => isObject(result));
  return new Map(results as [string, OldResult][]);
}

/** Returns what a result called these files: one hash of them all, including the own tests. */
export function oldFingerprint(files: Files): string {
  return fingerprint(files).replace(/^.*\+/, '');
}

/** Returns a workspace's ticks. */
export function ticksIn(notes: OldNotes, workspace: string): PassedIds | undefined {
  const note = notes.get(`achieved/${workspace}`);
  const { tests, steps, parts } = isObject(note) ? note : {};
  return [tests, steps, parts].every(Array.isArray) ? ({ tests, steps, parts } as PassedIds) : undefined;
}

/** Each result is a record of its own, because an old tab that adds one writes all the others again. */
export function recordsOfResults(
  notes: OldNotes,
  versions: readonly Files[],
  timeOf: (workspace: string) => number,
): OldRecord[] {
  const codes = new Map(versions.map((files) => [oldFingerprint(files), fingerprint(files)]));
  const withCode = (run: StoredRun): StoredRun => ({ ...run, code: codes.get(run.code) ?? run.code });
  return [...notes.keys()].flatMap((name): OldRecord[] => {
    const [kind, workspace = ''] = name.split('/');
    const recordOf = (content: unknown, run: (at: number) => StoredRun): OldRecord => ({
      writer: writerOf(name, content),
      at: 0,
      actions: () => [{ kind: 'runs', workspace, runs: [withCode(run(timeOf(workspace)))] }],
    });
    if (kind === 'results')
      return [...resultsIn(notes, workspace)].map((one) => recordOf(one, (at) => runOf(...one, at)));
    const ticks = kind === 'achieved' ? ticksIn(notes, workspace) : undefined;
    // The site wrote that note as soon as a lab was opened.
    if (ticks === undefined || Object.values(ticks).flat().length === 0) return [];
    return [recordOf(ticks, (at) => runOfTicks(ticks, at))];
  });
}

function runOf(test: string, result: OldResult, at: number): StoredRun & Pick<OldResult, 'failure'> {
  if (result.failure === undefined) return { ...result, test, at };
  const failure = withReport(result.failure);
  const { verdict } = failure.reported;
  const isUnbegun = verdict.property === 'not implemented' || unstartedWorkIn(verdict) !== undefined;
  return { ...result, test, at, failure, isUnbegun };
}
