import { CREDIT_POLICIES } from '@lockstep/runs';
import * as z from 'zod';
import { commitRuleSchema } from './commit.ts';
import { acceptableSchema } from './holds.ts';

/** The version of `grading.yaml`. */
export const GRADING_VERSION = 'lockstep-grading/1';

const amount = z.number().min(0).max(1e6);
const countOf = z.int().min(1).max(100_000);
const pattern = 'by test id or by a pattern with `*`. The last match wins';

const ceiling = z
  .number()
  .min(0)
  .max(100)
  .refine((percent) => percent === 0 || percent > 1, 'expected a percentage, such as 60, not a fraction');

const late = z.strictObject({
  due: z.string().describe('Date and time with an offset, in ISO 8601: `2026-10-01T23:59:59+02:00`.'),
  zone: z
    .string()
    .exactOptional()
    .describe("The course's time zone, such as `Europe/Berlin`. Default: the offset of `due`."),
  graceMinutes: amount
    .exactOptional()
    .describe('The grace period after the deadline, in minutes. Default 0.'),
  freeDays: amount.exactOptional().describe('The number of late days without a penalty. Default 0.'),
  penaltyPerDay: z
    .number()
    .min(0)
    .max(100)
    .exactOptional()
    .describe('The percentage deducted for each further late day, even a partial one. Default 10.'),
  penaltyPerHour: amount.max(100).exactOptional().describe('The same for each late hour, instead of days.'),
  maxPenalty: ceiling
    .exactOptional()
    .describe('The largest penalty up to `lastDay`, in percent. Default 100.'),
  lastDay: amount
    .exactOptional()
    .describe('The last late day on which work earns any points. Default: no limit.'),
  deductedBy: z
    .enum(['lockstep', 'platform'])
    .exactOptional()
    .describe(
      'Who deducts the penalty. Until you set this, exports for Canvas and Moodle leave out penalized work.',
    ),
});

/** `missing` has replaced these. They accept nothing, but settings that have them must still fit their results. */
const REPLACED_REASONS = ['maybe-handed-in', 'partial-download'] as const;

const accept = z
  .partialRecord(
    z.enum([...acceptableSchema.options, 'same-uploads', ...REPLACED_REASONS]),
    z.union([z.literal('all'), z.array(z.union([z.string(), z.int()]))]),
  )
  // `all` would give 0 to a student who joins later, or whose work a later download lacks.
  .refine(({ missing }) => missing !== 'all', {
    path: ['missing'],
    error: 'name the students who get 0; `lockstep grade` prints that line',
  });

const labConfig = z.strictObject({
  weight: amount
    .exactOptional()
    .describe("The lab's total points. Its tests are scaled in proportion. Default: their sum."),
  parts: z
    .record(z.string(), amount)
    .exactOptional()
    .describe(
      "The total points of each part, keyed by its letter. The part's tests are scaled in proportion.",
    ),
  tests: z.array(z.string()).exactOptional().describe('Grade only these tests: ids, or patterns with `*`.'),
  testsFrom: z
    .string()
    .exactOptional()
    .describe(
      'The version whose tests and points apply, such as `1.9.0`. Default: as first graded or published.',
    ),
  drop: z.array(z.string()).exactOptional().describe("Tests that don't count: ids, or patterns with `*`."),
  award: z
    .array(z.string())
    .exactOptional()
    .describe('Tests whose points go to everyone whose code builds: ids, or patterns with `*`.'),
  points: z.record(z.string(), amount).exactOptional().describe(`A test's points, ${pattern}.`),
  manual: z
    .record(z.string(), amount.positive())
    .exactOptional()
    .describe(
      'Items that a person grades, such as `style`, with their maximum. They come on top of the tests, and ' +
        '`overrides` gives their points.',
    ),
  seeds: z.record(z.string(), countOf).exactOptional().describe(`A test's number of seeds, ${pattern}.`),
  suites: z
    .array(z.string())
    .exactOptional()
    .describe('Hidden tests: private suite files, or folders that contain them.'),
  search: z
    .strictObject({
      runs: countOf.describe(
        'The maximum number of runs per submission. The search stops at the first bug that it finds.',
      ),
      points: amount.exactOptional().describe('Points awarded if the search finds nothing. Default 0.'),
    })
    .exactOptional()
    .describe(
      'Searches random scenarios for bugs that the tests miss. The search gets its own row in the results.',
    ),
  safetyCeiling: ceiling.exactOptional().describe("This lab's own safety ceiling. 100 turns it off."),
  raceCeiling: ceiling.exactOptional().describe("This lab's own ceiling for data races. 100 turns it off."),
  layers: z
    .enum(['reference', 'own'])
    .exactOptional()
    .describe("Whose code to use for the underlying labs: the reference (default) or the student's own."),
  commit: commitRuleSchema
    .exactOptional()
    .describe("Which commit of a Git clone to grade. Default: the clone's files as they are."),
  late: late.exactOptional().describe('A due date for this lab, which overrides the one for the class.'),
  accept: accept
    .exactOptional()
    .describe('Settles held grades, but only when this lab or assignment is graded.'),
});

const header = z.union([z.string(), z.array(z.string()).min(1)]);

const columns = z.strictObject({
  id: header.exactOptional().describe("The student's id in the report."),
  name: header.exactOptional(),
  email: header.exactOptional(),
  handedIn: header.exactOptional().describe('When the work was handed in.'),
  extraDays: header.exactOptional().describe("The student's extension, as a number of days or a date."),
  group: header.exactOptional().describe("The student's group."),
});

const limits = z.strictObject({
  lostRuns: countOf
    .exactOptional()
    .describe(
      "How many runs of a test may hang or crash their process. After that, the test's remaining seeds " +
        'fail without running. Default 3, or 1 if every seed must pass.',
    ),
  lostSeconds: amount
    .exactOptional()
    .describe(
      'The total CPU time, in seconds, that a submission may spend in runs that hang or crash. Default ' +
        '180.',
    ),
  seconds: amount
    .exactOptional()
    .describe(
      'The total CPU time, in seconds, that a submission may use for one lab. Default: 180 for each seed, ' +
        'or 720 in Go, but at least 3600.',
    ),
});

/** The settings of one grading. */
export const gradingSchema = z.strictObject({
  version: z.literal(GRADING_VERSION),
  labs: z
    .record(z.string(), labConfig.nullable())
    .exactOptional()
    .describe('The labs to grade, by id. Default: every lab that someone handed in.'),
  seeds: countOf.exactOptional().describe('Seeds per test. Default 10.'),
  credit: z
    .enum(CREDIT_POLICIES)
    .exactOptional()
    .describe(
      'Partial credit. `all-seeds` (default): all points or none. `share`: in proportion to the pass rate. ' +
        '`share-confident`: based on the lower bound of the 95 % confidence interval for the pass rate.',
    ),
  safetyCeiling: ceiling
    .exactOptional()
    .describe(
      'If any run violates a safety property, the lab earns at most this percentage of its points. Default: no cap.',
    ),
  raceCeiling: ceiling
    .exactOptional()
    .describe(
      'For Go: if the code has a data race, the lab earns at most this percentage of its points. Default: no cap.',
    ),
  secret: z
    .union([z.strictObject({ file: z.string() }), z.strictObject({ env: z.string() }), z.literal('none')])
    .exactOptional()
    .describe(
      'The file or environment variable that holds the course secret, or `none` for seeds that students can ' +
        'compute. Default: a generated secret.',
    ),
  goEdition: z
    .union([z.int(), z.string()])
    .exactOptional()
    .describe(
      "For Go: the year of MIT's labs, or `any` for each student's own. Default: the one that most students have.",
    ),
  hiddenFailures: z
    .enum(['shown', 'hidden'])
    .exactOptional()
    .describe(
      "Whether students see a failing seed if it's secret or belongs to a hidden test. Default: hidden.",
    ),
  unfairSeeds: z
    .enum(['replaced', 'kept'])
    .exactOptional()
    .describe(
      'What happens to a seed that our own solution fails. Default: as first graded or published, or else replaced.',
    ),
  roster: z
    .strictObject({
      file: z
        .union([z.string(), z.array(z.string()).min(1)])
        .describe('One or more files. Values in later files extend or replace those in earlier ones.'),
      columns: columns
        .exactOptional()
        .describe(
          "Column headers that the grader doesn't recognize, in any of the lists. Give several if the lists differ.",
        ),
      groups: z
        .string()
        .exactOptional()
        .describe('Another CSV file that lists the groups, such as a group set exported from Canvas.'),
    })
    .exactOptional()
    .describe('The class list, exported from the learning platform as CSV.'),
  overrides: z
    .string()
    .exactOptional()
    .describe('A CSV file with the columns student, test, points and reason.'),
  accept: accept
    .exactOptional()
    .describe(
      'Settles held grades with the points that they would get. Each reason takes students, ' +
        'or `all`. `missing` takes only students.',
    ),
  ignoreColumns: z
    .array(z.string())
    .exactOptional()
    .describe("Unused columns of any list that the grader shouldn't ask about."),
  encoding: z
    .string()
    .exactOptional()
    .describe(
      'The encoding of the roster and overrides if it is not UTF-8, such as `windows-1252`. A byte order ' +
        'mark takes precedence.',
    ),
  late: late.exactOptional(),
  termLateDays: z
    .strictObject({
      days: amount.describe('The late days without a penalty that each student has for the whole term.'),
      extra: z
        .record(z.string(), amount)
        .exactOptional()
        .describe('More days for single students, by id or email.'),
      results: z
        .array(z.string())
        .exactOptional()
        .describe(
          "The `--out` folders of the term's assignments, in order. Those before the current one count.",
        ),
    })
    .exactOptional(),
  termLateHours: z
    .strictObject({
      hours: z.int().min(0),
      extra: z.record(z.string(), z.int().min(0)).exactOptional(),
      results: z.array(z.string()).exactOptional(),
    })
    .exactOptional()
    .describe('Like `termLateDays`, but in hours.'),
  similarity: z
    .strictObject({
      with: z
        .array(z.string())
        .exactOptional()
        .describe(
          'Other code to compare the submissions with: folders with one solution, or with a whole class.',
        ),
      course: z
        .string()
        .exactOptional()
        .describe(
          "The folder from `lockstep course`. Its starters, snippets and released solutions don't count.",
        ),
      ignore: z.array(z.string()).exactOptional().describe("Folders with other code that doesn't count."),
    })
    .exactOptional(),
  limits: limits.exactOptional(),
});

const assignment = labConfig.extend({
  lab: z.string().describe("The lab's id."),
  due: late.shape.due,
  parts: z
    .union([z.array(z.string()), z.record(z.string(), amount)])
    .exactOptional()
    .describe(
      'The parts that count, as a list or with their points. `tests` can narrow a part. Default: all.',
    ),
  points: z
    .union([amount, z.record(z.string(), amount)])
    .exactOptional()
    .describe("The assignment's total points, like `weight`. Or the points of single tests, as for a lab."),
  late: late.omit({ due: true }).exactOptional().describe("Changes to the term's late policy."),
  roster: gradingSchema.shape.roster.describe("Lists that extend the term's, such as times and extensions."),
  overrides: gradingSchema.shape.overrides,
  released: z.boolean().exactOptional().describe('With `false`, `lockstep course` leaves it out.'),
  results: z.string().exactOptional().describe('The folder for its results. Default: `results/NAME`.'),
});

/** The format of `grading.yaml`. Only a file with assignments has a late policy without a date. */
export const gradingFileSchema = gradingSchema.extend({
  late: late.partial({ due: true }).exactOptional(),
  assignments: z
    .record(z.string(), assignment)
    .refine((all) => Object.keys(all).length > 0, 'expected at least one assignment')
    .exactOptional()
    .describe("The term's assignments by name, instead of `labs`."),
});

/** See {@link gradingFileSchema}. */
export type GradingFile = z.infer<typeof gradingFileSchema>;
/** One assignment's settings in `grading.yaml`. */
export type AssignmentConfig = z.infer<typeof assignment>;
/** See {@link gradingSchema}. */
export type GradingConfig = z.infer<typeof gradingSchema>;
/** One lab's settings in `grading.yaml`. */
export type LabConfig = z.infer<typeof labConfig>;
/** Maps roster fields to column headers. */
export type RosterColumns = z.infer<typeof columns>;
