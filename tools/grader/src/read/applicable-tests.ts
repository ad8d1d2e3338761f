/* Go skips some of TypeScript's tests, and replaces all of them in some labs. */
import { isInOtherLanguage, locateEntry, otherLanguage } from '@lockstep/runs';
import { readSubmission, type LabInfo } from '@lockstep/test-harness/runner';
import type { SubmissionResult } from '../formats/results.ts';
import type { Submission } from '../formats/submission.ts';

/** Everyone who is known to be in a class. */
export interface ClassWork {
  readonly submissions: readonly Submission[];
  /** The rows of an earlier grading, because a regrade may be given only some of the submissions. */
  readonly rows: readonly SubmissionResult[];
}

/** Keeps those of a lab's tests that could apply to someone in the class. If no work shows its language, all could. */
export async function applicableTests(
  tests: readonly string[],
  lab: LabInfo,
  { submissions, rows }: ClassWork,
): Promise<readonly string[]> {
  if (tests.length === 0) return tests;
  const language = await otherLanguage();
  const editions = new Set<string>();
  for (const { lab: id, status, dialect } of rows.flatMap(({ labs }) => labs)) {
    if (id !== lab.id || status !== 'graded') continue;
    if (dialect === undefined) return tests;
    editions.add(dialect.edition);
  }
  for (const submission of submissions) {
    const sources = await sourcesOf(submission);
    if (sources === undefined) continue;
    if (isInOtherLanguage(sources)) for (const year of language.yearsOf(lab, sources)) editions.add(year);
    else if (locateEntry(lab, sources).sources !== undefined) return tests;
  }
  if (editions.size === 0) return tests;
  const sharing = [...editions].filter((edition) => language.partsOf?.(lab, { edition }) === undefined);
  return tests.filter((id) => sharing.some((edition) => language.whySkipped(id, { edition }) === undefined));
}

async function sourcesOf({ handin, sources, problem }: Submission): Promise<Submission['sources']> {
  if (sources !== undefined || problem !== undefined) return sources;
  // The student's own row reports an error.
  const read = await readSubmission(handin).catch(() => undefined);
  return read?.ok === true ? read.sources : undefined;
}
