/* With `commit`, a term's assignments share one repository, and each grades its own commit of it. */
import { msg, type Text } from '@lockstep/sentences';
import { writeWhole } from '@lockstep/files';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Grading } from '../read/grading.ts';
import { claim } from '../formats/claims.ts';
import { hold, type Hold } from '../formats/holds.ts';
import type { GradedCommit } from '../formats/commit.ts';
import type { Results, SubmissionResult } from '../formats/results.ts';
import type { Submission } from '../formats/submission.ts';
import { Repository, type Commit } from '../platforms/git/repository.ts';
import { deadlineOf } from '../time/late.ts';
import { matchClass, type Identity } from './match.ts';

/** A class at its commits. */
export interface ClassAtCommits {
  readonly submissions: Submission[];
  /** For the teacher. */
  readonly notes: Text[];
}

/** How many digits of a commit's id a message has. */
const SHORT_ID = 10;

/** Stands for the commit of a clone that had none to grade. */
const NONE = 'none';

let archives: string | undefined;

/**
 * Points each clone to the commit that the settings choose. A clone without such a commit is missing work. Other
 * submissions stay as they are.
 *
 * @param earlier the class's last grading.
 */
export function withChosenCommits(
  submissions: readonly Submission[],
  grading: Grading,
  earlier: Results | undefined,
): ClassAtCommits {
  const rule = grading.commit;
  if (rule === undefined) return { submissions: [...submissions], notes: [] };
  const { identities } = matchClass(submissions, grading.roster);
  const without: string[] = [];
  const chosen = submissions.flatMap((submission) => {
    const repository = new Repository(submission.handin.path);
    if (submission.handin.files !== undefined || repository.head === undefined) return submission;
    const identity = identities.get(submission);
    const endMs = endOf(identity, grading);
    const commit = rule === 'before-deadline' ? repository.lastUntil(endMs) : repository.tagged(rule.tag);
    if (commit === undefined) {
      without.push(submission.name);
      return [];
    }
    const chosenBy = rule === 'before-deadline' ? new Date(endMs).toISOString() : `refs/tags/${rule.tag}`;
    const row = rowIn(earlier, submission, identity);
    // An extension may have been granted since, so only a commit before the class's deadline should have been there.
    const wasOwed = rule !== 'before-deadline' || commit.atMs <= endOf(undefined, grading);
    const hadNone = wasOwed && isDeepStrictEqual(earlier?.commit, rule) && wasOverdue(row);
    const before = hadNone ? { id: NONE, chosenBy, first: NONE } : row?.commit;
    return atCommit(
      submission,
      repository,
      commit,
      recordOf(commit, chosenBy, endMs < grading.nowMs, before),
    );
  });
  if (without.length === 0) return { submissions: chosen, notes: [] };
  const names = without.join(', ');
  const note =
    rule === 'before-deadline'
      ? msg`These clones have no commit before the deadline, so their work is missing: ${names}.`
      : msg`These clones have no tag ${rule.tag}, so their work is missing: ${names}.`;
  return { submissions: chosen, notes: [note] };
}

/** Returns the last moment at which a student is on time. */
function endOf(identity: Identity | undefined, { plans, late }: Grading): number {
  const policies = plans.flatMap((plan) => plan.late ?? late ?? []);
  const ends = policies.map((one) => deadlineOf(identity?.entries ?? [], one) + one.graceMinutes * 60_000);
  return ends.length === 0 ? Infinity : Math.max(...ends);
}

/** True if a grading after the student's deadline found no work. */
function wasOverdue(row: SubmissionResult | undefined): boolean {
  return row?.isAbsent === true && row.holds?.some(({ reason }) => reason === 'not-due') !== true;
}

function rowIn(
  earlier: Results | undefined,
  { name }: Submission,
  identity: Identity | undefined,
): SubmissionResult | undefined {
  const ids = new Set(identity?.students.map(({ id }) => id));
  const rows = earlier?.submissions ?? [];
  return rows.find((row) => row.name === name || row.students?.some(({ id }) => ids.has(id)));
}

/** After the deadline, the same rule must keep choosing the same commit. So the record keeps the first one. */
function recordOf(
  { id }: Commit,
  chosenBy: string,
  isPastDeadline: boolean,
  before: GradedCommit | undefined,
): GradedCommit {
  const first = before?.chosenBy === chosenBy ? before.first : undefined;
  return { id, chosenBy, ...(isPastDeadline && { first: first ?? id }) };
}

function atCommit(
  submission: Submission,
  repository: Repository,
  commit: Commit,
  record: GradedCommit,
): Submission {
  const files = repository.archive(commit);
  if (files === undefined)
    return {
      ...submission,
      problem: msg`Git can't read commit ${commit.id.slice(0, SHORT_ID)} of this clone.`,
    };
  return {
    ...submission,
    handin: { ...submission.handin, archive: keep(commit, files) },
    handedInAt: new Date(commit.atMs).toISOString(),
    commit: record,
    holds: [...(submission.holds ?? []), ...doubtOnCommit(record)],
  };
}

/** Students can move a tag, and can give a new commit an old date. */
function doubtOnCommit({ id, first = id }: GradedCommit): Hold[] {
  if (id === first) return [];
  const [now, before] = [id.slice(0, SHORT_ID), first.slice(0, SHORT_ID)];
  const text =
    first === NONE
      ? msg`Commit ${now} wasn't there when the class was graded after the deadline.`
      : msg`Commit ${now} has taken the place of ${before}, which was graded after the deadline.`;
  const advice =
    "If the new commit counts, accept the points. Otherwise, set the clone's branch or tag back.";
  const claims = [claim('upload', 'earlier', first), claim('upload', 'git', id)];
  return [{ ...hold('late-push', text, advice), claims }];
}

/** Stores a commit's files for as long as this process runs, where only its user can read them. */
function keep({ id }: Commit, files: Buffer): string {
  if (archives === undefined) {
    const folder = mkdtempDisposableSync(join(tmpdir(), 'lockstep-commits-'));
    process.once('exit', folder.remove);
    archives = folder.path;
  }
  const path = join(archives, `${id}.tar.gz`);
  writeWhole(path, files, { isScratch: true });
  return path;
}
