import { byName, ReferenceCache, type Engine } from '@lockstep/runs';
import PQueue from 'p-queue';
import type { LabInfo } from '@lockstep/test-harness/runner';
import type { Failure } from '@lockstep/test-harness/trace';
import { classEditions } from '../run/class-edition.ts';
import { describeGrading } from '../score/describe-grading.ts';
import { type GradedClass, TIMES_VERSION } from '../formats/results.ts';
import type { SubmissionResult, Times } from '../formats/results.ts';
import { checkLists, refuseUnknownStudents } from '../settle/check-lists.ts';
import { matchClass, type Identity, type MatchedClass } from '../reconcile/match.ts';
import { placeOf } from '../read/download/replacements.ts';
import type { Submission } from '../formats/submission.ts';
import type { Grading } from '../read/grading.ts';
import { SeedCheck } from '../run/seed-check.ts';
import type { GradeOptions } from '../score/grade-options.ts';
import { SubmissionGrader } from '../score/grade-submission.ts';
import { ClassSettler } from '../settle/settle-class.ts';

/**
 * Grades a class. A submission can never make this function throw. After an internal error, its grade is
 * held. Throws `GradingError` before anything runs if a list names an unknown student.
 */
export async function gradeClass(
  engine: Engine,
  allLabs: readonly LabInfo[],
  submissions: readonly Submission[],
  grading: Grading,
  options: GradeOptions,
): Promise<GradedClass> {
  const started = new Date();
  const references = new ReferenceCache(engine, allLabs);
  const seedCheck =
    options.buildWorked && new SeedCheck(engine, references, options.buildWorked, options.signal);
  const everybody = matchClass(submissions, grading.roster);
  checkClass(everybody, grading, options);
  const { identities, absent } = options.select?.(everybody) ?? everybody;
  const { retained = [] } = options;
  const isClass = identities.size + absent.length > 1 || retained.length > 1;
  const { nowMs } = grading;
  const settler = new ClassSettler(everybody, grading, options, { nowMs, isClass });
  const editionOf = classEditions({ engine, submissions, retained, setting: grading.goEdition });
  const queue = new PQueue({ concurrency: options.jobs });
  options.watchJobs?.((jobs) => {
    queue.concurrency = jobs;
  });
  const times: Times['submissions'] = [];
  const failures = new Map<string, Failure>();
  const { onFailure = (path, failure) => Promise.resolve(void failures.set(path, failure)) } = options;
  const gradeOne = async ([submission, identity]: readonly [
    Submission,
    Identity,
  ]): Promise<SubmissionResult> => {
    const began = Date.now();
    const grader = new SubmissionGrader({
      engine,
      references,
      seedCheck,
      grading,
      options: { ...options, onFailure },
      submission,
      identity,
      allLabs,
      editionOf,
      nowMs,
    });
    const graded = await grader.grade();
    const result = settler.present(graded, submission, identity, grader);
    const { code, runs } = grader;
    const place = placeOf(submission.handin);
    times.push({ name: result.name, place, code, wallMs: Date.now() - began, runs });
    options.progress?.finished(result, grader.spentMs);
    return result;
  };
  options.progress?.begins?.(identities.size);
  const present = await queue.addAll([...identities].map((one) => () => gradeOne(one)));
  const missing = absent.map((one) => settler.absent(one));
  return {
    results: { ...describeGrading(grading), submissions: [...present, ...missing].sort(byName) },
    times: {
      version: TIMES_VERSION,
      startedAt: started.toISOString(),
      wallMs: Date.now() - started.getTime(),
      jobs: options.jobs,
      walls: [...(typeof options.walls === 'function' ? options.walls() : (options.walls ?? []))],
      ...(grading.settings && { settings: grading.settings }),
      submissions: times.sort(byName),
    },
    failures,
  };
}

function checkClass(everybody: MatchedClass, grading: Grading, { hasUnknownOthers }: GradeOptions): void {
  const { identities, absent } = everybody;
  checkLists([...identities.values(), ...absent.map(({ identity }) => identity)], grading, hasUnknownOthers);
  if (identities.keys().some(({ isNamedAlone }) => isNamedAlone !== true)) refuseUnknownStudents(everybody);
}
