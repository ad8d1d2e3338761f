import { MessageError, type Text } from '@lockstep/sentences';
import type { BuildOutcome, Bundle } from './bundle/build-request.ts';
import type { LabInfo, PartInfo } from './lab-info.ts';
import type { Sources } from './submission/sources.ts';

/** Says that a submission is in a language other than TypeScript. */
export interface Dialect {
  /** The language's package is `tools/ID`. Its `src/labs/LAB/adapt.ts` adapts that lab in the run child. */
  readonly id: 'go';
  /** The year of its course's interface, such as `2024` or `2016-2017`. Failure files and results store it. */
  readonly edition: string;
  /** The compiler's version. */
  readonly compiler: string;
}

/** A test of the course that a language's students take, such as MIT's. */
export interface CourseTest {
  readonly name: string;
  /** Names are unique only within their package. */
  readonly package: string;
  /** The course's part, such as `3A`. */
  readonly part: string;
  /** The ids of our counterparts. */
  readonly tests: readonly string[];
  /** Why there is no counterpart, or how it differs. */
  readonly note?: Text | undefined;
}

/** A part that a lab has only in another language. It has no points unless a teacher's settings name it. */
export interface ExtraPart {
  readonly part: PartInfo;
  /** The id of the lab's part that builds on it. */
  readonly before: string;
}

/** What the commands need from a language other than TypeScript. */
export interface Language {
  /** Returns the name of the year that a teacher means, such as `2016-2017` for `2017`, if there is one. */
  yearNamed(name: string): string | undefined;
  /** False if the submission has nothing for this lab, or only the course's skeleton. It needs no compiler. */
  hasBegun(lab: Pick<LabInfo, 'id'>, sources: Sources): boolean;
  /** True if the submission is for a version of this lab that has no tests here. `recognize` then says which. */
  isUntestable?(lab: Pick<LabInfo, 'id'>, sources: Sources): boolean;
  /** Lists the years that a submission may have been written for, the most likely first. It needs no compiler. */
  yearsOf(lab: Pick<LabInfo, 'id'>, sources: Sources): readonly string[];
  /**
   * Returns the submission's dialect, or a sentence that says why it has nothing for this lab.
   *
   * @param year the year to use, if the submission can be built for it.
   */
  recognize(lab: LabInfo, sources: Sources, year?: string): Dialect | Text;
  /** Returns sentences about what was recognized. */
  describe(dialect: Dialect, sources: Sources): readonly Text[];
  /**
   * Returns a sentence for each file of the course that the student has changed, although it won't be used. With a
   * lab, it leaves out the files that mean nothing there.
   */
  warnings(sources: Sources, lab?: Pick<LabInfo, 'id'>): readonly Text[];
  /** Returns the files that the student wrote for this lab, for plagiarism checks. It needs no compiler. */
  ownFiles(lab: Pick<LabInfo, 'id'>, sources: Sources): ReadonlyMap<string, string>;
  /** Returns the parts that replace all of the lab's tests, if the course's lab is too different to share any. */
  partsOf?(lab: Pick<LabInfo, 'id'>, dialect: Pick<Dialect, 'edition'>): readonly PartInfo[] | undefined;
  /** Returns each result that {@link partsOf} can have, the latest year's first, or only that of one year. */
  suitesOf?(lab: Pick<LabInfo, 'id'>, year?: string): readonly (readonly PartInfo[])[];
  /** Returns the id of the lab that has the design of the course's lab, if that is another lab. */
  labWithDesign?(lab: Pick<LabInfo, 'id'>, dialect: Dialect): string | undefined;
  /** Returns the part that a year, by default the latest, has besides the lab's own. */
  extraPartOf?(lab: Pick<LabInfo, 'id'>, year?: string): ExtraPart | undefined;
  /** Returns the reason why one of the lab's own tests doesn't apply, if it doesn't. */
  whySkipped(test: string, dialect: Pick<Dialect, 'edition'>): Text | undefined;
  /** Describes a test that has another script in this language. */
  textOf?(test: string, dialect: Dialect): { readonly title: string; readonly about: string } | undefined;
  /** False for a saved bundle that another version of Lockstep has compiled. Its run can't be repeated. */
  canRun(bundle: Bundle): boolean;
  /** Adds the libraries that the code imports from the user's own cache, because a grader has no such cache. */
  vendored?(sources: Sources): Sources;
  /** Returns what an archive needs besides the sources, such as the files that the code reads. */
  filesToHandIn?(sources: Sources): ReadonlyMap<string, Uint8Array>;
  /** Lists the tests of the language's own course. It needs no compiler. */
  courseTests?(lab: Pick<LabInfo, 'id'>, dialect: Dialect, sources: Sources): readonly CourseTest[];
  /** Says what to change after a run has missed a demand that costs no points, if its test can tell. */
  adviceFor?(test: string, demand: string): string | undefined;
  /** False if the adapted lab can't observe this test's situations. */
  seesSituations(test: string, dialect: Dialect): boolean;
  /**
   * Compiles a submission. The bundle only exports the compiled program as data, for the adapted lab to run.
   *
   * @param options with `isOwn`, the code is the user's own, and may use the libraries that the user has downloaded.
   *   `env` has the program's environment variables, as `NAME=value`. `tests` lists the tests that will run.
   *   Errors in code that they don't need are ignored.
   */
  build(
    sources: Sources,
    lab: Pick<LabInfo, 'id' | 'dialect'>,
    options?: {
      readonly isOwn?: boolean;
      /** Called before a step that takes long, such as the first compilation. */
      readonly announce?: ((sentence: Text) => void) | undefined;
      readonly env?: readonly string[];
      readonly tests?: readonly string[] | undefined;
    },
  ): Promise<BuildOutcome>;
}

/** With this among its variables, a program is built for the race check. It then fails a run at its first data race. */
export const RACE_VARIABLE = 'LOCKSTEP_RACE=1';

/** A language's compiler is missing or broken. That is never the submission's fault. */
export class MissingCompiler extends MessageError {
  override readonly name = 'MissingCompiler';
}
