import { eitherOf, MessageError, msg } from '@lockstep/sentences';
import { byName, isGoWorkFolder, languageOf, locateEntry, workFolder, type Engine } from '@lockstep/runs';
import { existsSync, lstatSync, readdirSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { ARCHIVE_NAME, isIgnored } from '@lockstep/test-harness/load';
import { isOtherSource, LANGUAGE_FILES, type LabInfo } from '@lockstep/test-harness/runner';
import { hasOnlyUploads, platformOfArchive } from './class-archive.ts';
import { classItems, archiveWithin, ClassFolder, type ClassItem } from './class-folder.ts';
import { exportNameOf, platformIdOf, readExportNames } from '../../platforms/export-names.ts';
import type { ExportName } from '../../platforms/platform.ts';
import { downloadOf, METADATA_FILES, readMetadata, readMetadataBeside } from '../../platforms/platforms.ts';
import { withUpload } from './file-digests.ts';
import { importsOf } from './renamed-files.ts';
import { refuseGarbledNames } from './garbled-names.ts';
import { unpackClass } from './unpack-class.ts';
import type { Person, Submission } from '../../formats/submission.ts';

/** The submissions to grade, and the labs. */
export interface ClassList {
  readonly submissions: readonly Submission[];
  readonly labs: readonly LabInfo[];
}

/** Thrown when there is nothing to grade. The message is meant for the user. */
export class NothingToGrade extends MessageError {
  override readonly name = 'NothingToGrade';
}

/**
 * Finds the submissions at these paths. A folder with a lab's entry file is one submission, and so is an archive,
 * unless it's a platform's download. That and any other folder is a class, with one submission per student.
 *
 * @param chosen the labs to grade. By default, every lab whose entry file is in some submission.
 * @throws {@link NothingToGrade}
 */
export async function findSubmissions(
  engine: Pick<Engine, 'readSubmission'>,
  paths: readonly string[],
  labs: readonly LabInfo[],
  chosen: readonly LabInfo[] | undefined,
): Promise<ClassList> {
  const wanted = chosen ?? labs;
  const submissions = named(paths.flatMap((path) => submissionsIn(path, wanted))).map(withUpload);
  const graded = chosen ?? (await labsHandedIn(engine, submissions, labs));
  if (graded.length === 0 || submissions.length === 0) {
    const entries = eitherOf(wanted.map(({ entry }) => entry));
    throw new NothingToGrade(
      msg`There is no submission in ${paths.join(', ')}: no folder or archive there contains ${entries}.`,
    );
  }
  return { submissions, labs: graded };
}

async function labsHandedIn(
  engine: Pick<Engine, 'readSubmission'>,
  submissions: readonly Submission[],
  labs: readonly LabInfo[],
): Promise<LabInfo[]> {
  const found = new Set<LabInfo>();
  let begun: LabInfo | undefined;
  for (const { handin } of submissions) {
    const read = await engine.readSubmission(handin);
    if (!read.ok) continue;
    const language = await languageOf(read.sources);
    const isIn = (lab: LabInfo): boolean =>
      language === undefined
        ? locateEntry(lab, read.sources).sources !== undefined
        : lab.id === LANGUAGE_FILES.defaultLab && language.ownFiles(lab, read.sources).size > 0;
    for (const lab of labs.filter(isIn)) found.add(lab);
    if (found.size === 0) begun ??= labs.find((lab) => language?.hasBegun(lab, read.sources));
  }
  if (found.size === 0 && begun !== undefined)
    throw new NothingToGrade(msg`The Go code has no Raft. Name the lab to grade, as in --lab ${begun.id}.`);
  return labs.filter((lab) => found.has(lab));
}

/** Lists the labs that no student has begun. */
export async function labsWithoutWork(
  engine: Pick<Engine, 'readSubmission'>,
  { submissions, labs }: ClassList,
): Promise<readonly LabInfo[]> {
  let left = labs;
  for (const { handin } of submissions) {
    if (left.length === 0) break;
    const read = await engine.readSubmission(handin);
    if (!read.ok) continue;
    const language = await languageOf(read.sources);
    left = left.filter((lab) =>
      language === undefined
        ? locateEntry(lab, read.sources).sources === undefined
        : language.ownFiles(lab, read.sources).size === 0,
    );
  }
  return left;
}

function submissionsIn(path: string, labs: readonly LabInfo[]): Submission[] {
  const absolute = resolve(path);
  const stats = lstatSync(absolute, { throwIfNoEntry: false });
  if (stats === undefined) throw new NothingToGrade(msg`There is no folder or archive ${path}.`);
  if (stats.isFile() && ARCHIVE_NAME.test(path))
    return platformOfArchive(absolute) === undefined && !hasOnlyUploads(absolute)
      ? [alone(absolute)]
      : classIn(unpackClass(absolute), labs);
  if (stats.isFile() && (/\.m?ts$/i.test(path) || isOtherSource(path.toLowerCase())))
    return [singleFile(absolute, labs)];
  if (!stats.isDirectory()) {
    throw new NothingToGrade(msg`${path} isn't a folder, a TypeScript file, or a zip or tar archive.`);
  }
  if (labs.some((lab) => holdsWork(absolute, lab)) || readMetadataBeside(absolute) !== undefined)
    return [alone(absolute, archiveWithin(absolute))];
  if (isOfOneStudent(absolute)) return [alone(absolute, archiveWithin(absolute))];
  return classIn(absolute, labs);
}

function classIn(outer: string, labs: readonly LabInfo[]): Submission[] {
  refuseGarbledNames(outer);
  const folder = classWithin(outer, labs);
  refuseGarbledNames(folder);
  refusePackedClass(folder);
  return new ClassFolder(folder, labs).submissions();
}

/** Among work that students named themselves, an archive that looks like a class is one student's. */
function refusePackedClass(folder: string): void {
  const items = classItems(folder).filter(
    ({ item, known }) => known === undefined && (item.isDirectory() || ARCHIVE_NAME.test(item.name)),
  );
  const paths = items.map(({ item }) => join(folder, item.name));
  const [first] = paths;
  if (first === undefined || paths.some((path) => platformOfArchive(path) === undefined)) return;
  throw new NothingToGrade(
    msg`${relative(process.cwd(), first)} is a whole class exported from ${platformOfArchive(first) ?? ''}.
        Grade that zip instead of its folder, or move it out of the folder.`,
  );
}

/**
 * Makes a submission from a single file. It includes the files that this file imports, and the student's other files
 * in that folder.
 */
function singleFile(path: string, labs: readonly LabInfo[]): Submission {
  const folder = dirname(path);
  const entries = [...labs.map(({ entry }) => entry), ...LANGUAGE_FILES.entries];
  const isEntry = entries.some((entry) => entry.toLowerCase() === basename(path).toLowerCase());
  const all = isEntry ? [] : new ClassFolder(folder, labs).submissions();
  const own = all.find(({ handin }) => [...(handin.files?.values() ?? [])].includes(path));
  const name = own?.name ?? basename(folder);
  const files = new Map([
    ...(isEntry ? restOfPackage(path) : []),
    ...importsOf(path),
    ...(own?.handin.files ?? [[basename(path), path] as const]),
  ]);
  return {
    students: [],
    ...own,
    name,
    handin: { name, path: folder, files },
    strays: [],
    isNamedAlone: true,
  };
}

/** In another language, the files of a folder belong together without importing each other. */
function restOfPackage(path: string): [name: string, path: string][] {
  const names = isOtherSource(path) ? readdirSync(dirname(path)) : [];
  return names
    .filter((name) => LANGUAGE_FILES.wanted.test(name) && !isIgnored(name))
    .map((name) => [name, join(dirname(path), name)]);
}

function holdsWork(folder: string, { entry, id }: LabInfo): boolean {
  if (isGoWorkFolder(folder)) return true;
  return [folder, join(folder, workFolder({ id }))].some(
    (place) =>
      existsSync(join(place, entry)) ||
      (existsSync(place) && readdirSync(place).some((name) => name.toLowerCase() === entry.toLowerCase())),
  );
}

/** True if a platform made this folder for one student. */
function isOfOneStudent(folder: string): boolean {
  const own = basename(folder);
  const { hasAmbiguousNames, hasStudentFolders } = downloadOf(readExportNames([own]).get(own)?.platform);
  if (!hasAmbiguousNames) return hasStudentFolders ?? readMetadata(dirname(folder)).has(own);
  // The folder could be one student's unpacked archive, or a class folder whose name happens to contain numbers.
  const [only, ...others] = classItems(folder);
  return only !== undefined && others.length === 0 && only.known === undefined;
}

/**
 * Finds the class folder inside an outer folder. Teachers often keep it next to their lists, and Gradescope wraps its
 * export in a folder. If the inner folder could also be a single student's work, we don't guess. The teacher must
 * then name the folder.
 */
function classWithin(folder: string, labs: readonly LabInfo[]): string {
  const items = classItems(folder);
  const [only, ...others] = items.filter(({ item }) => item.isDirectory() || ARCHIVE_NAME.test(item.name));
  if (items.some(({ known }) => known !== undefined)) return folder;
  if (only?.item.isDirectory() !== true || others.length > 0) return folder;
  const inner = join(folder, only.item.name);
  // The packages of one repository in Go would look like several submissions.
  if (isGoWorkFolder(inner)) return folder;
  const within = classItems(inner);
  const ids = new Set(within.flatMap(({ known }) => known?.id ?? []));
  if (METADATA_FILES.some((file) => existsSync(join(inner, file))) || ids.size > 1) return inner;
  const isWork = ({ item }: ClassItem, lab: LabInfo): boolean =>
    item.isDirectory() ? holdsWork(join(inner, item.name), lab) : ARCHIVE_NAME.test(item.name);
  if (labs.every((lab) => within.filter((item) => isWork(item, lab)).length < 2)) return folder;
  throw new NothingToGrade(
    msg`${relative(process.cwd(), folder) || '.'} contains a single folder with several submissions. If that
        is the class, grade ${relative(process.cwd(), inner)}. Otherwise delete all but the right submission.`,
  );
}

/**
 * Describes a submission that the teacher passed on the command line. The platform's file name and metadata are still
 * used.
 */
function alone(path: string, work = path): Submission {
  const own = basename(path);
  const exported = readExportNames([own]).get(own);
  const metadata = readMetadata(dirname(path)).get(own) ?? readMetadataBeside(path);
  const isKnown = exported !== undefined && downloadOf(exported.platform).metadata === undefined;
  const person = isKnown ? [{ id: exported.id, ...nameOf(exported) }] : [];
  const students = metadata?.students ?? person;
  const name = students.map(({ id }) => id).join('+') || own.replace(ARCHIVE_NAME, '');
  return {
    name,
    handin: { name, path: work },
    students,
    isNamedAlone: true,
    ...platformIdOf(exported),
    ...(isKnown ? { platform: exported.platform, exportName: exportNameOf(path) } : {}),
    ...(exported?.attempt === undefined ? {} : { handedIn: exported.attempt }),
    ...(exported?.isLate === true ? { isMarkedLate: true as const } : {}),
    ...(metadata?.extendedTo === undefined ? {} : { extendedTo: metadata.extendedTo }),
    ...(metadata?.classDue === undefined ? {} : { classDue: metadata.classDue }),
    ...(metadata?.handedInAt === undefined ? {} : { handedInAt: metadata.handedInAt }),
  };
}

function nameOf({ person }: ExportName): Pick<Person, 'name'> {
  return person === undefined ? {} : { name: person };
}

/** Makes the names unique and sorts by name. */
function named(submissions: readonly Submission[]): Submission[] {
  const distinct = [...new Map(submissions.map((one) => [keyOf(one), one])).values()];
  const counts = new Map<string, number>();
  for (const { name } of distinct) counts.set(name, (counts.get(name) ?? 0) + 1);
  return distinct
    .map((submission) => {
      if (counts.get(submission.name) === 1) return submission;
      const { path: whole, files } = submission.handin;
      const [path = whole] = files?.values() ?? [];
      const name = relative(process.cwd(), path) || path;
      return { ...submission, name };
    })
    .sort(byName);
}

/** Identifies a submission by its paths, so a folder that is named twice is graded once. */
function keyOf({ handin: { path, files } }: Submission): string {
  return [path, ...(files?.values() ?? [])].join('\n');
}
