import type { Text } from '@lockstep/sentences';
import * as z from 'zod';
import type { CourseTest, Dialect } from './language.ts';
import { MAX_NAME, MAX_TEXT, type PhraseOfText } from '@lockstep/simulator/trace';

const count = z.number().min(0).max(Number.MAX_SAFE_INTEGER);
const text = z.string().max(MAX_TEXT);
const name = z.string().max(MAX_NAME);
const names = z.array(name).readonly();
const situation = z.union([z.literal('always'), z.strictObject({ atLeast: count, of: count })]);

const test = z
  .strictObject({
    id: name,
    title: text,
    about: text,
    points: count,
    servers: count,
    general: z.literal(true).exactOptional(),
    safety: z.literal(true).exactOptional(),
    course: names,
    situations: z.record(name, situation).readonly(),
    avoidable: names.exactOptional(),
  })
  .readonly();
const tests = z.array(test).readonly();

const part = z.strictObject({ id: name, title: text, tests }).readonly();

/** Validates the description of a lab that a child sends. `Lab` documents the fields. */
export const labDescriptionSchema = z
  .strictObject({
    id: name,
    title: text,
    entry: name,
    contract: name,
    reference: text,
    libraries: z.record(name, text).readonly(),
    layers: names,
    parts: z.array(part).readonly(),
    place: count.exactOptional(),
    reveals: text.exactOptional(),
    firstSteps: part.exactOptional(),
    costs: z.array(z.array(text).readonly()).readonly().exactOptional(),
    scenarios: tests,
    searched: tests.exactOptional(),
    neededParts: z.record(text, text).readonly().exactOptional(),
  })
  .readonly();

/** A lab's definition as data. Paths are relative to the lab's folder. */
export type LabDescription = z.infer<typeof labDescriptionSchema>;

/** What the students of a course may know about the teacher's settings for a lab. */
export interface CourseTerms {
  /** True if a safety violation costs its part at least one point. */
  readonly deductions: boolean;
  /** The graded tests that students have, with their points. */
  readonly points: Readonly<Record<string, number>>;
  /** The same for each suite that another language has instead of the lab's. */
  readonly otherSuites: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** The points of the tests that only the grader has. */
  readonly hiddenPoints: number;
  /** The points that a person gives on top of the tests, such as for style. */
  readonly manualPoints?: number;
  readonly due?: string;
  /** Sentences that follow a score. */
  readonly summary: readonly string[];
  /** Sentences for the handout. */
  readonly rules: readonly string[];
  /** The phrases of those sentences that have values, for translation. */
  readonly phrases?: readonly PhraseOfText[];
  readonly scoring: CourseScoring;
  /** Tests that earn no points, and run only if the student chooses them, such as those of earlier weeks. */
  readonly ungraded?: readonly string[];
  /** The terms of the lab's released assignments. The other fields then cover all of them together. */
  readonly assignments?: readonly CourseTerms[];
  /** The name, in the terms of one assignment. */
  readonly assignment?: string;
  readonly standIns?: LabInfo['standIns'];
}

/** The settings that decide how runs become points. `lockstep test` and `submit` follow them, as the grader does. */
export interface CourseScoring {
  readonly layers: 'reference' | 'own';
  readonly credit: 'all-seeds' | 'share' | 'share-confident';
  readonly safetyCeiling?: number | undefined;
  readonly raceCeiling?: number | undefined;
  readonly goEdition?: string | undefined;
  /** How many seeds the grader gives a test, unless that test has its own number. */
  readonly seeds?: number | undefined;
  /** How many runs of a test may hang. Absent for the default of `all-seeds`. */
  readonly lostRuns?: number | undefined;
  /** The public tests that earn their points even if they fail, and trigger no ceiling. */
  readonly awarded?: readonly string[];
  /** Those of them that no longer exist. */
  readonly missing?: readonly string[];
  /** The points of hidden tests in each part. In Go, they affect how the points of skipped tests are shared. */
  readonly hiddenByPart?: Readonly<Record<string, number>>;
}

/** A lab as the parent process sees it. `folder`, `reference` and the paths in `libraries` are absolute. */
export interface LabInfo extends LabDescription {
  readonly folder: string;
  /** Set in a students' edition with the teacher's settings. `parts` then has the teacher's tests and points. */
  readonly course?: CourseTerms;
  /** The labs that the course assigns in place of lower layers, such as `{ raft: 'paxos' }`. */
  readonly standIns?: Readonly<Record<string, string>> | undefined;
  /** Set if the lab is adapted to a submission in another language. */
  readonly dialect?: Dialect;
  /** The tests of that submission's own course. */
  readonly courseTests?: readonly CourseTest[] | undefined;
  /** The tests that don't apply to that submission. They aren't in `parts`. */
  readonly skipped?: readonly { readonly id: string; readonly reason: Text }[];
}

/** The data fields of a `Part`. */
export type PartInfo = z.infer<typeof part>;

/** The data fields of a `Test`. */
export type TestInfo = z.infer<typeof test>;
