import {
  adviceSchema,
  ceilingSchema,
  CREDIT_POLICIES,
  deductionSchema,
  raceCheckSchema,
} from '@lockstep/runs';
import { phraseSchema, type Failure } from '@lockstep/test-harness/trace';
import * as z from 'zod';
import { commitRuleSchema, commitSchema } from './commit.ts';
import { coverageSchema } from './coverage.ts';
import { holdSchema } from './holds.ts';
import { needSchema, settledWorkSchema } from './settled-work.ts';
import { recordedTermsSchema } from './terms.ts';
import { testFailureSchema } from './test-failure.ts';
import { textSchema } from './texts.ts';

/** The version of `results.json`. It changes when an old reader would misread the new format. */
export const RESULTS_VERSION = 'lockstep-results/2';

const override = z
  .strictObject({
    earned: z.number().describe('The points without the override.'),
    reason: z.string().describe("The teacher's reason. Students never see it."),
    note: z.string().exactOptional().describe("The teacher's note for the student."),
  })
  .describe('Present if the teacher overrode the points.');

const unit = z
  .literal('hour')
  .exactOptional()
  .describe("With `termLateHours`, all of the term's days are hours.");

const late = z.strictObject({
  days: z.int().describe("Days after the student's deadline, rounded up."),
  charged: z.number().describe('The late days that cost points.'),
  hours: z
    .int()
    .exactOptional()
    .describe('Hours after the deadline, rounded up, if the settings count hours.'),
  chargedHours: z.int().exactOptional().describe('The late hours that cost points.'),
  termDays: z.number().exactOptional().describe("How many of the term's late days or hours this work used."),
  termDaysLeft: z
    .number()
    .exactOptional()
    .describe("How many of the term's late days or hours remain after that."),
  factor: z.number().describe('The fraction of the points that remains, from 0 to 1.'),
  before: z.number().describe('The points before the late penalty.'),
});

const test = z.strictObject({
  id: z.string(),
  status: z
    .enum(['pass', 'fail', 'suite-fault'])
    .describe(
      '`pass`: the test earns all its points. `fail`: a run failed, or too few runs reached a required ' +
        'situation. A failed test may still earn some points. `suite-fault`: the test is faulty, so it ' +
        "doesn't count for anyone. A test is faulty if it throws an error or misses a required situation " +
        'even on the reference solution.',
    ),
  points: z.number(),
  possible: z.number().describe("The test's points, or 0 for `suite-fault`."),
  runs: z.int().describe('The number of executed runs, one per seed.'),
  passed: z.int(),
  failed: z.int(),
  void: z
    .int()
    .describe(
      'Runs that passed but never reached a situation that the test requires. They count as neither passed ' +
        'nor failed.',
    ),
  skipped: z
    .int()
    .describe(
      'Runs that were skipped because earlier runs crashed the process or used up the time limit. They ' +
        'count as failed.',
    ),
  interval: z
    .strictObject({ low: z.number(), high: z.number() })
    .describe('The 95 % Wilson interval for the true pass rate, estimated from these runs.'),
  override: override.exactOptional(),
  failure: testFailureSchema.exactOptional(),
  note: textSchema.exactOptional(),
});

const gradedTest = z.strictObject({
  id: z.string(),
  part: z
    .string()
    .describe(
      'The letter of the part, or `search` if this row is the result of the bug search. For a search, ' +
        '`seeds` is the maximum number of runs.',
    ),
  title: z.string(),
  about: z.string(),
  points: z.number(),
  seeds: z.int().exactOptional().describe("The test's number of seeds, if it differs from the default."),
  hidden: z.literal(true).exactOptional().describe("True if students don't have this test."),
  awarded: z.literal(true).exactOptional().describe('True if `grading.yaml` lists it under `award`.'),
});

const manualResult = z.strictObject({
  id: z.string().describe("The lab's id and the item's name, as in `raft/style`."),
  points: z.number(),
  possible: z.number(),
  override: override.exactOptional().describe('Present if a line of the overrides gave the points.'),
  isPending: z
    .literal(true)
    .exactOptional()
    .describe(
      "The item still needs its points. That holds a class's grade. If a submission is graded by itself, the " +
        "lab's `possible` leaves the item out instead.",
    ),
  givenFor: z
    .strictObject({ share: z.number(), work: z.string() })
    .exactOptional()
    .describe('The share of the maximum that was last given, and a fingerprint of the work that it was for.'),
});

const labResult = z.strictObject({
  lab: z.string(),
  status: z
    .enum(['graded', 'missing', 'refused', 'not-graded'])
    .describe(
      '`missing`: there is no entry file. `refused`: the code did not build. Both score 0. `not-graded`: ' +
        'Lockstep failed, grading was interrupted, or it is unclear whether the student handed anything in.',
    ),
  reason: textSchema.exactOptional().describe('One sentence that explains any status other than `graded`.'),
  needsReview: z
    .literal(true)
    .exactOptional()
    .describe(
      "True if the student may have handed in work that the grader couldn't find, read or finish. No score is " +
        'exported to gradebooks.',
    ),
  hash: z.string().exactOptional().describe("SHA-256 over the submission's sources, in hex."),
  below: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe(
      "The hashes of the labs that this one builds on, keyed by lab. Present if the student's own code was " +
        'used for them.',
    ),
  standIns: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe('The labs that the student wrote in place of those, such as `paxos` for `raft`.'),
  points: z.number(),
  possible: z.number(),
  deductions: z.array(deductionSchema).exactOptional().describe('What parts lose for safety violations.'),
  ceiling: ceilingSchema.exactOptional(),
  manual: z
    .array(manualResult)
    .exactOptional()
    .describe("The items that a person grades. The lab's points include them, and no ceiling lowers them."),
  late: late
    .exactOptional()
    .describe(
      'Present if any lab has its own due date. The penalty is subtracted from the total, not from this ' +
        "lab's points.",
    ),
  override: override.exactOptional(),
  tests: z.array(test).describe('Empty unless graded.'),
  dialect: z
    .strictObject({ id: z.string(), edition: z.string(), compiler: z.string() })
    .exactOptional()
    .describe("For a submission in Go: the year of its interface, and the compiler's version."),
  ownTests: z
    .array(gradedTest)
    .exactOptional()
    .describe("For a submission in Go: its tests, if their ids or descriptions differ from the lab's."),
  skippedTests: z
    .array(z.strictObject({ id: z.string(), reason: textSchema }))
    .exactOptional()
    .describe("The tests that don't apply to a submission in Go. The other tests share their points."),
  advice: z
    .array(adviceSchema)
    .exactOptional()
    .describe(
      "Demands that a submission in Go missed, but that MIT's lab doesn't make. They cost no points.",
    ),
  raceCheck: raceCheckSchema.exactOptional(),
  warnings: z
    .array(textSchema)
    .exactOptional()
    .describe("Changes that the student made to files that Lockstep replaces, such as MIT's Persister."),
});

const person = z.strictObject({
  id: z.string(),
  name: z.string().exactOptional(),
  email: z.string().exactOptional(),
});

const score = z.strictObject({
  name: z.string().describe('An id, folder name or archive name that is unique in the class.'),
  students: z
    .array(person)
    .exactOptional()
    .describe('The authors, according to the roster or the platform. A group submission has several.'),
  aliases: z.array(z.string()).exactOptional().describe('Their other ids on the roster, for `--student`.'),
  status: z
    .enum(['graded', 'not-graded'])
    .describe('`graded`: the grade is settled. `not-graded`: it is held, and no export states it.'),
  holds: z
    .array(holdSchema)
    .exactOptional()
    .describe('Why the grade is held. Present if it is `not-graded`.'),
  isAbsent: z.literal(true).exactOptional().describe('Present if the student has no submission.'),
  handedInAt: z.string().exactOptional().describe('ISO 8601, UTC.'),
  replacedTimes: z
    .array(z.string())
    .exactOptional()
    .describe(
      "The submission times that a later list corrected, as the lists have them. An export doesn't take these " +
        'for newer work.',
    ),
  listedUpload: z
    .strictObject({
      at: z.string().describe('The listed time.'),
      extendedTo: z.string().exactOptional().describe('The end of the extension that was listed with it.'),
      files: z.array(z.string()).describe("Digests of the contents of the upload's files."),
      download: z.string().exactOptional().describe('A digest of the zip that had them.'),
      newer: z
        .string()
        .exactOptional()
        .describe('A digest of the files that have arrived without a new time.'),
    })
    .exactOptional()
    .describe("The upload that a list's time is for, if the platform gives uploads no ids."),
  settledWork: settledWorkSchema.exactOptional(),
  exportName: z
    .string()
    .exactOptional()
    .describe("The platform's name for the submission or its first file. A folder ends with `/`."),
  commit: commitSchema.exactOptional().describe('Present if the setting `commit` chose the work.'),
  late: late.exactOptional(),
  termLateDays: z
    .strictObject({
      left: z.record(z.string(), z.number()).describe("Each student's days after this assignment, by id."),
      needs: z
        .array(needSchema)
        .exactOptional()
        .describe('For each late lab, the days that save points: more than `above`, and at most `upTo`.'),
      unit,
    })
    .exactOptional(),
  override: override.exactOptional(),
  givenFor: z
    .record(
      z.string(),
      z.strictObject({
        earnedPercent: z.number(),
        work: z.string(),
        terms: z.string(),
        removedPercent: z.number().exactOptional(),
      }),
    )
    .exactOptional()
    .describe(
      'For each override of a lab or of `total`: what the work earned when the override was given, and ' +
        'fingerprints of that work and those terms. A removed override keeps its record, with the share that it gave.',
    ),
  accepted: z
    .record(z.string(), z.string())
    .exactOptional()
    .describe('For each reason under which `accept` names these students: the `mark` of the accepted doubt.'),
  unscoredOverrides: z
    .array(z.string())
    .exactOptional()
    .describe(
      "The overridden tests whose scores don't show it, because they are dropped, awarded or couldn't run.",
    ),
  notes: z.array(textSchema).exactOptional().describe('Notes for the teacher.'),
  routineNotes: z
    .array(textSchema)
    .exactOptional()
    .describe('Those of `notes` that only record where a file was found.'),
  points: z
    .number()
    .describe(
      "The total after overrides and late penalties. The points of the individual labs don't include late " +
        'penalties. For a held grade, these are the points that it would get.',
    ),
  possible: z.number(),
  labs: z.array(labResult),
});

const submission = score.extend({
  members: z
    .array(score)
    .exactOptional()
    .describe(
      'A row for each member of a group, if their overrides or late days differ. Gradebooks use these.',
    ),
  lists: z
    .strictObject({
      overrides: z.string(),
      roster: z.string().describe('Submission times, extensions, groups and extra late days.'),
    })
    .exactOptional()
    .describe('Digests of what the lists said about these students. Present if there was a `grading.yaml`.'),
});

/** Only other programs read this. */
const releaseNumber = z
  .int()
  .describe(
    'The version in `terms.catalogue` as a number: 5 plus its minor number, or 15 from version 2 on.',
  );

/** The scores of a class. The same inputs give the same bytes, so timings are in `times.json`. */
export const resultsSchema = z.strictObject({
  version: z.literal(RESULTS_VERSION),
  lockstepVersion: z.string().describe('The version of Lockstep that graded the class.'),
  nodeMajor: z.int().describe('The major version of Node that graded the class.'),
  assignment: z.string().exactOptional().describe("The assignment's name in `grading.yaml`."),
  commit: commitRuleSchema.exactOptional().describe('As set in `grading.yaml`.'),
  credit: z.enum(CREDIT_POLICIES).describe('The policy for partial credit.'),
  seeds: z.int().describe('The default number of seeds per test. Some tests run extra seeds.'),
  hasSecretSeeds: z.boolean().describe('True if the seeds are derived from a course secret.'),
  secretCheck: z
    .string()
    .exactOptional()
    .describe('A fingerprint of the secret, so that a regrade can detect a different secret.'),
  untilDecided: z
    .literal(true)
    .exactOptional()
    .describe(
      'True if each test stopped as soon as more runs could no longer change its points. The run counts ' +
        'are lower, but the points are the same.',
    ),
  termLateDays: z
    .strictObject({
      days: z.number(),
      extra: z.array(person.extend({ days: z.number() })),
      earlier: z.array(z.string()).describe("The earlier assignments' folders, relative to results.json."),
      unit,
    })
    .exactOptional()
    .describe('As set in `grading.yaml`.'),
  labs: z.array(
    z.strictObject({
      id: z.string(),
      title: z.string(),
      contract: z.string(),
      possible: z.number(),
      tests: z.array(gradedTest),
      safetyCeiling: z.number().exactOptional().describe('As set in `grading.yaml`.'),
      raceCeiling: z.number().exactOptional().describe('As set in `grading.yaml`.'),
      replacesUnfairSeeds: z.literal(true).exactOptional().describe('See `unfairSeeds` in `grading.yaml`.'),
      latePolicy: z
        .string()
        .exactOptional()
        .describe('The due date and penalty, so that a regrade can detect a change.'),
      edition: releaseNumber,
      droppedTests: z.array(z.string()).exactOptional().describe('The tests under `drop` in `grading.yaml`.'),
      laterTests: z
        .array(z.string())
        .exactOptional()
        .describe(
          'Tests for this class that are newer than the catalogue. They count only if `grading.yaml` lists them.',
        ),
      terms: recordedTermsSchema
        .extend({ release: releaseNumber })
        .describe(
          'The terms that the lab was graded by, mostly under the names of their settings. The lock file records ' +
            "the same fields for each published assignment. A field is absent if it isn't known.",
        ),
    }),
  ),
  submissions: z.array(submission).describe('Sorted by name.'),
  leavers: z
    .array(score)
    .exactOptional()
    .describe(
      'The last row of each student who has left the class, without its tests. It counts if they ' +
        'return. No export has it.',
    ),
  similarity: z
    .array(coverageSchema)
    .exactOptional()
    .describe('What the search for similar code covered in each lab. Only the report has the matches.'),
  phrases: z
    .array(
      z.strictObject({
        text: z.string().describe('A reason, a note or another text of this file.'),
        phrase: phraseSchema,
      }),
    )
    .exactOptional()
    .describe('Lets later commands show these texts in another language. No export has it.'),
});

/** See {@link resultsSchema}. */
export type StoredResults = z.infer<typeof resultsSchema>;
/** The scores of a class in memory, where each text has its own phrase. */
export type Results = Omit<StoredResults, 'phrases'>;
/** One submission's scores. */
export type SubmissionResult = z.infer<typeof submission>;
/** One submission's scores in one lab. */
export type LabResult = z.infer<typeof labResult>;
/** What the search for similar code covered in one lab. */
export type Coverage = z.infer<typeof coverageSchema>;
/** The score of one item that a person grades. */
export type ManualResult = z.infer<typeof manualResult>;
/** One test's score. */
export type TestResult = z.infer<typeof test>;

/** The version of `times.json`. */
export const TIMES_VERSION = 'lockstep-times/1';

/** Timings and other details that differ each time a class is graded. */
export const timesSchema = z.strictObject({
  version: z.literal(TIMES_VERSION),
  startedAt: z.string().describe('ISO 8601, UTC.'),
  wallMs: z.int(),
  jobs: z.int().describe('How many submissions were graded at once.'),
  walls: z
    .array(z.string())
    .describe(
      "The operating system's sandbox layers around the child processes. The JavaScript sandbox is always " +
        'on.',
    ),
  settings: z
    .strictObject({
      file: z.string().describe('The value of `--config`.'),
      gradedIn: z
        .string()
        .exactOptional()
        .describe(
          'The absolute path of the results folder. If the folder moves alone, the paths start there.',
        ),
      suites: z.record(z.string(), z.array(z.string())).describe('The files of `--suite`, by lab.'),
      below: z.enum(['reference', 'own']).exactOptional(),
      hasCourse: z.literal(true).exactOptional().describe("The terms were checked against a course's."),
      revision: z.int().exactOptional().describe("The lock file's count of updates that changed the terms."),
    })
    .exactOptional()
    .describe('Where an export finds the settings. Paths are relative to this file.'),
  uploads: z
    .strictObject({
      folders: z.array(z.string()).describe("The class's folders, relative to this file."),
      digests: z.array(z.string()).describe('A digest of the files of each submission that was there.'),
    })
    .exactOptional()
    .describe('Lets an export notice a submission that was added or replaced after the grading.'),
  submissions: z.array(
    z.strictObject({
      name: z.string(),
      place: z.string().exactOptional().describe('The path of the submission or its first file.'),
      code: z
        .record(z.string(), z.string())
        .exactOptional()
        .describe(
          "A hash of each lab's code that ignores comments and white space. A correction uses it to " +
            'notice a newer submission.',
        ),
      wallMs: z.int(),
      runs: z.int(),
    }),
  ),
});

/** See {@link timesSchema}. */
export type Times = z.infer<typeof timesSchema>;

/** A graded class: the contents of `results.json` and `times.json`. */
export interface GradedClass {
  readonly results: Results;
  readonly times: Times;
  /** The failure files by their paths in the output folder. Empty if `onFailure` received them. */
  readonly failures: ReadonlyMap<string, Failure>;
}
