import { msg } from '@lockstep/sentences';
import { isGoWorkFolder, adaptLabToDialect, languageOf, locateEntry, workFolder } from '@lockstep/runs';
import { ARCHIVE_NAME, type Sources } from '@lockstep/test-harness/load';
import { readSubmission, type LabInfo, type Language } from '@lockstep/test-harness/runner';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { chooseTests, labFor, type TestChoice } from '../labs/choose.ts';
import { BrokenWork, UsageError } from '../terminal/exit.ts';
import { ownCommand } from '../terminal/shell.ts';
import { isStarted, withModule } from './own-work.ts';

/**
 * Finds the labs that a student has begun and that have one of the chosen tests.
 *
 * @returns the path of each lab's code, by the lab's id, in the order of the course.
 * @throws {@link UsageError} if there is none.
 */
export async function findStartedLabs(
  labs: readonly LabInfo[],
  impl: string,
  choice: TestChoice,
): Promise<Map<string, string>> {
  if (!existsSync(impl)) throw new UsageError(msg`There is no folder or archive ${impl}.`);
  const inFolders = new Map(labs.flatMap((lab) => ownFolder(lab, impl).map((folder) => [lab, folder])));
  const inWhole = inFolders.size === 0 || isGoWorkFolder(impl) ? await begunInWhole(labs, impl) : [];
  const begun = labs.flatMap((lab) => (inFolders.has(lab) ? lab : inWhole.filter(({ id }) => id === lab.id)));
  if (begun.length === 0) {
    const command = `${ownCommand()} test LAB --impl FOLDER`;
    throw new UsageError(msg`No lab in ${impl} has been begun. To test one anyway, name it: ${command}`);
  }
  const chosen = begun.filter((lab) => hasChosenTest(lab, choice));
  // If no lab has such a test, the first one says so later.
  return new Map((chosen.length > 0 ? chosen : begun).map((lab) => [lab.id, inFolders.get(lab) ?? impl]));
}

/** Finds the lab that has one of MIT's parts, such as 3A, in the year of this code in Go. */
export async function labWithPart(
  labs: readonly LabInfo[],
  impl: string,
  part: string,
): Promise<string | undefined> {
  const begun = await begunInWhole(labs, impl);
  const found = begun.filter(({ courseTests }) => courseTests?.some((test) => test.part === part));
  return found.length === 1 ? found[0]?.id : undefined;
}

function ownFolder(lab: LabInfo, impl: string): string[] {
  return [join(impl, lab.id), join(impl, workFolder(lab)), impl]
    .filter((folder) => isStarted(lab, folder))
    .slice(0, 1);
}

/** An archive, or a repository in another language, is read as a whole. */
async function begunInWhole(labs: readonly LabInfo[], impl: string): Promise<LabInfo[]> {
  const path = withModule(impl);
  const isArchive = ARCHIVE_NAME.test(path);
  const read = await readSubmission({ name: basename(path), path }, { isOwn: true });
  if (!read.ok && (isArchive || isGoWorkFolder(path))) throw new BrokenWork(read.message);
  if (!read.ok) return [];
  const language = await languageOf(read.sources);
  if (language !== undefined)
    return labs
      .filter((lab) => language.hasBegun(lab, read.sources))
      .map((lab) => adapted(lab, language, read.sources));
  return labs.filter((lab) => isArchive && locateEntry(lab, read.sources).sources !== undefined);
}

/** A lab has other tests in another language. If its code can't be run, its turn will say why. */
function adapted(lab: LabInfo, language: Language, sources: Sources): LabInfo {
  const [year] = language.yearsOf(lab, sources);
  const dialect = { id: 'go', edition: year ?? '', compiler: '' } as const;
  return year === undefined
    ? lab
    : adaptLabToDialect(
        { ...lab, courseTests: language.courseTests?.(lab, dialect, sources) },
        language,
        dialect,
        () => false,
      );
}

function hasChosenTest(lab: LabInfo, choice: TestChoice): boolean {
  try {
    return chooseTests(labFor(lab, choice), choice).length > 0;
  } catch (error) {
    if (error instanceof UsageError) return false;
    throw error;
  }
}
