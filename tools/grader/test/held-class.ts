/* A small class for the tests of held grades. */
import { rmSync, statSync } from 'node:fs';
import { afterEach, beforeEach, vi } from 'vitest';
import type { FolderGrade, GradingConfig, HoldReason, SubmissionResult } from '../src/index.ts';
import { ToyClass, type How, type Script, type ToyGrade } from './helpers.ts';

/** The class's late policy. */
export const LATE = { due: '2026-10-01 23:59:00', zone: 'UTC' };
/** A time before the deadline. */
export const PUNCTUAL = '2026-10-01 10:00';
/** Loses 5 of the 15 points. */
export const failsTwo: Script = ({ test: id }) => (id === 'toy/A/two' ? 'late' : 'pass');

/** The class of the running test. */
export let toy: ToyClass;
let how: How;
/** Its settings. */
export let config: Partial<GradingConfig>;

/** Gives each test of the calling file a new class. */
export function useNewClass(): void {
  beforeEach(() => {
    vi.useFakeTimers({ toFake: ['Date'], now: Date.parse('2026-10-20T12:00:00Z') });
    toy = new ToyClass('ann');
    how = {};
    config = { roster: { file: ['roster.csv', 'times.csv'] }, overrides: 'overrides.csv' };
    roster('id,name', 'ann,Ann Ames', 'bo,Bo Berg');
    times();
    overrides();
  });
  afterEach(() => void vi.useRealTimers());
}

/** Writes the class list. */
export const roster = (...lines: string[]): void => void toy.write('roster.csv', lines.join('\n'));
/** Writes the list of times and extensions. */
export const times = (...lines: string[]): void =>
  void toy.write('times.csv', ['id,handed in,extension', ...lines].join('\n'));
/** Writes the overrides. */
export const overrides = (...lines: string[]): void =>
  void toy.write(
    'overrides.csv',
    ['student,test,points,reason,scope,bonus,note for student', ...lines].join('\n'),
  );
/** Deletes a file or folder. */
export const remove = (path: string): void => rmSync(toy.in(path), { recursive: true });
/** Changes some settings. */
export const set = (more: Partial<GradingConfig>): void => void (config = { ...config, ...more });
/** Grades the class. */
export const grade = (more: How = {}): Promise<ToyGrade> => toy.grade({ ...how, config, ...more });

/** Bo's points, or the reasons why his grade is held. */
export function ofBo({ results }: Pick<FolderGrade, 'results'>): number | HoldReason[] | undefined {
  const rows = results.submissions.flatMap((row): SubmissionResult[] => row.members ?? [row]);
  const row = rows.find(({ students }) => students?.some(({ id }) => id === 'bo'));
  return row?.status === 'graded' ? row.points : row?.holds?.map(({ reason }) => reason);
}

/** Sets a penalty. Ann is on time. */
export function underPenalty(...lines: string[]): void {
  set({ late: LATE });
  times(`ann,${PUNCTUAL}`, ...lines);
}

/** Bo hands in on Canvas. */
export function onCanvas(mark: '_LATE' | ''): void {
  roster('id,name,Canvas User ID', 'ann,Ann Ames,101', 'bo,Bo Berg,102');
  toy.write(`class/bergbo${mark}_102_7_toy.ts`);
  underPenalty();
}

/** The teacher unpacks a download from Canvas, and the deadline is a moment later. Returns a step that repeats it. */
export function downloadEarly(file: string): () => void {
  const unpack = (): number => {
    toy.write(`class/${file}`);
    return statSync(toy.in(`class/${file}`)).ctimeMs;
  };
  roster('id,name,Canvas User ID', 'ann,Ann Ames,101', 'bo,Bo Berg,102', 'cy,Cy Cruz,103');
  const dueMs = Math.ceil(unpack()) + 1;
  set({ late: { due: new Date(dueMs).toISOString(), penaltyPerDay: 0 } });
  vi.setSystemTime(dueMs + 3_600_000);
  return () => {
    while (unpack() <= dueMs);
  };
}

/** Bo hands in three days after the class's deadline. */
export function onGradescope(lateness?: string): void {
  toy.handIn('class/submission_1');
  toy.write(
    'class/submission_metadata.yml',
    'submission_1:\n  :submitters:\n  - :sid: bo\n  :created_at: 2026-10-04 20:00:00.000000000 Z\n',
  );
  underPenalty();
  if (lateness !== undefined) roster('SID,Name,Lateness (H:M:S)', 'ann,Ann Ames,', `bo,Bo Berg,${lateness}`);
}

/** Bo hands in together with Cy. */
export function inTeam(): void {
  roster('id,name,group', 'ann,Ann Ames,', 'bo,Bo Berg,team', 'cy,Cy Cruz,team');
  toy.handIn('class/team');
}

/** Replaces all settings. */
export const configure = (all: Partial<GradingConfig>): void => void (config = all);
/** Sets how the runs go. */
export const runAs = (next: How): void => void (how = next);
