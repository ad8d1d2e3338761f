import { isText, mapText, msg, textOfError, type Text } from '@lockstep/sentences';
import { isGoWorkFolder, adaptLabToDialect, languageOf, type LoadedImplementation } from '@lockstep/runs';
import { ARCHIVE_NAME, type Sources } from '@lockstep/test-harness/load';
import {
  MissingCompiler,
  RACE_VARIABLE,
  readSubmission,
  suiteKey,
  withPoints,
  withUngraded,
  type LabInfo,
  type PartInfo,
} from '@lockstep/test-harness/runner';
import { visibleText } from '@lockstep/test-harness/text';
import { existsSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { testIds } from '../labs/choose.ts';
import { scoringOf, withHidden, withoutHidden } from '../labs/course-scoring.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import type { Io } from '../terminal/io.ts';
import { withStatusMessage } from '../terminal/progress.ts';
import { messageWithPaths } from './cited-files.ts';
import { withModule } from './own-work.ts';

/** A submission in another language, ready to run. */
export interface OtherLanguage extends Pick<LoadedImplementation, 'lab' | 'bundle'> {
  readonly sources: Sources;
  /** Sentences about what was recognized, unless they were announced. */
  readonly found: readonly Text[];
}

/** What a command can ask of {@link loadOtherLanguage}. */
export interface LanguageOptions {
  /** Prints what was recognized before the compiler starts, which can take a while. */
  readonly announce?: (sentence: Text) => void;
  /** Gets only the sentences about slow steps of the build. Default: `announce`. */
  readonly announceBuild?: ((sentence: Text) => void) | undefined;
  /** Shows the compiler's progress. */
  readonly io?: Io;
  /** Vendors other modules, and then builds only from the submission's files, as the grader does. */
  readonly isForGrader?: boolean;
  /** The program's environment variables, as `NAME=value`. */
  readonly env?: readonly string[];
  /** The year of MIT's labs to test by, instead of the one that the code suggests. */
  readonly goYear?: string | undefined;
  /** Returns the ids of the tests that will run. Default: all. */
  readonly testsIn?: (lab: LabInfo) => readonly string[];
  /** Set if the command supports only TypeScript. */
  readonly refusal?: UsageError | undefined;
}

/** Returns the refusal of the commands that start real processes. */
export function onlySimulated(): LanguageOptions {
  return { refusal: new UsageError('Go solutions run only in the simulator.') };
}

/** Returns the variables of a program that is built for the race check. */
export function withRaceVariable(env: readonly string[]): string[] {
  return [...new Set([...env, RACE_VARIABLE])].sort();
}

/**
 * Compiles a folder or an archive, unless it's in TypeScript.
 *
 * @param whole the lab with the tests of extra suites.
 */
export async function loadOtherLanguage(
  lab: LabInfo,
  whole: LabInfo,
  impl: string,
  {
    announce,
    announceBuild = announce,
    io,
    refusal,
    goYear,
    testsIn,
    isForGrader = false,
    env = [],
  }: LanguageOptions = {},
): Promise<OtherLanguage | undefined> {
  if (existsSync(join(impl, lab.entry)) && !isGoWorkFolder(impl)) return undefined;
  const path = withModule(impl);
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  if (!read.ok && (isGoWorkFolder(path) || (read.code === 'refused-file' && ARCHIVE_NAME.test(path))))
    throw new BrokenWork(read.message);
  const language = read.ok ? await languageOf(read.sources) : undefined;
  if (!read.ok || language === undefined) return undefined;
  if (refusal !== undefined) throw refusal;
  try {
    const { goEdition, hiddenByPart = {} } = scoringOf(lab);
    const dialect = language.recognize(lab, read.sources, goYear ?? goEdition);
    if (isText(dialect)) throw new BrokenWork(dialect);
    if (goYear === undefined && goEdition !== undefined && dialect.edition !== goEdition)
      throw new BrokenWork(
        msg`The code is for MIT's labs of ${dialect.edition}, but your course grades those of ${goEdition}.`,
      );
    refuseOldPackage(
      relative(path, path === resolve(impl) ? '.' : impl),
      language.ownFiles(lab, read.sources),
    );
    const notes = [...language.describe(dialect, read.sources), ...language.warnings(read.sources, lab)];
    const found = notes.map((note) => mapText(note, visibleText));
    for (const sentence of found) announce?.(sentence);
    const own = new Set(testIds(lab));
    const courseTests = language.courseTests?.(lab, dialect, read.sources);
    const adapted = withoutHidden(
      adaptLabToDialect(
        withHidden({ ...whole, courseTests }, hiddenByPart),
        language,
        dialect,
        (id) => !own.has(id),
        (parts) => inCourse(lab, parts),
      ),
    );
    const options = { isOwn: !isForGrader, env, announce: announceBuild, tests: testsIn?.(adapted) };
    const sources = (isForGrader && language.vendored?.(read.sources)) || read.sources;
    const building = language.build(sources, { ...lab, dialect }, options);
    const built = await (io === undefined ? building : withStatusMessage(io, 'compiling', building));
    if (!built.ok) throw new BrokenWork(messageWithPaths(built.message, [path]), visibleLines);
    return {
      lab: adapted,
      bundle: built.bundle,
      sources,
      found: announce === undefined ? found : [],
    };
  } catch (error) {
    throw error instanceof MissingCompiler ? new UsageError(textOfError(error)) : error;
  }
}

/** Tests of `raft1` say nothing about the `raft` that a user has named or is in. */
function refuseOldPackage(folder: string, tested: ReadonlyMap<string, string>): void {
  const isTested = (one: string): boolean =>
    tested.keys().some((path) => path.startsWith(`${one.replaceAll(sep, '/')}/`));
  const newer = `${folder}1`;
  if (isTested(newer) && !isTested(folder))
    throw new UsageError(
      msg`This would test ${newer}. To test ${folder} instead, move the newer packages out of the repository.`,
    );
}

/** Gives a language's own parts the teacher's tests and points. */
function inCourse({ course }: LabInfo, parts: readonly PartInfo[]): readonly PartInfo[] {
  // The suite may have gained tests since the terms were published.
  const ids = suiteKey(parts).split(' ');
  const [key = ''] = Object.keys(course?.otherSuites ?? {})
    .filter((one) => one.split(' ').every((id) => ids.includes(id)))
    .sort((a, b) => b.length - a.length);
  const points = course?.otherSuites[key];
  return course && points ? withPoints(parts, withUngraded(points, course)) : parts;
}

/** A compiler's messages keep their line breaks. */
function visibleLines(text: string): string {
  return text
    .replaceAll('\t', '  ')
    .split('\n')
    .map((line) => visibleText(line))
    .join('\n');
}
